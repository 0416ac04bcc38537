/** Traces the failure of an application to configuration that is the same in both revisions, yet no longer works. */
import {readConfigData, listConfigUses, type ConfigUse} from '../../../graph/config.ts';
import {getPodTemplate, timeAt} from '../../../kubernetes/fields.ts';
import {isJsonEqual, type JsonValue} from '../../../shared/json.ts';
import {
	findStored,
	findWorkload,
	getLastWriteTime,
	listReleaseResources,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import {getCreationTime, listRecentRevisions} from '../../revisions.ts';
import type {Facts} from '../../types.ts';
import {buildChartFix, formatResource, observe} from '../../causes/cause.ts';
import type {Cause, ChangeSearch} from '../../causes/types.ts';
import {explainFailure, quoteError} from './explain-failure.ts';

const emptyInputPattern =
	/\(char 0\)|unexpected end of (?:JSON|file|input)|unexpected EOF|is empty|empty (?:file|config)|NoneType|no PEM|any PEM|no start line/iu;

/** Helm writes to an unchanged resource only if someone else has edited it. */
function wasResetByHelm(facts: Facts, config: ReleaseResource): boolean {
	const [latest, previous] = listRecentRevisions(facts.history);
	if (
		latest === undefined ||
		previous?.revision.completed !== true ||
		latest.release.applyMethod !== previous.release.applyMethod
	) {
		return false;
	}

	const upgraded = getCreationTime(latest);

	return (
		!('stringData' in config.desired) &&
		upgraded > getCreationTime(previous) + (previous.revision.took ?? 0) * 1000 &&
		upgraded > (timeAt(config.live, 'metadata.creationTimestamp') ?? Infinity) &&
		isJsonEqual(findStored(facts, config) as JsonValue, config.desired as JsonValue) &&
		getLastWriteTime(config, 'helm') >= upgraded
	);
}

function findEmptyFile(
	facts: Facts,
	config: ReleaseResource,
	uses: readonly ConfigUse[],
	error: string,
): string | undefined {
	const versions = [config.live, config.desired, findStored(facts, config) ?? config.desired].map(item =>
		readConfigData(item),
	);
	return versions[0]!
		.keys()
		.filter(key => versions.every(data => data.get(key)?.trim() === ''))
		.filter(key => uses.some(({via, keys}) => via !== 'env' && (keys?.includes(key) ?? true)))
		.find(key => error.split('\n')[0]!.includes(`/${key}`) || emptyInputPattern.test(error));
}

function checkConfig(facts: Facts, cause: Cause, config: ReleaseResource, search: ChangeSearch): Cause | null {
	const pod = getPodTemplate(findWorkload(facts, cause.resource)?.live ?? null);
	const uses = listConfigUses(pod, config).filter(({container}) => container === cause.error?.container);
	const file = findEmptyFile(facts, config, uses, cause.error?.text ?? '');
	const wasReset = uses.length > 0 && wasResetByHelm(facts, config);
	if ((file === undefined && !wasReset) || search.listLikelyChanges(cause).length > 0) {
		return null;
	}

	const name = formatResource(config);
	const problem =
		file === undefined ? `after Helm overwrote a manual edit of ${name}` : `because ${file} in ${name} is empty`;
	return explainFailure(cause, {
		code: file === undefined ? 'config-overwritten' : 'config-empty',
		summary: `${formatResource(cause.resource)} fails ${problem}: ${quoteError(cause)}`,
		evidence: wasReset
			? [
					observe(
						config,
						`revision ${facts.history.helmView.last} rewrote it although its manifest did not change`,
					),
				]
			: [],
		fixes: [
			buildChartFix(
				`Put the content of ${file ?? name} into the values or chart`,
				'Helm overwrites content that is edited only in the cluster.',
			),
		],
		avoid:
			findStored(facts, config) === null
				? []
				: [`Do not roll back: the previous revision has the same ${file ?? name}.`],
	});
}

export const traceToConfig = (facts: Facts, cause: Cause, search: ChangeSearch): Cause | null =>
	listReleaseResources(facts, 'ConfigMap', 'Secret').flatMap(
		config => checkConfig(facts, cause, config, search) ?? [],
	)[0] ?? null;
