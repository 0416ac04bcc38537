import {
	lookupPattern,
	matchesPathSegment,
	matchesRuleTarget,
	omitPattern,
	type FieldPattern,
	type IgnoreRule,
	type IgnoreRules,
	type IgnoreRuleSubject,
	type StoredAndLive,
} from '../config/ignore-rules.ts';
import {getApiGroup, getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {FieldChange} from '../shared/diff/change.ts';
import {lookupSegment} from '../shared/field-path.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../shared/json.ts';
import {getSidePath} from './location.ts';
import type {Normalizer, NormalizerContext} from './normalizer.ts';
import type {DriftField, DriftReport, IgnoredDifference, IgnoreRuleUsage, ObjectDrift} from './types.ts';

/**
 * `around` if the pattern covers the whole difference, `inside` with the remaining segments if it covers part of it,
 * and null if they do not overlap.
 */
type PatternOverlap = 'around' | {readonly inside: FieldPattern['steps']} | null;

const getPatternOverlap = ({steps}: FieldPattern, change: DriftField, object: StoredAndLive): PatternOverlap => {
	const [path, livePath] = [getSidePath(change, 'before'), getSidePath(change, 'after')];
	let {stored, live} = object;
	for (const [index, segment] of path.entries()) {
		const step = steps[index];
		if (step === undefined) {
			return 'around';
		}

		if (!matchesPathSegment(step, segment, {stored, live}, livePath[index])) {
			return null;
		}

		stored = lookupSegment(stored, segment)?.value ?? null;
		live = lookupSegment(live, livePath[index]!)?.value ?? null;
	}

	return steps.length === path.length ? 'around' : {inside: steps.slice(path.length)};
};

/**
 * Returns the first rule that ignores a difference, or null. `rules` must already be filtered for the resource.
 *
 * A rule covers its paths and everything below them. A larger difference, such as a missing map, is ignored if both
 * sides are equal after removing the paths of all rules.
 */
export const findIgnoreRule = <Rule extends Pick<IgnoreRule, 'paths'>>(
	rules: readonly Rule[],
	change: FieldChange,
	object: StoredAndLive,
): Rule | null => {
	let {before, after} = change;
	let firstMatch: Rule | null = null;
	for (const {rule, pattern} of rules.flatMap(candidate =>
		candidate.paths.map(path => ({rule: candidate, pattern: path})),
	)) {
		const overlap = getPatternOverlap(pattern, change, object);
		if (overlap === 'around') {
			return firstMatch ?? rule;
		}

		const remaining =
			overlap === null
				? null
				: {before: omitPattern(before, overlap.inside), after: omitPattern(after, overlap.inside)};
		if (remaining === null || (isJsonEqual(remaining.before, before) && isJsonEqual(remaining.after, after))) {
			continue;
		}

		firstMatch ??= rule;
		({before, after} = remaining);
	}

	return firstMatch !== null && isJsonEqual(before, after) ? firstMatch : null;
};

/** The code for differences ignored by a `drift.ignore` rule. */
const ignoredCode = 'ignored';

/** Example: `rule 2 in config.yaml:14`. */
const formatRuleLocation = ({number, line}: Pick<IgnoreRule, 'number' | 'line'>, file: string | null): string =>
	`rule ${number} in ${file ?? 'the config file'}:${line}`;

/** Identifies a resource by its stored metadata, falling back to the live metadata. */
const identifyResource = ({group, kind, desired, live}: NormalizerContext): IgnoreRuleSubject => {
	const {namespace, name} = getLiveObjectName(isMapping(desired) ? desired : live);
	return {group, kind, namespace, name};
};

/**
 * Creates the normalizer for the `drift.ignore` rules. Its kind is `owner` because the values really differ, so action
 * plans must still show them.
 *
 * Run it last, so that equivalent values are reported as equivalent rather than as matching a rule.
 */
export const createIgnoreNormalizer = ({file, rules}: IgnoreRules): Normalizer => ({
	code: ignoredCode,
	kind: 'owner',
	reason(change, context) {
		const object = identifyResource(context);
		const rule = findIgnoreRule(
			rules.filter(candidate => matchesRuleTarget(candidate, object)),
			change,
			{stored: context.desired, live: context.live},
		);
		return rule === null
			? null
			: `matches ${formatRuleLocation(rule, file)}${rule.reason === null ? '' : `: ${rule.reason}`}`;
	},
});

/** Whether a rule ignores the entire resource, in which case being missing or unlisted is not drift. */
export const isResourceIgnored = ({folded: ignored}: {readonly folded: readonly IgnoredDifference[]}): boolean =>
	ignored.some(({code, path}) => code === ignoredCode && path.length === 0);

const isRuleTarget = (rule: IgnoreRule, {apiVersion, kind, namespace, name}: ObjectDrift): boolean =>
	matchesRuleTarget(rule, {group: getApiGroup(apiVersion), kind, namespace, name});

const getStoredValue = ({document}: ObjectDrift): JsonValue => document?.value ?? null;

/** Whether any resource has a field that the rule selects. Unreadable resources are assumed to have it. */
const hasMatchingField = ({paths}: IgnoreRule, objects: readonly ObjectDrift[]): boolean =>
	objects.some(
		object =>
			object.state === 'unknown' ||
			paths.some(({steps}) =>
				[getStoredValue(object), object.live].some(
					side => side !== null && lookupPattern(side, steps) !== null,
				),
			),
	);

const getUnusedReason = (rule: IgnoreRule, targets: readonly ObjectDrift[]): IgnoreRuleUsage['idle'] => {
	if (targets.length === 0) {
		return 'no-object';
	}

	return hasMatchingField(rule, targets) ? 'no-difference' : 'no-field';
};

/** Returns the first matching rule for each difference that a rule ignored. */
const findAppliedRules = (rules: readonly IgnoreRule[], object: ObjectDrift): ReadonlyArray<IgnoreRule | null> => {
	const ignored = object.folded.filter(({code}) => code === ignoredCode);
	const applicableRules = ignored.length === 0 ? [] : rules.filter(rule => isRuleTarget(rule, object));
	return ignored.map(change =>
		findIgnoreRule(applicableRules, change, {stored: getStoredValue(object), live: object.live}),
	);
};

/** Reports what each ignore rule matched, so users can spot rules that have no effect. */
export const summarizeRuleUsage = ({rules}: IgnoreRules, objects: readonly ObjectDrift[]): DriftReport['rules'] => {
	const appliedRules = rules.length === 0 ? [] : objects.flatMap(object => findAppliedRules(rules, object));
	return rules.map((rule): IgnoreRuleUsage => {
		const targets = objects.filter(object => isRuleTarget(rule, object));
		const ignoredCount = appliedRules.filter(applied => applied === rule).length;
		const {number, line, paths, reason} = rule;
		return {
			number,
			line,
			paths: paths.map(({text}) => text),
			reason,
			objects: targets.length,
			folded: ignoredCount,
			idle: ignoredCount > 0 ? null : getUnusedReason(rule, targets),
		};
	});
};
