import type {ChartFiles, Release} from '../../helm/types.ts';
import type {History} from '../../release/history/types.ts';
import {isJsonEqual, type Mapping} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Session} from '../../session/types.ts';
import type {UpgradeRequest} from './types.ts';
import {applyValueChanges} from '../../values/changes.ts';
import {restoreMaskedValues} from './values.ts';
import {readStoredValues} from '../../values/paths.ts';
import {decodeValuesFile, parseValuesFile, type ValuesFile} from '../../values/file.ts';
import {failStalePlan} from '../execute/verify.ts';
import {findStoredRelease, type BaseApplyFacts} from '../preflight/apply-facts.ts';
import {printYaml} from '../../shared/print-yaml.ts';
import {loadChart} from '../../values/complete-chart.ts';
import {readStoredChart, type Subchart} from '../../values/subcharts.ts';
import {createDependencyChart, rebuildChart, stubSubcharts, withoutLockFiles} from '../../values/chart.ts';
import {selectReadableRevision} from '../../session/load-history.ts';

const maxValuesFileBytes = 16 * 1024 * 1024;

const editorHeader =
	'# Save and quit to preview the upgrade.\n# Secrets are masked; an unchanged mask keeps its secret.\n';

/** The last edit of each session, kept until it renders so that a mistake does not cost the whole edit. */
const drafts = new WeakMap<Session['files'], {readonly original: string; readonly text: string}>();

export const discardDraft = ({files}: Session): void => {
	drafts.delete(files);
};

const editValues = async (
	{files, redactor}: Session,
	{release}: History,
	values: Mapping,
): Promise<Result<Mapping>> => {
	const masked = redactor.json(values, ['config']);
	const original =
		`# User-supplied values of ${release.namespace}/${release.name}.\n${editorHeader}` +
		(isJsonEqual(masked, {}) ? '' : printYaml(masked));
	const draft = drafts.get(files);
	const edited =
		(await files.editText?.(draft?.original === original ? draft.text : original)) ??
		fail('no-terminal', 'The editor is available only in the terminal UI.', 'Use --set or --values.');
	if (!edited.ok) {
		return edited;
	}

	if (edited.value.trim() === '') {
		return fail('declined', 'The file is empty, so the upgrade was canceled.', 'To remove all values, write {}.');
	}

	drafts.set(files, {original, text: edited.value});
	// No pipeline reads this text, so all of its documents count, as in Helm 4.
	const parsed = parseValuesFile(edited.value, 'the edited values', 4);
	return parsed.ok ? restoreMaskedValues(parsed.value.values, masked, values) : parsed;
};

export const readValuesFiles = async (
	{files}: {readonly files: Pick<Session['files'], 'readInput'>},
	names: readonly string[],
	helmMajor: number,
	signal: AbortSignal,
): Promise<Result<readonly ValuesFile[]>> => {
	const contents: ValuesFile[] = [];
	for (const name of names) {
		const bytes = await files.readInput(name, maxValuesFileBytes, signal);
		if (!bytes.ok) {
			return bytes;
		}

		const values = decodeValuesFile(bytes.value, name, helmMajor);
		if (!values.ok) {
			return values;
		}

		contents.push(values.value);
	}

	return ok(contents);
};

export const resolveValues = async (
	session: Session,
	{history, helm}: BaseApplyFacts,
	request: UpgradeRequest,
	signal: AbortSignal,
): Promise<Result<ValuesFile>> => {
	const {resolved, valuesFrom = null, valueFiles = []} = request;
	const {last} = history.helmView;
	if (resolved !== undefined) {
		return resolved.revision === last
			? ok({values: resolved.values, warnings: []})
			: failStalePlan([`the latest revision changed from ${resolved.revision ?? 'none'} to ${last ?? 'none'}.`]);
	}

	const source = valuesFrom === null ? ok(null) : selectReadableRevision(history, valuesFrom);
	if (!source.ok) {
		return source;
	}

	const files = await readValuesFiles(session, valueFiles, helm?.major ?? 4, signal);
	if (!files.ok) {
		return files;
	}

	const current = request.resetValues === true ? {} : readStoredValues(findStoredRelease(history, last));
	const values = applyValueChanges(current, {
		...request,
		files: files.value.map(file => file.values),
		restored: readStoredValues(source.value?.release ?? null),
	});
	const edited = values.ok && request.edit === true ? await editValues(session, history, values.value) : values;
	return edited.ok ? ok({values: edited.value, warnings: files.value.flatMap(({warnings}) => warnings)}) : edited;
};

/** Subcharts that are not fetched are replaced by empty charts. */
export const loadStoredChart = async (
	session: Session,
	stored: Release,
	stubs: readonly Subchart[],
	signal: AbortSignal,
): Promise<Result<ChartFiles>> => {
	const wanted = readStoredChart(stored).subcharts.filter(subchart => !stubs.includes(subchart));
	const request = {source: createDependencyChart(wanted), version: null, dependencyUpdate: true};
	const fetched = wanted.length === 0 ? ok({}) : await loadChart(session, request, signal);
	return fetched.ok
		? ok({...stubSubcharts(stubs), ...withoutLockFiles(fetched.value), ...rebuildChart(stored)})
		: fetched;
};
