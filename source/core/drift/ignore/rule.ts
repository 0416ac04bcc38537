import {isJsonEqual} from '../../record/same-value.ts';
import {matchesGlob, type Glob} from '../../text/glob.ts';
import {lookupSegment} from '../fields/steps.ts';
import type {FieldDifference} from '../types.ts';
import {matchesPathSegment, omitPattern, type StoredAndLive, type FieldPattern} from './field-pattern.ts';

/** Null matches anything. An empty group is the core group; an empty namespace matches cluster-scoped resources. */
export type IgnoreRuleTarget = {readonly group: Glob | null; readonly kind: Glob | null; readonly namespace: Glob | null; readonly name: Glob | null};

/** A `drift.ignore` entry from the config file. */
export type IgnoreRule = {
	/** The rule's position in the list, starting at 1. */
	readonly number: number;
	/** The line on which the rule begins, starting at 1. */
	readonly line: number;
	readonly target: IgnoreRuleTarget;
	readonly paths: readonly FieldPattern[];
	/** The explanation given in the config file, if any. */
	readonly reason: string | null;
};

export type IgnoreRuleSubject = {readonly group: string; readonly kind: string; readonly namespace: string | null; readonly name: string};

export const matchesRuleTarget = ({target}: IgnoreRule, {group, kind, namespace, name}: IgnoreRuleSubject): boolean => matchesGlob(target.group, group)
	&& matchesGlob(target.kind, kind)
	&& matchesGlob(target.namespace, namespace ?? '')
	&& matchesGlob(target.name, name);

/**
 * `around` if the pattern covers the whole difference, `inside` with the remaining segments if it covers part of it,
 * and null if they do not overlap.
 */
type PatternOverlap = 'around' | {readonly inside: FieldPattern['steps']} | null;

const getPatternOverlap = ({steps}: FieldPattern, {path}: FieldDifference, object: StoredAndLive): PatternOverlap => {
	let {stored, live} = object;
	for (const [index, segment] of path.entries()) {
		const step = steps[index];
		if (step === undefined) {
			return 'around';
		}

		if (!matchesPathSegment(step, segment, {stored, live})) {
			return null;
		}

		stored = lookupSegment(stored, segment)?.value ?? null;
		live = lookupSegment(live, segment)?.value ?? null;
	}

	return steps.length === path.length ? 'around' : {inside: steps.slice(path.length)};
};

/**
 * Returns the first rule that ignores a difference, or null. `rules` must already be filtered for the resource.
 *
 * A rule covers its paths and everything below them. A larger difference, such as a missing map, is ignored if both
 * sides are equal after removing the paths of all rules.
 */
export const findIgnoreRule = (rules: readonly IgnoreRule[], change: FieldDifference, object: StoredAndLive): IgnoreRule | null => {
	let {stored, live} = change;
	let firstMatch: IgnoreRule | null = null;
	for (const {rule, pattern} of rules.flatMap(candidate => candidate.paths.map(path => ({rule: candidate, pattern: path})))) {
		const overlap = getPatternOverlap(pattern, change, object);
		if (overlap === 'around') {
			return firstMatch ?? rule;
		}

		const remaining = overlap === null ? null : {stored: omitPattern(stored, overlap.inside), live: omitPattern(live, overlap.inside)};
		if (remaining === null || (isJsonEqual(remaining.stored, stored) && isJsonEqual(remaining.live, live))) {
			continue;
		}

		firstMatch ??= rule;
		({stored, live} = remaining);
	}

	return firstMatch !== null && isJsonEqual(stored, live) ? firstMatch : null;
};
