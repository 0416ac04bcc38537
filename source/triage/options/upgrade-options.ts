import {hasControlCharacters} from '../../helm/command.ts';
import type {Release} from '../../helm/types.ts';
import {getKeySensitivity} from '../../redact/secret-names.ts';
import {findBlockingRecord, getLastRevision} from '../../release/history/revisions.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import {lookupField} from '../../shared/field-path.ts';
import {isJsonEqual, isList, type JsonValue, type Mapping} from '../../shared/json.ts';
import type {Prerequisite} from '../prerequisites.ts';
import {formatValueFlag, type UpgradeOptions, type ValueChange, type ValueSetting} from '../request.ts';
import {buildTriageCommand, buildUpgradeOption} from './options.ts';
import {readChartFiles} from '../../release/record/chart-files.ts';
import type {Outcome} from '../../values/experiment.ts';
import {
	formatValuePath,
	listLeaves,
	overlaps,
	replaceValue,
	type Assignment,
	type ValuePath,
} from '../../values/paths.ts';
import {createSecretCheck} from '../../values/secrets.ts';
import {addressesSubchart, hasStoredChart, readStoredChart, type Subchart} from '../../values/subcharts.ts';
import type {Facts, Option} from '../types.ts';

/** Beyond these limits, a command is too long to review. */
const maxValueFlags = 4;
const maxValueLength = 120;

export const getLatestRelease = ({history}: Facts): Release | null =>
	getLastRevision(history)?.record.decoded?.release ?? null;

/** Lists the subcharts that an upgrade needs. It stubs those that contribute nothing and that no change addresses. */
function listNeededSubcharts(release: Release, changes: readonly ValueChange[]): readonly Subchart[] {
	const paths = changes.map(change => (change.kind === 'restore' ? [] : change.path));
	return readStoredChart(release).subcharts.filter(
		subchart =>
			subchart.hasResources ||
			paths.some(path => addressesSubchart(path, subchart)) ||
			// A library chart has no resources, but the templates include its definitions.
			readChartFiles(release, name => name.startsWith('templates/')).some(({text}) =>
				text.includes(` "${subchart.key}.`),
			),
	);
}

/** Says why the chart in the release record cannot be used, or returns null if it can. */
function explainMissingChart(
	{values}: Facts,
	release: Release,
	needed = listNeededSubcharts(release, []),
): string | null {
	if (release.manifest.includes('helm.sh/depends-on/resource-groups')) {
		return 'no released Helm can apply the stored one';
	}

	if (
		values?.chartLocation === undefined &&
		needed.some(({isLocked, repository}) => !isLocked || repository === null)
	) {
		return 'Helm does not store subcharts';
	}

	return hasStoredChart(release) ? null : 'the release record has no templates';
}

export const getTrialKey = (changes: readonly ValueChange[]): string =>
	changes.map(change => formatValueFlag(change)).join(' ');

/** Returns the effect of an upgrade with these changes, once it has been rendered. */
export const findTrial = ({values}: Facts, changes: readonly ValueChange[]): Outcome | undefined =>
	values?.trials.get(getTrialKey(changes));

export const isFailedTrial = (trial: Outcome | undefined): trial is Outcome =>
	trial?.fields.length === 0 && !trial.mayHideEffect;

const hasUpgradableRevision = (facts: Facts): boolean =>
	['deployed', 'failed', 'superseded'].includes(getLatestRelease(facts)?.status ?? '') &&
	findBlockingRecord(facts.history) === null;

export const canUpgradeFromRecord = (facts: Facts): boolean =>
	hasUpgradableRevision(facts) && explainMissingChart(facts, getLatestRelease(facts)!) === null;

type UpgradeInput = UpgradeOptions & {
	readonly effect: string;
	readonly title?: string;
	/** What must be done before the command can succeed. */
	readonly needs?: string;
	/** Why the stored chart will not do. */
	readonly whyChart?: string;
	/** Set if the user must replace a placeholder in `values`. */
	readonly isIncomplete?: boolean;
};

