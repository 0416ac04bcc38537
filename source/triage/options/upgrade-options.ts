import {hasControlCharacters} from '../../helm/command.ts';
import type {Release} from '../../helm/types.ts';
import {getKeySensitivity} from '../../redact/secret-names.ts';
import {findBlockingRecord, getLastRevision} from '../../release/history/revisions.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import {formatFieldPath, lookupField} from '../../shared/field-path.ts';
import {isJsonEqual, isList, type JsonValue, type Mapping} from '../../shared/json.ts';
import {buildTriageCommand, buildUpgradeOption} from './options.ts';
import {readChartFiles} from '../../release/record/chart-files.ts';
import {perturb, type Outcome} from '../../values/experiment.ts';
import {mentionsValue, type FieldChange} from '../../values/fields.ts';
import {inspectChart} from '../../values/inspect-chart.ts';
import {listKnownPaths} from '../../values/intended.ts';
import {
	formatValuePath,
	listLeaves,
	overlaps,
	parseValuePath,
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

const causeFixedFirst = 'the cause fixed first; add --set or --chart if the fix is in the values or chart';

export const getLatestRelease = ({history}: Facts): Release | null =>
	getLastRevision(history)?.record.decoded?.release ?? null;

/** Lists the subcharts that an upgrade needs. It stubs those that contribute nothing and that no flag addresses. */
function listNeededSubcharts(release: Release, flags: readonly string[]): readonly Subchart[] {
	const paths = listValueFlags(flags).map(flag =>
		flag.startsWith('--values-from') ? [] : (parseValuePath(flag.split('=')[1]!) ?? []),
	);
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
function explainMissingChart(release: Release, needed = listNeededSubcharts(release, [])): string | null {
	if (release.manifest.includes('helm.sh/depends-on/resource-groups')) {
		return 'the stored one has sequencing annotations that no released Helm can apply';
	}

	if (needed.some(({isLocked, repository}) => !isLocked || repository === null)) {
		return 'Helm does not store subcharts';
	}

	return hasStoredChart(release) ? null : 'the release record has no templates';
}

export const listValueFlags = (flags: readonly string[]): readonly string[] =>
	flags.filter(flag => /^--(?:set|set-string|unset|values-from)=/u.test(flag));

/** Returns what an upgrade with these flags would change, once it has been rendered. */
export const findTrial = ({values}: Facts, flags: readonly string[]): Outcome | undefined =>
	values?.trials.get(listValueFlags(flags).join(' '));

export const isFailedTrial = (trial: Outcome | undefined): trial is Outcome =>
	trial?.fields.length === 0 && !trial.mayHideEffect;

const hasUpgradableRevision = (facts: Facts): boolean =>
	['deployed', 'failed', 'superseded'].includes(getLatestRelease(facts)?.status ?? '') &&
	findBlockingRecord(facts.history) === null;

export const canUpgradeFromRecord = (facts: Facts): boolean =>
	hasUpgradableRevision(facts) && explainMissingChart(getLatestRelease(facts)!) === null;

type UpgradeInput = {
	readonly effect: string;
	readonly title?: string;
	readonly flags?: readonly string[];
	/** What must be done before the command can succeed. */
	readonly needs?: string;
	/** Why the stored chart will not do. */
	readonly whyChart?: string;
	/** Set if the user must replace a placeholder in `flags`. */
	readonly isIncomplete?: boolean;
};

/** Offers `helm-triage upgrade`, which starts from the chart and values of the latest revision. */
export function offerUpgrade(
	facts: Facts,
	{effect, title = 'Upgrade again', flags = [], needs, whyChart, isIncomplete = false}: UpgradeInput,
): Option {
	const release = getLatestRelease(facts);
	const isUpgradable = hasUpgradableRevision(facts);
	const needed = release === null ? [] : listNeededSubcharts(release, flags);
	const missingChart = whyChart ?? (release === null ? null : explainMissingChart(release, needed));
	const chartFlags = missingChart === null ? (needed.length > 0 ? ['--dependency-update'] : []) : ['--chart=CHART'];
	const {request, ...suggested} = buildTriageCommand(facts, 'upgrade', [...flags, ...chartFlags]);
	const option = {...buildUpgradeOption(effect), title, ...(request && !isIncomplete && {request})};
	const trial = findTrial(facts, flags);
	if (isFailedTrial(trial)) {
		const reason =
			trial.error === null ? 'these do not change the manifest' : `the chart rejects these: ${trial.error}`;
		return {...option, command: null, needs: `other values, because ${reason}`};
	}

	const canRun = isUpgradable && missingChart === null && !isIncomplete;
	const prerequisites = [
		isUpgradable ? null : 'a readable latest revision that is deployed or failed',
		needs ?? null,
		missingChart === null ? null : `the chart, because ${missingChart}`,
		suggested.needs ?? (canRun ? null : `then run: ${suggested.command}`),
	].filter(text => text !== null);
	return {
		...option,
		command: canRun ? suggested.command : null,
		needs: prerequisites.length === 0 ? null : prerequisites.join('; '),
	};
}

/** An attempt that left no record did not store its chart and values either. */
export const whyUnrecordedChart = 'the failed attempt left no record (pass new values with -f)';

export const offerCrdUpgrade = (facts: Facts, input: Pick<UpgradeInput, 'whyChart'> = {}): Option => ({
	...offerUpgrade(facts, {
		...input,
		title: "Apply the CRDs in the chart's crds/ and upgrade",
		effect: 'Creates or updates the CRDs for the whole cluster, then runs Helm.',
		flags: ['--apply-crds'],
	}),
	id: 'fix',
	undo: 'A rollback does not revert CRDs. The backup has the earlier ones.',
});

/** Only a failed revision is worth repeating unchanged. */
export const offerRetry = (facts: Facts, effect: string): Option =>
	getLastRevision(facts.history)?.status === 'failed'
		? offerUpgrade(facts, {effect, needs: causeFixedFirst})
		: buildUpgradeOption(effect);

/** Returns null for values that `--set` cannot express: fractions and empty collections. */
export function formatSetFlag(key: string, value: JsonValue): string | null {
	if (typeof value !== 'string') {
		return value === null || typeof value === 'boolean' || Number.isSafeInteger(value)
			? `--set=${key}=${JSON.stringify(value)}`
			: null;
	}

	const flag = /^(?:true|false|null|[+-]?\d+)$/iu.test(value) ? '--set-string' : '--set';
	return value.length > maxValueLength ? null : `${flag}=${key}=${value.replaceAll(/[,\\]|^\{/gu, String.raw`\$&`)}`;
}

export const isPrintable = ({redactor}: Facts, flag: string | null): flag is string =>
	flag !== null && !hasControlCharacters(flag) && redactor.text(flag) === flag;

const valueAt = (values: JsonValue, path: ValuePath): JsonValue => lookupField(values, path)?.value ?? null;

/** Returns the flags that give values their content in an earlier revision, or null if no printable command can. */
function buildRestoreFlags(
	facts: Facts,
	paths: ReadonlyArray<readonly string[]>,
	earlier: Release,
): readonly string[] | null {
	const latest = getLatestRelease(facts);
	if (latest === null || paths.length === 0) {
		return null;
	}

	const values = computeReleaseValues(earlier);
	const redacted = facts.redactor.json(values, ['values']);
	const flags = paths.flatMap((path): ReadonlyArray<string | null> => {
		const wanted = valueAt(values, path);
		const unset = lookupField(latest.config, path) === null ? [] : [`--unset=${formatValuePath(path)}`];
		if (isJsonEqual(valueAt(latest.chartValues, path), wanted)) {
			return unset;
		}

		const set = listLeaves(wanted, true, path).map(leaf => formatSetFlag(formatValuePath(leaf.path), leaf.value));
		const isSecret =
			!isJsonEqual(valueAt(redacted, path), wanted) ||
			(typeof wanted !== 'boolean' && getKeySensitivity(path.at(-1)!) !== 'none');
		if (!isSecret && set.length < maxValueFlags && set.every(flag => isPrintable(facts, flag))) {
			// Setting an index edits the current list, whose other items would remain.
			return isList(wanted) ? [...unset, ...set] : set;
		}

		const isLost = unset.length === 0 && lookupField(earlier.config, path) !== null;
		return [isLost ? `--values-from=${earlier.version}` : null];
	});
	const unique = [...new Set(flags)];
	return unique.length > 0 && unique.length <= maxValueFlags && unique.every(flag => isPrintable(facts, flag))
		? unique
		: null;
}

/** Identifies the Helm value behind a field by its conventional key and its content. */
export type ValueEdit = {
	readonly key: RegExp;
	/** The end of the field's path, such as `readinessProbe.httpGet.port`. A render then finds the value under any key. */
	readonly field?: string;
	readonly from: string;
	/** Null if only the user can choose the new value. */
	readonly to: string | number | null;
};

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

const listValuesEqualTo = (release: Release | null, content: string): readonly Assignment[] =>
	listSettableValues(release).filter(({value}) => (typeof value === 'number' ? String(value) : value) === content);

/** Finds the only matching value, or the only one that is named after the resource. */
export function findValueKey(facts: Facts, resourceName: string, {key, from}: Omit<ValueEdit, 'to'>): string | null {
	const matches = listValuesEqualTo(getLatestRelease(facts), from).filter(({path}) => key.test(path.join('.')));
	const named = matches.filter(({path}) => resourceName.replaceAll('-', '').endsWith(String(path[0]).toLowerCase()));
	const [match, ...others] = named.length > 0 ? named : matches;
	const name = match === undefined || others.length > 0 ? null : formatValuePath(match.path);
	return isPrintable(facts, name) ? name : null;
}

const maxCandidates = 6;

/** Lists the values that may set a field: those with its content, and unset ones that are named like it. */
function listCandidates(
	facts: Facts,
	{key, field, from, to}: ValueEdit,
): ReadonlyArray<{readonly name: string; readonly flag: string}> {
	const release = getLatestRelease(facts);
	if (release === null || field === undefined) {
		return [];
	}

	const [head, ...rest] = field.split('.');
	const blocks = listKnownPaths({defaults: release.chartValues, usage: inspectChart(release)}).filter(
		path => path.at(-1) === head,
	);
	const paths = [
		...listValuesEqualTo(release, from).map(({path}) => path),
		...blocks.map(path => [...path, ...rest]),
	];
	return [...new Set(paths.map(path => formatValuePath(path)))]
		.toSorted((a, b) => Number(key.test(b)) - Number(key.test(a)))
		.flatMap(name => {
			const flag = formatSetFlag(name, to ?? perturb(from));
			return isPrintable(facts, flag) ? [{name, flag}] : [];
		})
		.slice(0, maxCandidates);
}

/** Offers to set one value. Returns null if no value sets the field. */
export function offerValueEdit(facts: Facts, resourceName: string, edit: ValueEdit): Option | null {
	const {field = '', to} = edit;
	const candidates = listCandidates(facts, edit);
	const rendered = candidates.flatMap(({name, flag}) => {
		const trial = findTrial(facts, [flag]);
		return trial === undefined ? [] : [{name, fields: trial.fields}];
	});
	const setsField = ({name, path, after}: FieldChange): boolean =>
		name === resourceName &&
		listLeaves([after], true).some(
			leaf =>
				formatFieldPath([...path, ...leaf.path.slice(1)]).endsWith(field) &&
				(to === null || mentionsValue(leaf.value, to)),
		);
	const [proven] = rendered
		.filter(({fields}) => fields.some(change => setsField(change)))
		.toSorted((a, b) => a.fields.length - b.fields.length);
	const guess = findValueKey(facts, resourceName, edit);
	const name = proven?.name ?? (rendered.some(other => other.name === guess) ? null : guess);
	const flag = name === null ? null : formatSetFlag(name, to ?? 'VALUE');
	const untried =
		facts.values === undefined && candidates.length > 0 ? {candidates: candidates.map(other => other.flag)} : null;
	if (!isPrintable(facts, flag)) {
		return (
			untried && {
				...buildUpgradeOption(`Change the value or template that sets ${field}.`),
				title: `Correct ${field}`,
				...untried,
			}
		);
	}

	return {
		...untried,
		...offerUpgrade(facts, {
			title: `Upgrade with ${to === null ? `another ${name}` : `${name}=${to}`}`,
			effect: `Changes ${name} and keeps all other values.`,
			flags: [flag],
			...(to === null && {needs: `a new value for ${name}`, isIncomplete: true}),
		}),
	};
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
			hasSecretSource || isSecret(leaf.path) ? null : formatSetFlag(formatValuePath(leaf.path), leaf.value),
		);
	});
	const moved = assignments.filter(({source, path}) => !overlaps(source, path));
	const flags = [...set, ...moved.map(({source}) => `--unset=${formatValuePath(source)}`)];
	return set.length > 0 && set.length <= maxValueFlags && flags.every(flag => isPrintable(facts, flag))
		? offerUpgrade(facts, {title, flags, effect: 'Keeps all other values. Correct your values file too.'})
		: {...buildUpgradeOption('Upgrade with the corrected values file.'), title};
}

/** Offers to set values back to an earlier revision. */
export function offerValueRestore(
	facts: Facts,
	paths: ReadonlyArray<readonly string[]>,
	earlier: Release,
): Option | null {
	const flags = buildRestoreFlags(facts, paths, earlier);
	const subject = paths.length === 1 ? formatValuePath(paths[0]!) : `${paths.length} values`;
	return flags === null
		? null
		: offerUpgrade(facts, {
				title: `Upgrade with ${subject} as in revision ${earlier.version}`,
				effect: 'Keeps the chart and the other changes. Upgrade hooks run again.',
				flags,
			});
}
