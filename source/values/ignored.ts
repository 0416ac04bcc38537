/** The static check: finds supplied values that no template appears to read. `collect.ts` confirms them by rendering. */
import type {ChartFiles, Release} from '../helm/types.ts';
import type {Redactor} from '../redact/types.ts';
import {computeReleaseValues} from '../release/record/computed-values.ts';
import {formatPathScalar, lookupField} from '../shared/field-path.ts';
import {isJsonEqual, isMapping, type Mapping} from '../shared/json.ts';
import {describeFieldChange, isChecksumField, joinManifests, listChangedFields, type RenderedChange} from './fields.ts';
import {inspectChart} from './inspect-chart.ts';
import {findIntendedKey, isDocumented, isNamed, isUnderDisabledFeature, type IntendedKey} from './intended.ts';
import {findLostText} from './lost-text.ts';
import {formatValuePath, listChangedPaths, listLeaves, type Assignment, type ValuePath} from './paths.ts';
import {hasStoredChart, readStoredChart} from './subcharts.ts';
import {getUsage} from './usage.ts';

export type ValuesSubject = {
	readonly release: Release;
	/** The last earlier revision that was deployed. */
	readonly previous: Release | null;
	/** The chart's own defaults. After `--reuse-values`, the stored ones include the user's earlier values. */
	readonly defaults: Mapping;
	/** The complete chart, with its subcharts. */
	readonly chart?: ChartFiles;
};

export type IgnoredValue = Assignment & {
	readonly intended: IntendedKey | null;
	/** The key under which the previous revision read this setting. */
	readonly previousPath: ValuePath | null;
	/** The fields that changed since the previous revision because the value is ignored. */
	readonly changes: readonly RenderedChange[];
	/**
	 * `certain` needs a render. `likely` needs all templates that could read it, or its text to have left the manifest.
	 * A value that is only `possible` is not reported.
	 */
	readonly confidence: 'certain' | 'likely' | 'possible';
	/** Whether a subchart that is not available may read it, so that a render would prove nothing. */
	readonly needsSubchart: boolean;
};

const hasPath = (values: Mapping, path: ValuePath): boolean => lookupField(values, path) !== null;

function wasRead(previous: Release | null, path: ValuePath): boolean {
	if (previous === null || !hasPath(previous.config, path)) {
		return false;
	}

	const {verdict} = getUsage(inspectChart(previous), path);
	return verdict === 'read' || (verdict === 'unknown' && isDocumented(previous.chartValues, path));
}

/** Lists the fields that changed since the previous revision, except those that a newly supplied value explains. */
export function listUnexplainedChanges(
	{release, previous}: ValuesSubject,
	ignored: readonly Assignment[],
): readonly RenderedChange[] {
	const ignoredKeys = new Set(ignored.map(({path}) => formatValuePath(path)));
	const supplied = new Set(
		listChangedPaths(previous?.config ?? {}, release.config)
			.filter(path => !ignoredKeys.has(formatValuePath(path)))
			.flatMap(path => lookupField(release.config, path) ?? [])
			.map(({value}) => formatPathScalar(value)),
	);
	return listChangedFields(joinManifests(previous), joinManifests(release), release.namespace).filter(
		field => !isChecksumField(field) && !supplied.has(formatPathScalar(field.after)),
	);
}

/** A renamed key is recognized by its default, which has taken the place of the user's value. */
export function attachChanges(
	{release, previous, defaults}: ValuesSubject,
	ignored: IgnoredValue,
	changes: readonly RenderedChange[],
): IgnoredValue {
	const replacements = new Set(changes.flatMap(({after}) => (after === null ? [] : [formatPathScalar(after)])));
	const added = listLeaves(defaults, false).filter(
		({path, value}) =>
			replacements.has(formatPathScalar(value)) &&
			!hasPath(previous?.chartValues ?? {}, path) &&
			!hasPath(release.config, path),
	);
	const siblings = added.filter(({path}) => isJsonEqual(path.slice(0, -1), ignored.path.slice(0, -1)));
	const [renamed, ...others] = siblings.length > 0 ? siblings : added;
	return {
		...ignored,
		changes,
		intended:
			renamed === undefined || others.length > 0 ? ignored.intended : {path: renamed.path, mistake: 'renamed'},
	};
}

/**
 * Limits the work for "Did you mean" suggestions, each of which compares an ignored key with every chart default.
 * Further ignored values are still reported, without a suggestion.
 */
const maxComparedKeys = 1_000_000;

