import {getObjectField, getStringField} from '../../object/api-value.ts';
import {isMapping} from '../../record/json-kinds.ts';
import type {Normalizer, NormalizerContext} from '../fold.ts';
import type {IgnoredDifference} from '../types.ts';
import {matchesRuleTarget, findIgnoreRule, type IgnoreRule, type IgnoreRuleSubject} from './rule.ts';

export type IgnoreRules = {
	/** The config file path as given, or null if there is no config file. */
	readonly file: string | null;
	readonly rules: readonly IgnoreRule[];
};

export const emptyIgnoreRules: IgnoreRules = {file: null, rules: []};

/** The code for differences ignored by a `drift.ignore` rule. */
export const ignoredCode = 'ignored';

/** Example: `rule 2 in config.yaml:14`. */
const formatRuleLocation = ({number, line}: Pick<IgnoreRule, 'number' | 'line'>, file: string | null): string => `rule ${number} in ${file ?? 'the config file'}:${line}`;

/** Identifies a resource by its stored metadata, falling back to the live metadata. */
const identifyResource = ({group, kind, desired, live}: Pick<NormalizerContext, 'group' | 'kind' | 'desired' | 'live'>): IgnoreRuleSubject => {
	const metadata = getObjectField([desired, live].find(side => isMapping(side)) ?? {}, 'metadata');
	return {group, kind, namespace: getStringField(metadata, 'namespace'), name: getStringField(metadata, 'name') ?? ''};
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
		const rule = findIgnoreRule(rules.filter(candidate => matchesRuleTarget(candidate, object)), change, {stored: context.desired, live: context.live});
		return rule === null ? null : `matches ${formatRuleLocation(rule, file)}${rule.reason === null ? '' : `: ${rule.reason}`}`;
	},
});

/** Whether a rule ignores the entire resource, in which case being missing or unlisted is not drift. */
export const isResourceIgnored = ({folded: ignored}: {readonly folded: readonly IgnoredDifference[]}): boolean => ignored.some(({code, path}) => code === ignoredCode && path.length === 0);
