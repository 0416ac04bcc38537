import {sameValue} from '../../record/same-value.ts';
import {matchesGlob, type Glob} from '../../text/glob.ts';
import {stepInto} from '../fields/steps.ts';
import type {RawChange} from '../types.ts';
import {namesSegment, without, type BothSides, type FieldPattern} from './field-pattern.ts';

/** Null matches anything. An empty group is the core group; an empty namespace matches cluster-scoped resources. */
export type RuleTarget = {readonly group: Glob | null; readonly kind: Glob | null; readonly namespace: Glob | null; readonly name: Glob | null};

/** A `drift.ignore` entry from the config file. */
export type IgnoreRule = {
	/** The rule's position in the list, starting at 1. */
	readonly number: number;
	/** The line on which the rule begins, starting at 1. */
	readonly line: number;
	readonly target: RuleTarget;
	readonly paths: readonly FieldPattern[];
	/** The explanation given in the config file, if any. */
	readonly reason: string | null;
};

export type RuleObject = {readonly group: string; readonly kind: string; readonly namespace: string | null; readonly name: string};

export const isFor = ({target}: IgnoreRule, {group, kind, namespace, name}: RuleObject): boolean => matchesGlob(target.group, group)
	&& matchesGlob(target.kind, kind)
	&& matchesGlob(target.namespace, namespace ?? '')
	&& matchesGlob(target.name, name);

/**
 * `around` if the pattern covers the whole difference, `inside` with the remaining segments if it covers part of it,
 * and null if they do not overlap.
 */
type Lie = 'around' | {readonly inside: FieldPattern['steps']} | null;

const lieOf = ({steps}: FieldPattern, {path}: RawChange, object: BothSides): Lie => {
	let {stored, live} = object;
	for (const [index, segment] of path.entries()) {
		const step = steps[index];
		if (step === undefined) {
			return 'around';
		}

		if (!namesSegment(step, segment, {stored, live})) {
			return null;
		}

		stored = stepInto(stored, segment)?.value ?? null;
		live = stepInto(live, segment)?.value ?? null;
	}

	return steps.length === path.length ? 'around' : {inside: steps.slice(path.length)};
};

/**
 * Returns the first rule that ignores a difference, or null. `rules` must already be filtered for the resource.
 *
 * A rule covers its paths and everything below them. A larger difference, such as a missing map, is ignored if both
 * sides are equal after removing the paths of all rules.
 */
export const ruleFor = (rules: readonly IgnoreRule[], change: RawChange, object: BothSides): IgnoreRule | null => {
	let {stored, live} = change;
	let first: IgnoreRule | null = null;
	for (const {rule, pattern} of rules.flatMap(one => one.paths.map(path => ({rule: one, pattern: path})))) {
		const lie = lieOf(pattern, change, object);
		if (lie === 'around') {
			return first ?? rule;
		}

		const left = lie === null ? null : {stored: without(stored, lie.inside), live: without(live, lie.inside)};
		if (left === null || (sameValue(left.stored, stored) && sameValue(left.live, live))) {
			continue;
		}

		first ??= rule;
		({stored, live} = left);
	}

	return first !== null && sameValue(stored, live) ? first : null;
};
