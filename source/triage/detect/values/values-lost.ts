import {isDeepStrictEqual} from 'node:util';
import type {Release} from '../../../helm/types.ts';
import {findRenamedSettings} from '../../../manifest/renames.ts';
import {getKeySensitivity} from '../../../redact/secret-names.ts';
import {getDeployedRevision} from '../../../release/history/revisions.ts';
import {computeReleaseValues} from '../../../release/record/computed-values.ts';
import {formatFieldPath, lookupField} from '../../../shared/field-path.ts';
import {formatCount} from '../../../shared/format.ts';
import {isJsonEqual, isList, isMapping, type JsonValue} from '../../../shared/json.ts';
import {parseTimestamp} from '../../../shared/time.ts';
import {findSuspects, isReportable} from '../../../values/ignored.ts';
import {inspectChart} from '../../../values/inspect-chart.ts';
import {isDocumented} from '../../../values/intended.ts';
import {listLeaves, overlaps, type ValuePath} from '../../../values/paths.ts';
import {getUsage} from '../../../values/usage.ts';
import {isAbout} from '../../facts/events.ts';
import {buildRollbackOption} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import {
	findLastUpgrade,
	getReleaseResources,
	hasSameUserValues,
	type DecodedRevision,
	type RevisionPair,
} from '../../revisions.ts';
import type {Evidence, Facts} from '../../types.ts';
import {reportState} from '../../causes/cause.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../../causes/evidence.ts';
import type {Detector} from '../../causes/types.ts';

/** A user-supplied value that a later revision no longer sets. It may be secret. */
type LostValue = {
	readonly path: ValuePath;
	/** The value that the user supplied. */
	readonly before: JsonValue;
	/** The chart default that now applies, or null if there is none. */
	readonly after: {readonly value: JsonValue} | null;
};

/** Lists the paths that `before` sets and `after` omits. Replacing a map with another type counts as intentional. */
const listOmittedPaths = (before: JsonValue, after: JsonValue, parent: ValuePath = []): readonly ValuePath[] =>
	isMapping(before) && isMapping(after)
		? Object.entries(before).flatMap(([key, value]) =>
				Object.hasOwn(after, key)
					? listOmittedPaths(value, after[key]!, [...parent, key])
					: listLeaves(value, false, [...parent, key]).map(({path}) => path),
			)
		: [];

/** Whether the newer chart removed the key or one of its parents from its defaults, or changed it from or to a map. */
const isRemovedFromChart = (path: ValuePath, before: Release, after: Release): boolean =>
	path.some((_, index) => {
		const head = path.slice(0, index + 1);
		const [older, newer] = [lookupField(before.chartValues, head), lookupField(after.chartValues, head)];
		const oldValue = older?.value ?? lookupField(before.config, head)?.value ?? null;
		return newer === null
			? older !== null
			: oldValue !== null &&
					newer.value !== null &&
					isMapping(oldValue) !== isMapping(newer.value) &&
					(older !== null || isMapping(newer.value));
	});

/** Lists the old keys of the values that the user moved to keys that only the new chart version reads. */
function listMovedPaths(before: Release, after: Release): readonly ValuePath[] {
	const listSettings = ({config}: Release) =>
		listLeaves(config, false).map(leaf => ({...leaf, name: leaf.path.join('.')}));
	return before.chart.version === after.chart.version
		? []
		: findRenamedSettings(listSettings(before), listSettings(after))
				.filter(
					({after: {path}}) =>
						!isDocumented(before.chartValues, path) &&
						getUsage(inspectChart(after), path).verdict !== 'unread',
				)
				.map(rename => rename.before.path);
}

/**
 * Finds the user-supplied values that the later revision omits, in their original order.
 *
 * A key is not reported if it had no effect, was renamed, its computed value is unchanged or the newer chart no longer has it.
 */
const findLostValues = (before: Release, after: Release): readonly LostValue[] => {
	const paths = listOmittedPaths(before.config, after.config);
	if (paths.length === 0) {
		return []; // The common case. Computing all values of a large chart is slow.
	}

	const [computedBefore, computedAfter] = [computeReleaseValues(before), computeReleaseValues(after)];
	const ignored = findSuspects({release: before, previous: null, defaults: before.chartValues}).filter(
		item => isReportable(item) || item.intended !== null,
	);
	const harmless = [...ignored.map(({path}) => path), ...listMovedPaths(before, after)];
	return paths.flatMap(path => {
		const [oldValue, newValue] = [lookupField(computedBefore, path), lookupField(computedAfter, path)];
		const same =
			oldValue === null ? newValue === null : newValue !== null && isJsonEqual(oldValue.value, newValue.value);
		return same || harmless.some(other => overlaps(other, path)) || isRemovedFromChart(path, before, after)
			? []
			: [{path, before: lookupField(before.config, path)?.value ?? null, after: newValue}];
	});
};

const maxInlineValueLength = 60;

const canPrintUnquoted = (text: string): boolean =>
	text.length <= maxInlineValueLength && /^[\p{Letter}\p{Number}][\p{Letter}\p{Number}+,\-./:@_]*$/u.test(text);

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
const isSensitivePath = (path: LostValue['path']): boolean =>
	path.some(key => getKeySensitivity(String(key)) !== 'none');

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
			(/^(?:Failed|FailedCreate|BackOff)$/u.test(event.reason) ||
				(/^Failed(?:Scheduling|Mount)$/u.test(event.reason) && event.count >= minRepeatedWarnings)) &&
			getReleaseResources(before.release).some(resource => isAbout(event, resource)),
	);

/** Events expire. An upgrade that follows quickly and repeats other values also suggests a correction. */
const isQuickCorrection = ({before, after}: RevisionPair): boolean =>
	(parseTimestamp(after.revision.created) ?? Infinity) - (parseTimestamp(before.revision.created) ?? 0) <=
		maxCorrectionDelayMs &&
	listLeaves(before.release.config, false).some(({path}) =>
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

export const detectValuesLost: Detector = facts => {
	const {history} = facts;
	const upgrade = findLastUpgrade(history, (before, after) => !hasSameUserValues(before.release, after.release));
	const lost = upgrade === null ? [] : findUnintendedLosses(facts, upgrade);
	const lastGoodRevision = upgrade?.before.revision.revision ?? null;
	if (upgrade === null || lastGoodRevision === null || lost.length === 0) {
		return [];
	}

	const {revision} = upgrade.after;
	const countLabel = `${lost.length} ${lost.length === 1 ? 'value' : 'values'}`;
	return reportState(facts, {
		rule: 'values-lost',
		confidence: 'likely',
		summary:
			`${countLabel} set in revision ${lastGoodRevision} ${lost.length === 1 ? 'is' : 'are'} missing from ` +
			`revision ${revision.revision}`,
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
		fixes: [
			offerUpgrade(facts, {
				title: `Upgrade with the values of revision ${lastGoodRevision}`,
				effect: `Restores the missing values and keeps those that revision ${revision.revision} sets.`,
				values: [{kind: 'restore', revision: lastGoodRevision}],
			}),
			buildRollbackOption(facts, {
				to: lastGoodRevision,
				warning: `This also reverts the intended changes in revision ${revision.revision}.`,
			}),
		],
		recommended: 'upgrade',
		avoid: [
			'Do not use --reset-then-reuse-values: it reuses the current, incomplete values.',
			'Do not use --reuse-values with a different chart version: it ignores the new defaults.',
			'Do not pass only some values: once you pass any, Helm discards those of the previous revision.',
		],
	});
};
