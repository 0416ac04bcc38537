import {getApiGroup} from '../../manifest/address.ts';
import type {JsonValue} from '../../record/types.ts';
import type {DriftReport, ObjectDrift, IgnoreRuleUsage} from '../types.ts';
import {lookupPattern} from './field-pattern.ts';
import {ignoredCode, type IgnoreRules} from './ignore-fold.ts';
import {matchesRuleTarget, findIgnoreRule, type IgnoreRule} from './rule.ts';

const isRuleTarget = (rule: IgnoreRule, {apiVersion, kind, namespace, name}: ObjectDrift): boolean => matchesRuleTarget(rule, {
	group: getApiGroup(apiVersion), kind, namespace, name,
});

const getStoredValue = ({document}: ObjectDrift): JsonValue => document?.value ?? null;

/** Whether any resource has a field that the rule selects. Unreadable resources are assumed to have it. */
const hasMatchingField = ({paths}: IgnoreRule, objects: readonly ObjectDrift[]): boolean => objects.some(object => object.state === 'unknown'
	|| paths.some(({steps}) => [getStoredValue(object), object.live].some(side => side !== null && lookupPattern(side, steps) !== null)));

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
	return ignored.map(change => findIgnoreRule(applicableRules, change, {stored: getStoredValue(object), live: object.live}));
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