function createValueCheck({
	release,
	previous,
	defaults,
	chart,
}: ValuesSubject): (leaf: ValuePath) => IgnoredValue | null {
	const usage = inspectChart(release, chart);
	const computed = computeReleaseValues(release);
	const {subcharts, disabled} = readStoredChart(release);
	const subchartKeys = subcharts.map(({key}) => key);
	// A record has no trace of a disabled subchart's alias, and without a lock file none of the subchart at all.
	const mayBeSubchart = (key: string): boolean =>
		subchartKeys.includes(key) ||
		(key === 'global' && subcharts.length + disabled.length > 0) ||
		(isMapping(defaults[key]) && !usage.children.has(key)) ||
		(lookupField(computed, [key, 'enabled'])?.value === false &&
			usage.children.get(key)?.children.has('enabled') !== true);

	let remainingGuesses = maxComparedKeys / Math.max(listLeaves(defaults, false).length, 1);
	return leaf => {
		const {verdict, depth} = getUsage(usage, leaf);
		const top = String(leaf[0]);
		if (verdict === 'read' || (chart === undefined && ['tags', ...disabled].includes(top))) {
			return null;
		}

		// A list that is ignored as a whole is reported once.
		const listStart = leaf.findIndex((key, index) => typeof key === 'number' && index >= depth);
		const path = listStart === -1 ? leaf : leaf.slice(0, listStart);
		const {value} = lookupField(release.config, path)!;
		const needsSubchart = chart === undefined && mayBeSubchart(top);
		const isUncertain = verdict === 'unknown' || needsSubchart;
		const worked = wasRead(previous, leaf);
		if (isUncertain ? isDocumented(defaults, path) : hasPath(defaults, path) && !worked) {
			return null;
		}

		const guess = remainingGuesses-- > 0 ? findIntendedKey({defaults, usage}, computed, subchartKeys, path) : null;
		// A setting that the previous chart named has not moved into a map that accepts any key.
		const wasNamed = worked && hasPath(previous!.chartValues, path);
		const intended = guess !== null && wasNamed && !isNamed({defaults, usage}, guess.path) ? null : guess;
		if (isUncertain && intended?.mistake !== 'misspelled' && isUnderDisabledFeature(computed, path)) {
			return null;
		}

		const isLost = intended !== null && !hasPath(release.config, intended.path) && wasRead(previous, intended.path);
		return {
			path,
			value,
			intended,
			previousPath: worked ? path : isLost ? intended.path : null,
			changes: [],
			confidence: isUncertain ? 'possible' : 'likely',
			needsSubchart,
		};
	};
}

export function findSuspects(subject: ValuesSubject): readonly IgnoredValue[] {
	const {release, previous, defaults} = subject;
	const isNewChart = previous !== null && previous.chart.version !== release.chart.version;
	const leaves = listLeaves(release.config, true).filter(
		({path, value}) => typeof value !== 'object' && (isNewChart || !hasPath(defaults, path)),
	);
	if (leaves.length === 0 || !hasStoredChart(release)) {
		return [];
	}

	const check = createValueCheck(subject);
	const found = leaves.flatMap(({path}) => check(path) ?? []);
	const suspects = [...new Map(found.map(suspect => [formatValuePath(suspect.path), suspect])).values()];
	const changed = suspects.some(({previousPath}) => previousPath !== null)
		? listUnexplainedChanges(subject, suspects)
		: [];
	return suspects.map(suspect => {
		const {previousPath: path, confidence} = suspect;
		const changes =
			path === null
				? []
				: findLostText(
						{path, value: lookupField(previous!.config, path)!.value},
						changed,
						confidence === 'likely',
					);
		return changes.length === 0 ? suspect : attachChanges(subject, {...suspect, confidence: 'likely'}, changes);
	});
}

export const isReportable = ({confidence}: IgnoredValue): boolean => confidence !== 'possible';

/** Example: `replicas is ignored. Did you mean server.replicas?` */
export function describeIgnoredValue(
	redactor: Pick<Redactor, 'json' | 'fingerprint'>,
	{path, intended, changes: [change], confidence}: IgnoredValue,
): string {
	return (
		`${formatValuePath(path)} is ${confidence === 'certain' ? '' : 'probably '}` +
		(change === undefined ? 'ignored.' : `no longer read: ${describeFieldChange(redactor, change)}.`) +
		(intended === null ? '' : ` Did you mean ${formatValuePath(intended.path)}?`)
	);
}
