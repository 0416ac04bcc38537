import {isDeepStrictEqual} from 'node:util';
import type {Release} from '../../../helm/types.ts';
import {getKeySensitivity} from '../../../redact/secret-names.ts';
import {getDeployedRevision} from '../../../release/history/revisions.ts';
import {computeReleaseValues} from '../../../release/record/computed-values.ts';
import {formatFieldPath, lookupField} from '../../../shared/field-path.ts';
import {formatCount} from '../../../shared/format.ts';
import {isJsonEqual, isList, isMapping, type JsonValue} from '../../../shared/json.ts';
import {parseTimestamp} from '../../../shared/time.ts';
import {isAbout} from '../operations/rolled-back.ts';
import {
	findLastUpgrade,
	getReleaseResources,
	hasSameUserValues,
	type DecodedRevision,
	type RevisionPair,
} from '../../revisions.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../evidence.ts';
import {buildRollbackOption} from '../../recommend/options.ts';
import type {Evidence, Facts, Finding, Rule} from '../../types.ts';
import {offerUpgrade} from '../../recommend/upgrade-options.ts';

/** A user-supplied value that a later revision no longer sets. It may be secret. */
type LostValue = {
	readonly path: readonly string[];
	/** The value that the user supplied. */
	readonly before: JsonValue;
	/** The chart default that now applies, or null if there is none. */
	readonly after: {readonly value: JsonValue} | null;
};

/** Lists the paths of all leaf values. An empty map counts as a leaf. */
const listLeafPaths = (value: JsonValue, path: readonly string[]): ReadonlyArray<readonly string[]> =>
	isMapping(value) && Object.keys(value).length > 0
		? Object.entries(value).flatMap(([key, inner]) => listLeafPaths(inner, [...path, key]))
		: [path];

/** A path as a linked list. Maps can be deeply nested and rarely lose keys, so the array is built only when needed. */
type ValuePathNode = {readonly key: string; readonly above: ValuePathNode | null};

const toValuePath = (leaf: ValuePathNode | null): readonly string[] => {
	const path: string[] = [];
	for (let node = leaf; node !== null; node = node.above) {
		path.push(node.key);
	}

	return path.toReversed();
};

/** Collects the paths that `before` sets and `after` omits. Replacing a map with another type counts as intentional. */
const collectOmittedPaths = (
	before: JsonValue,
	after: JsonValue,
	parent: ValuePathNode | null,
	paths: Array<readonly string[]>,
): void => {
	if (!isMapping(before) || !isMapping(after)) {
		return;
	}

	for (const [key, value] of Object.entries(before)) {
		if (!Object.hasOwn(after, key)) {
			paths.push(...listLeafPaths(value, [...toValuePath(parent), key]));
		} else if (isMapping(value)) {
			collectOmittedPaths(value, after[key]!, {key, above: parent}, paths);
		}
	}
};

/** Whether the newer chart removed the key, or one of its parents, from its default values. */
const isRemovedFromChart = (path: readonly string[], before: Release, after: Release): boolean =>
	path.some((_, index) => {
		const head = path.slice(0, index + 1);
		return lookupField(before.chartValues, head) !== null && lookupField(after.chartValues, head) === null;
	});

/**
 * Finds the user-supplied values that the later revision omits, in their original order.
 *
 * A key is not reported if its computed value is unchanged or the newer chart no longer has it.
 */
const findLostValues = (before: Release, after: Release): readonly LostValue[] => {
	const paths: Array<readonly string[]> = [];
	collectOmittedPaths(before.config, after.config, null, paths);
	if (paths.length === 0) {
		return []; // The common case. Computing all values of a large chart is slow.
	}

	const [computedBefore, computedAfter] = [computeReleaseValues(before), computeReleaseValues(after)];
	return paths.flatMap(path => {
		const [oldValue, newValue] = [lookupField(computedBefore, path), lookupField(computedAfter, path)];
		const same =
			oldValue === null ? newValue === null : newValue !== null && isJsonEqual(oldValue.value, newValue.value);
		return same || isRemovedFromChart(path, before, after)
			? []
			: [{path, before: lookupField(before.config, path)?.value ?? null, after: newValue}];
	});
};

const maxInlineValueLength = 60;

