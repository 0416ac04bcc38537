import {groupOf} from '../../manifest/address.ts';
import type {JsonValue} from '../../record/types.ts';
import type {DriftReport, ObjectDrift, RuleUse} from '../types.ts';
import {standsAt} from './field-pattern.ts';
import {ignoredCode, type IgnoreRules} from './ignore-fold.ts';
import {isFor, ruleFor, type IgnoreRule} from './rule.ts';

const isTarget = (rule: IgnoreRule, {apiVersion, kind, namespace, name}: ObjectDrift): boolean => isFor(rule, {
	group: groupOf(apiVersion), kind, namespace, name,
});

const storedOf = ({document}: ObjectDrift): JsonValue => document?.value ?? null;

/** Whether any resource has a field that the rule selects. Unreadable resources are assumed to have it. */
const hasField = ({paths}: IgnoreRule, objects: readonly ObjectDrift[]): boolean => objects.some(object => object.state === 'unknown'
	|| paths.some(({steps}) => [storedOf(object), object.live].some(side => side !== null && standsAt(side, steps) !== null)));

const idleOf = (rule: IgnoreRule, targets: readonly ObjectDrift[]): RuleUse['idle'] => {
	if (targets.length === 0) {
		return 'no-object';
	}

	return hasField(rule, targets) ? 'no-difference' : 'no-field';
};

/** Returns the first matching rule for each difference that a rule ignored. */
const rulesBehind = (rules: readonly IgnoreRule[], object: ObjectDrift): ReadonlyArray<IgnoreRule | null> => {
	const ignored = object.folded.filter(({code}) => code === ignoredCode);
	const own = ignored.length === 0 ? [] : rules.filter(rule => isTarget(rule, object));
	return ignored.map(change => ruleFor(own, change, {stored: storedOf(object), live: object.live}));
};

/** Reports what each ignore rule matched, so users can spot rules that have no effect. */
export const ruleUses = ({rules}: IgnoreRules, objects: readonly ObjectDrift[]): DriftReport['rules'] => {
	const behind = rules.length === 0 ? [] : objects.flatMap(object => rulesBehind(rules, object));
	return rules.map((rule): RuleUse => {
		const targets = objects.filter(object => isTarget(rule, object));
		const folded = behind.filter(one => one === rule).length;
		const {number, line, paths, reason} = rule;
		return {
			number,
			line,
			paths: paths.map(({text}) => text),
			reason,
			objects: targets.length,
			folded,
			idle: folded > 0 ? null : idleOf(rule, targets),
		};
	});
};
