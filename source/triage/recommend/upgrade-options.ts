import {hasControlCharacters} from '../../helm/command.ts';
import type {Release} from '../../helm/types.ts';
import {getKeySensitivity} from '../../redact/secret-names.ts';
import {findBlockingRecord, getLastRevision} from '../../release/history/revisions.ts';
import {computeReleaseValues} from '../../release/record/computed-values.ts';
import {lookupField} from '../../shared/field-path.ts';
import {isApiObject, isJsonEqual, isList, isMapping, parseJson, type JsonValue} from '../../shared/json.ts';
import {buildTriageCommand, buildUpgradeOption} from './options.ts';
import {listAt} from '../../kubernetes/fields.ts';
import type {Facts, Option} from '../types.ts';

type ValuePath = ReadonlyArray<string | number>;
export type ValueLeaf = {readonly path: ValuePath; readonly value: JsonValue};

/** Beyond these limits, a command is too long to review. */
export const maxValueFlags = 4;
const maxValueLength = 120;

const causeFixedFirst = 'the cause fixed first; add --set or --chart if the fix is in the values or chart';

export const getLatestRelease = ({history}: Facts): Release | null =>
	getLastRevision(history)?.record.decoded?.release ?? null;

/** Says why the chart in the release record cannot be used, or returns null if it can. */
function explainMissingChart({json, manifest}: Release): string | null {
	if (manifest.includes('helm.sh/depends-on/resource-groups')) {
		return 'the stored one has sequencing annotations that no released Helm can apply';
	}

	const parsed = parseJson(json);
	const record = isApiObject(parsed) ? parsed : null;
	if (listAt(record, 'chart.metadata.dependencies').length > 0 || /^# Source: [^\n\/]+\/charts\//mv.test(manifest)) {
		return 'Helm does not store subcharts';
	}

	return listAt(record, 'chart.templates').length === 0 ? 'the release record has no templates' : null;
}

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
	/** Set if the user must replace a placeholder in `flags`. */
	readonly isIncomplete?: boolean;
};

/** Offers `helm-triage upgrade`, which starts from the chart and values of the latest revision. */
export function offerUpgrade(
	facts: Facts,
	{effect, title = 'Upgrade again', flags = [], needs, isIncomplete = false}: UpgradeInput,
): Option {
	const release = getLatestRelease(facts);
	const isUpgradable = hasUpgradableRevision(facts);
	const missingChart = release === null ? null : explainMissingChart(release);
	const suggested = buildTriageCommand(facts, 'upgrade', missingChart === null ? flags : [...flags, '--chart=CHART']);
	const canRun = isUpgradable && missingChart === null && !isIncomplete;
	const prerequisites = [
		isUpgradable ? null : 'a readable latest revision that is deployed or failed',
		needs ?? null,
		missingChart === null ? null : `the chart, because ${missingChart}`,
		suggested.needs ?? (canRun ? null : `then run: ${suggested.command}`),
	].filter(text => text !== null);
	return {
		...buildUpgradeOption(effect),
		title,
		command: canRun ? suggested.command : null,
		needs: prerequisites.length === 0 ? null : prerequisites.join('; '),
	};
}

/** Only a failed revision is worth repeating unchanged. */
export const offerRetry = (facts: Facts, effect: string): Option =>
	getLastRevision(facts.history)?.status === 'failed'
		? offerUpgrade(facts, {effect, needs: causeFixedFirst})
		: buildUpgradeOption(effect);

/** Formats a path in the syntax of `--set`. */
export const formatValueKey = (path: ValuePath): string =>
	path
		.map((key, index) =>
			typeof key === 'number'
				? `[${key}]`
				: `${index === 0 ? '' : '.'}${key.replaceAll(/[,.=\[\\]/gv, String.raw`\$&`)}`,
		)
		.join('');

export function listLeaves(value: JsonValue, path: ValuePath): readonly ValueLeaf[] {
	const children = isList(value) ? [...value.entries()] : isMapping(value) ? Object.entries(value) : [];
	return children.length === 0
		? [{path, value}]
		: children.flatMap(([key, child]) => listLeaves(child, [...path, key]));
}

/** Returns null for values that `--set` cannot express: fractions and empty collections. */
export function formatSetFlag(key: string, value: JsonValue): string | null {
	if (typeof value !== 'string') {
		return value === null || typeof value === 'boolean' || Number.isSafeInteger(value)
			? `--set=${key}=${JSON.stringify(value)}`
			: null;
	}

	const flag = /^(?:true|false|null|[+\-]?\d+)$/iv.test(value) ? '--set-string' : '--set';
	return value.length > maxValueLength ? null : `${flag}=${key}=${value.replaceAll(/[,\\]|^\{/gv, String.raw`\$&`)}`;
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
		const unset = lookupField(latest.config, path) === null ? [] : [`--unset=${formatValueKey(path)}`];
		if (isJsonEqual(valueAt(latest.chartValues, path), wanted)) {
			return unset;
		}

		const set = listLeaves(wanted, path).map(leaf => formatSetFlag(formatValueKey(leaf.path), leaf.value));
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
	readonly from: string;
	/** Null if only the user can choose the new value. */
	readonly to: string | number | null;
};

/** Finds the only matching value, or the only one that is named after the resource. */
export function findValueKey(facts: Facts, resourceName: string, {key, from}: Omit<ValueEdit, 'to'>): string | null {
	const release = getLatestRelease(facts);
	const matches = (release === null ? [] : listLeaves(computeReleaseValues(release), [])).filter(
		({path, value}) =>
			(typeof value === 'number' ? String(value) : value) === from &&
			key.test(path.join('.')) &&
			// Setting an index of a default list would drop the rest of that list.
			(path.every(segment => typeof segment === 'string') || lookupField(release!.config, path) !== null),
	);
	const named = matches.filter(({path}) => resourceName.replaceAll('-', '').endsWith(String(path[0]).toLowerCase()));
	const [match, ...others] = named.length > 0 ? named : matches;
	const name = match === undefined || others.length > 0 ? null : formatValueKey(match.path);
	return isPrintable(facts, name) ? name : null;
}

/** Offers to set one value. Returns null if the value cannot be identified. */
export function offerValueEdit(facts: Facts, resourceName: string, {to, ...current}: ValueEdit): Option | null {
	const name = findValueKey(facts, resourceName, current);
	const flag = name === null ? null : formatSetFlag(name, to ?? 'VALUE');
	if (!isPrintable(facts, flag)) {
		return null;
	}

	return offerUpgrade(facts, {
		title: `Upgrade with ${to === null ? `another ${name}` : `${name}=${to}`}`,
		effect: `Changes ${name} and keeps all other values.`,
		flags: [flag],
		...(to === null && {needs: `a new value for ${name}`, isIncomplete: true}),
	});
}

/** Offers to set values back to an earlier revision. */
export function offerValueRestore(
	facts: Facts,
	paths: ReadonlyArray<readonly string[]>,
	earlier: Release,
): Option | null {
	const flags = buildRestoreFlags(facts, paths, earlier);
	const subject = paths.length === 1 ? formatValueKey(paths[0]!) : `${paths.length} values`;
	return flags === null
		? null
		: offerUpgrade(facts, {
				title: `Upgrade with ${subject} as in revision ${earlier.version}`,
				effect: 'Keeps the chart and the other changes. Upgrade hooks run again.',
				flags,
			});
}