const canPrintUnquoted = (text: string): boolean =>
	text.length <= maxInlineValueLength && /^[\p{Letter}\p{Number}][\p{Letter}\p{Number}+,\-.\/:@_]*$/v.test(text);

const formatInlineString = (text: string): string | null => {
	if (canPrintUnquoted(text)) {
		return text;
	}

	return text.length > maxInlineValueLength || text.includes('\n') ? null : JSON.stringify(text);
};

/** Formats a value for use in a sentence. Returns null if it is too long. */
const formatInlineValue = (value: JsonValue): string | null => {
	if (isMapping(value)) {
		return Object.keys(value).length === 0
			? 'an empty map'
			: `a map with ${formatCount(Object.keys(value).length, 'key')}`;
	}

	if (isList(value)) {
		return value.length === 0 ? 'an empty list' : `a list of ${formatCount(value.length, 'item')}`;
	}

	return typeof value === 'string' ? formatInlineString(value) : String(value);
};

/** Whether any key in the path looks sensitive. Such values are never printed, regardless of the redactor. */
const isSensitivePath = (path: LostValue['path']): boolean => path.some(key => getKeySensitivity(key) !== 'none');

/**
 * Example: `replicas: 3 in revision 4; not set in revision 5, so the chart default (1) applies`. Sensitive and long
 * values are omitted.
 */
export const formatLostValue = (
	{path, before, after}: LostValue,
	oldRevision: number | null,
	newRevision: number | null,
): string => {
	const hidden = isSensitivePath(path);
	const [oldValue, newValue] = [
		hidden ? null : formatInlineValue(before),
		hidden || after === null ? null : formatInlineValue(after.value),
	];
	const beforeText = oldValue === null ? `set in revision ${oldRevision}` : `${oldValue} in revision ${oldRevision}`;
	const afterText =
		after === null
			? 'and the chart has no default'
			: newValue === null
				? 'so the chart default applies'
				: `so the chart default (${newValue}) applies`;
	return `${formatFieldPath(path)}: ${beforeText}; not set in revision ${newRevision}, ${afterText}`;
};

const maxListedLostValues = 12;

const formatChartVersion = ({revision: {chart, chartVersion}}: DecodedRevision): string =>
	`${chart ?? 'chart'} ${chartVersion ?? '(unknown version)'}`;

const buildLostValueEvidence = (lost: readonly LostValue[], {before, after}: RevisionPair): readonly Evidence[] => [
	...lost
		.slice(0, maxListedLostValues)
		.map(value =>
			createRecordEvidence(
				after.revision,
				formatLostValue(value, before.revision.revision, after.revision.revision),
			),
		),
	...(lost.length > maxListedLostValues
		? [createRecordEvidence(after.revision, `and ${lost.length - maxListedLostValues} more keys`)]
		: []),
	...(formatChartVersion(before) === formatChartVersion(after)
		? []
		: [
				createRecordEvidence(
					after.revision,
					`chart changed from ${formatChartVersion(before)} to ${formatChartVersion(after)}`,
				),
			]),
];

const maxCorrectionDelayMs = 3_600_000;
const minRepeatedWarnings = 3;

/** Without --wait, Helm records a revision as successful even if its pods fail. */
const hadFailingPods = ({related}: Facts, {before, after}: RevisionPair): boolean =>
	(related?.events ?? []).some(
		event =>
			event.at >= (parseTimestamp(before.revision.created) ?? Infinity) &&
			event.at <= (parseTimestamp(after.revision.created) ?? 0) &&
			(/^(?:Failed|FailedCreate|BackOff)$/v.test(event.reason) ||
				(/^Failed(?:Scheduling|Mount)$/v.test(event.reason) && event.count >= minRepeatedWarnings)) &&
			getReleaseResources(before.release).some(resource => isAbout(event, resource)),
	);

/** Events expire. An upgrade that follows quickly and repeats other values also suggests a correction. */
const isQuickCorrection = ({before, after}: RevisionPair): boolean =>
	(parseTimestamp(after.revision.created) ?? Infinity) - (parseTimestamp(before.revision.created) ?? 0) <=
		maxCorrectionDelayMs &&
	listLeafPaths(before.release.config, []).some(path =>
		isDeepStrictEqual(lookupField(before.release.config, path), lookupField(after.release.config, path)),
	);