/** Offers `helm-triage upgrade`, which starts from the chart and values of the latest revision. */
export function offerUpgrade(
	facts: Facts,
	{effect, title = 'Upgrade again', needs, whyChart, isIncomplete = false, ...options}: UpgradeInput,
): Option {
	const {values = []} = options;
	const release = getLatestRelease(facts);
	const isUpgradable = hasUpgradableRevision(facts);
	const needed = release === null ? [] : listNeededSubcharts(release, values);
	const missingChart = whyChart ?? (release === null ? null : explainMissingChart(facts, release, needed));
	const needsSubcharts = missingChart === null && needed.length > 0;
	const location = facts.values?.chartLocation;
	const {request, ...suggested} = buildTriageCommand(facts, {
		action: 'upgrade',
		...options,
		needsChart: missingChart !== null,
		dependencyUpdate: needsSubcharts && location === undefined,
		...(needsSubcharts && location === 'repositories' && {downloadChart: true}),
	});
	const option = {...buildUpgradeOption(effect), title, ...(request && !isIncomplete && {request})};
	const trial = findTrial(facts, values);
	if (isFailedTrial(trial)) {
		const reason =
			trial.error === null ? 'these do not change the manifest' : `the chart rejects these: ${trial.error}`;
		return {...option, command: null, needs: [`other values, because ${reason}`]};
	}

	const canRun = isUpgradable && missingChart === null && !isIncomplete;
	const {command} = suggested;
	const prerequisites: ReadonlyArray<Prerequisite | null> = [
		isUpgradable ? null : 'a readable latest revision that is deployed or failed',
		needs ?? null,
		missingChart === null ? null : `the chart, because ${missingChart}`,
		...suggested.needs,
		canRun || command === null ? null : {kind: 'run', command},
	];
	return {...option, command: canRun ? command : null, needs: prerequisites.filter(item => item !== null)};
}

/** An attempt that left no record did not store its chart and values either. */
export const whyUnrecordedChart = 'the failed attempt left no record (pass new values with -f)';

export const offerCrdUpgrade = (facts: Facts, input: Pick<UpgradeInput, 'whyChart'> = {}): Option => ({
	...offerUpgrade(facts, {
		...input,
		title: "Apply the CRDs in the chart's crds/ and upgrade",
		effect: 'Creates or updates the CRDs for the whole cluster, then runs Helm.',
		applyCrds: true,
	}),
	id: 'fix',
	undo: 'A rollback does not revert CRDs. The backup has the earlier ones.',
});

/** Only a failed revision is worth repeating unchanged. */
export const offerRetry = (facts: Facts, effect: string): Option =>
	getLastRevision(facts.history)?.status === 'failed'
		? offerUpgrade(facts, {effect, needs: 'the cause fixed first'})
		: buildUpgradeOption(effect);

const canPrint = ({redactor}: Facts, text: string): boolean =>
	!hasControlCharacters(text) && redactor.text(text) === text;

const isPrintable = (facts: Facts, change: ValueChange | null): change is ValueChange =>
	change !== null && canPrint(facts, formatValueFlag(change));

/** `--set` cannot express fractions and empty collections. */
const isSettable = (value: JsonValue): value is ValueSetting['value'] =>
	typeof value === 'string'
		? value.length <= maxValueLength
		: value === null || typeof value === 'boolean' || Number.isSafeInteger(value);

/** Returns null if no printable command can set the value. */
export function createSetting(facts: Facts, {path, value}: Assignment): ValueSetting | null {
	const setting = isSettable(value) ? ({kind: 'set', path, value} as const) : null;
	return isPrintable(facts, setting) ? setting : null;
}

export const listUniqueChanges = <Change extends ValueChange>(changes: readonly Change[]): readonly Change[] => [
	...new Map(changes.map(change => [formatValueFlag(change), change])).values(),
];

const valueAt = (values: JsonValue, path: ValuePath): JsonValue => lookupField(values, path)?.value ?? null;

