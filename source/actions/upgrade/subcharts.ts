/** Decides whether a stored chart can be deployed although its record lacks the subcharts. */
import {limitItems, shortenAddress} from '../../diff/condense.ts';
import type {ObjectDiff} from '../../diff/types.ts';
import type {Release} from '../../helm/types.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import {lookupField} from '../../shared/field-path.ts';
import type {Mapping} from '../../shared/json.ts';
import {inspectChart} from '../../values/inspect-chart.ts';
import {formatValuePath, listChangedPaths, listLeaves, readStoredValues, type ValuePath} from '../../values/paths.ts';
import {addressesSubchart, readStoredChart, type Subchart} from '../../values/subcharts.ts';
import {getUsage} from '../../values/usage.ts';
import type {Blocker} from '../plan/blocker.ts';
import {getDiffLabel} from './preflight.ts';
import type {UpgradePreview, UpgradeRequest} from './types.ts';

/** Lists the enabled subcharts that will not be fetched. */
export const listMissingSubcharts = (
	stored: Release,
	{dependencyUpdate = false}: UpgradeRequest,
): readonly Subchart[] =>
	readStoredChart(stored).subcharts.filter(({repository}) => repository === null || !dependencyUpdate);

export const blockSubchart = ({key, repository}: Pick<Subchart, 'key' | 'repository'>, reason: string): Blocker => ({
	code: 'subchart-missing',
	message:
		`Helm does not store subcharts, so the release record lacks ${key}. ${reason} Pass the complete chart with --chart` +
		(repository === null ? '.' : `, or fetch it from ${repository} with --dependency-update.`),
	object: key,
});

export const checkSubchartResources = (
	missing: readonly Subchart[],
	resources: readonly ObjectDiff[],
): readonly Blocker[] =>
	missing
		.filter(({hasResources}) => hasResources)
		.map(subchart => {
			const lost = resources
				.filter(({source}) => source?.split('/').slice(1, 3).join('/') === `charts/${subchart.key}`)
				.map(resource => shortenAddress(getDiffLabel(resource)));
			return blockSubchart(
				subchart,
				`Without it the release would lose ${limitItems(lost, 8).join(', ') || 'its tests'}.`,
			);
		});

const normalize = (name: string | number): string => String(name).toLowerCase().replaceAll(/[_-]/gu, '');

/** Without a lock file, the only hints are other subcharts, and a section whose settings the templates do not read. */
function mayEnableUnlockedSubchart(stored: Release, [section, key]: ValuePath): boolean {
	const {subcharts} = readStoredChart(stored);
	if (key !== 'enabled' || subcharts.some(({isLocked}) => isLocked)) {
		return false;
	}

	const settings = listLeaves(stored.chartValues, false).filter(({path}) => path[0] === section && path[1] !== key);
	return (
		subcharts.length > 0 ||
		settings.length === 0 ||
		settings.some(({path}) => getUsage(inspectChart(stored), path).verdict !== 'read')
	);
}

/** Finds changes that address a missing subchart or enable a disabled one, whose condition the record does not have. */
export function checkSubchartValues(
	stored: Release,
	missing: readonly Subchart[],
	values: Mapping,
): Pick<UpgradePreview, 'blockers' | 'warnings'> {
	const changed = listChangedPaths(readStoredValues(stored), values);
	const addressed = missing.flatMap(subchart => {
		const path = changed.find(candidate => addressesSubchart(candidate, subchart));
		return path === undefined ? [] : [blockSubchart(subchart, `It may read ${formatValuePath(path)}.`)];
	});

	const {disabled, subcharts} = readStoredChart(stored);
	const [before, after] = [computeReleaseValues(stored), computeReleaseValues({...stored, config: values})];
	const switches = changed.filter(path => {
		const [from, to] = [before, after].map(side => lookupField(side, path)?.value);
		return (
			(from === false ? to !== false : to === true && from !== true) &&
			subcharts.every(({key}) => key !== path[0])
		);
	});
	// A switch that no template reads can only be a condition or a tag.
	const isCondition = (path: ValuePath): boolean =>
		path[0] === 'tags' ||
		(lookupField(before, path) !== null && getUsage(inspectChart(stored), path).verdict === 'unread');
	const findEnabled = (path: ValuePath): string | undefined => {
		const named = disabled.find(
			name => path.length === 2 && path[1] === 'enabled' && normalize(name) === normalize(path[0]!),
		);
		return named ?? (isCondition(path) && disabled.length > 0 ? disabled.join(' or ') : undefined);
	};

	const enabled = switches.flatMap(path => {
		const key = findEnabled(path);
		return key === undefined
			? []
			: [blockSubchart({key, repository: null}, `${formatValuePath(path)} would enable it.`)];
	});
	const doubtful = switches.filter(
		path => disabled.length > 0 || isCondition(path) || mayEnableUnlockedSubchart(stored, path),
	);
	return {
		blockers: [...addressed, ...enabled],
		warnings: doubtful.map(
			path =>
				`If ${formatValuePath(path)} enables a subchart${disabled.length === 0 ? '' : ` (${disabled.join(', ')})`}, pass --chart: the release record lacks disabled subcharts.`,
		),
	};
}