/** Leaves out values that the previous change introduced and the upgrade removed on purpose. */
const findUnintendedLosses = (facts: Facts, upgrade: RevisionPair): readonly LostValue[] => {
	const {before, after} = upgrade;
	const lost = findLostValues(before.release, after.release);
	const earlier = findLastUpgrade(
		facts.history,
		({revision, release}) =>
			(revision.revision ?? 0) < (before.revision.revision ?? 0) && !hasSameUserValues(release, before.release),
	)?.before.release;
	if (lost.length === 0 || earlier === undefined || after.revision.status !== 'deployed') {
		return lost;
	}

	const established = lost.filter(({path}) => lookupField(earlier.config, path) !== null);
	const isDeliberate =
		hasSameUserValues(earlier, after.release) ||
		hadFailingPods(facts, upgrade) ||
		(established.length === 0 && isQuickCorrection(upgrade));
	return isDeliberate ? established : lost;
};

const evaluateValuesLost = (facts: Facts): Finding | null => {
	const {history} = facts;
	const upgrade = findLastUpgrade(history, (before, after) => !hasSameUserValues(before.release, after.release));
	const lost = upgrade === null ? [] : findUnintendedLosses(facts, upgrade);
	const lastGoodRevision = upgrade?.before.revision.revision ?? null;
	if (upgrade === null || lastGoodRevision === null || lost.length === 0) {
		return null;
	}

	const {revision} = upgrade.after;
	const countLabel = `${lost.length} ${lost.length === 1 ? 'value' : 'values'}`;
	return {
		row: 'values-lost',
		severity: 'warning',
		confidence: 'likely',
		title:
			`${countLabel} set in revision ${lastGoodRevision} ${lost.length === 1 ? 'is' : 'are'} missing from ` +
			`revision ${revision.revision}.`,
		meaning: `The release now uses the chart ${lost.length === 1 ? 'default' : 'defaults'} instead. Check whether that was intended.`,
		evidence: [
			...buildLostValueEvidence(lost, upgrade),
			createRecordEvidence(
				upgrade.before.revision,
				`last successful revision with different values: ${summarizeDescription(upgrade.before.revision)}`,
			),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(revision),
			createUncheckedEvidence('whether the values were omitted on purpose', 'ask whoever ran the upgrade'),
		],
		options: [
			offerUpgrade(facts, {
				title: `Upgrade with the values of revision ${lastGoodRevision}`,
				effect: `Restores the missing values and keeps those that revision ${revision.revision} sets.`,
				flags: [`--values-from=${lastGoodRevision}`],
			}),
			buildRollbackOption(facts, {
				to: lastGoodRevision,
				risk: 'medium',
				warning: `This also reverts the intended changes in revision ${revision.revision}.`,
			}),
		],
		recommended: 'upgrade',
		avoid: [
			'Do not use --reset-then-reuse-values: it reuses the current, incomplete values.',
			'Do not use --reuse-values with a different chart version: it ignores the new defaults.',
			'Do not pass only some values: once you pass any, Helm discards those of the previous revision.',
		],
	};
};

export const valuesLostRule: Rule = {
	id: 'values-lost',
	title: 'Values were lost',
	severity: 'warning',
	page: {
		meaning:
			'The latest revision omits values that the last successful one set, so the chart defaults apply. ' +
			'If an upgrade receives any value or --reset-values, Helm discards all previous values.',
		impact:
			'The release runs with unintended settings, such as fewer replicas, a different image or a disabled ' +
			'feature. Helm still reports success.',
		evidence:
			'Compare the user-supplied values and chart versions of the latest and the last successful ' +
			'revision. Check whether the computed values fell back to chart defaults.',
		safe:
			'Run helm-triage upgrade NAME --values-from=REVISION, which restores the missing values and keeps the ' +
			'intended change. Then correct the values in your pipeline.',
		dangerous:
			'Using --reuse-values across chart versions, which ignores new defaults and can break templates. ' +
			'Using --reset-then-reuse-values, which reuses the incomplete values. ' +
			'Passing only some values again.',
		sources: [
			'helm/helm issues 8085 and 6899',
			'cilium/cilium issue 18115',
			'pkg/action/upgrade.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateValuesLost,
};