/** Returns the changes that give values their content in an earlier revision, or null if no printable command can. */
function listRestoringChanges(
	facts: Facts,
	paths: ReadonlyArray<readonly string[]>,
	earlier: Release,
): readonly ValueChange[] | null {
	const latest = getLatestRelease(facts);
	if (latest === null || paths.length === 0) {
		return null;
	}

	const values = computeReleaseValues(earlier);
	const redacted = facts.redactor.json(values, ['values']);
	const changes = paths.flatMap((path): ReadonlyArray<ValueChange | null> => {
		const wanted = valueAt(values, path);
		const unset = lookupField(latest.config, path) === null ? [] : [{kind: 'unset', path} as const];
		if (isJsonEqual(valueAt(latest.chartValues, path), wanted)) {
			return unset;
		}

		const set = listLeaves(wanted, true, path).map(leaf => createSetting(facts, leaf));
		const isSecret =
			!isJsonEqual(valueAt(redacted, path), wanted) ||
			(typeof wanted !== 'boolean' && getKeySensitivity(path.at(-1)!) !== 'none');
		if (!isSecret && set.length < maxValueFlags && !set.includes(null)) {
			// Setting an index edits the current list, whose other items would remain.
			return isList(wanted) ? [...unset, ...set] : set;
		}

		const isLost = unset.length === 0 && lookupField(earlier.config, path) !== null;
		return [isLost && earlier.version !== null ? {kind: 'restore', revision: earlier.version} : null];
	});
	const unique = changes.every(change => isPrintable(facts, change)) ? listUniqueChanges(changes) : [];
	return unique.length > 0 && unique.length <= maxValueFlags ? unique : null;
}

const settableValues = new WeakMap<Release, readonly Assignment[]>();

/** Setting an index of a default list would drop the rest of that list, so its items are left out. */
export function listSettableValues(release: Release | null): readonly Assignment[] {
	if (release === null) {
		return [];
	}

	const values =
		settableValues.get(release) ??
		listLeaves(computeReleaseValues(release), true).filter(
			({path}) =>
				path.every(segment => typeof segment === 'string') || lookupField(release.config, path) !== null,
		);
	settableValues.set(release, values);
	return values;
}

export const listValuesEqualTo = (release: Release | null, content: string): readonly Assignment[] =>
	listSettableValues(release).filter(({value}) => (typeof value === 'number' ? String(value) : value) === content);

/** Finds the only matching value, or the only one that is named after the resource. */
export function findValuePath(
	facts: Facts,
	resourceName: string,
	{key, from}: {readonly key: RegExp; readonly from: string},
): ValuePath | null {
	const matches = listValuesEqualTo(getLatestRelease(facts), from).filter(({path}) => key.test(path.join('.')));
	const named = matches.filter(({path}) => resourceName.replaceAll('-', '').endsWith(String(path[0]).toLowerCase()));
	const [match, ...others] = named.length > 0 ? named : matches;
	return match !== undefined && others.length === 0 && canPrint(facts, formatValuePath(match.path))
		? match.path
		: null;
}

/** Offers to set values that derive from the supplied ones at `source`. A secret or a long list gets no command. */
export function offerAssignments(
	facts: Facts,
	title: string,
	assignments: ReadonlyArray<Assignment & {readonly source: ValuePath}>,
): Option {
	const config = getLatestRelease(facts)?.config ?? {};
	const set = assignments.flatMap(({source, path, value}) => {
		const isSecret = createSecretCheck(facts.redactor, config, replaceValue(config, path, value) as Mapping);
		const hasSecretSource = listLeaves(valueAt(config, source), true, source).some(leaf => isSecret(leaf.path));
		return listLeaves(value, true, path).map(leaf =>
			hasSecretSource || isSecret(leaf.path) ? null : createSetting(facts, leaf),
		);
	});
	const moved = assignments.filter(({source, path}) => !overlaps(source, path));
	const values = [...set, ...moved.map(({source}): ValueChange => ({kind: 'unset', path: source}))];
	return set.length > 0 && set.length <= maxValueFlags && values.every(change => isPrintable(facts, change))
		? offerUpgrade(facts, {title, values, effect: 'Keeps all other values. Correct your values file too.'})
		: {...buildUpgradeOption('Upgrade with the corrected values file.'), title};
}

/** Offers to set values back to an earlier revision. */
export function offerValueRestore(
	facts: Facts,
	paths: ReadonlyArray<readonly string[]>,
	earlier: Release,
): Option | null {
	const values = listRestoringChanges(facts, paths, earlier);
	const subject = paths.length === 1 ? formatValuePath(paths[0]!) : `${paths.length} values`;
	return values === null
		? null
		: offerUpgrade(facts, {
				title: `Upgrade with ${subject} as in revision ${earlier.version}`,
				effect: 'Keeps the chart and the other changes. Upgrade hooks run again.',
				values,
			});
}
