import {objectAt, textAt} from '../../object/api-value.ts';
import {isMapping} from '../../record/json-kinds.ts';
import type {Fold, FoldContext} from '../fold.ts';
import type {Folded} from '../types.ts';
import {isFor, ruleFor, type IgnoreRule, type RuleObject} from './rule.ts';

export type IgnoreRules = {
	/** The config file path as given, or null if there is no config file. */
	readonly file: string | null;
	readonly rules: readonly IgnoreRule[];
};

export const noRules: IgnoreRules = {file: null, rules: []};

/** The code for differences ignored by a `drift.ignore` rule. */
export const ignoredCode = 'ignored';

/** Example: `rule 2 in config.yaml:14`. */
const ruleName = ({number, line}: Pick<IgnoreRule, 'number' | 'line'>, file: string | null): string => `rule ${number} in ${file ?? 'the config file'}:${line}`;

/** Identifies a resource by its stored metadata, falling back to the live metadata. */
const objectOf = ({group, kind, desired, live}: Pick<FoldContext, 'group' | 'kind' | 'desired' | 'live'>): RuleObject => {
	const metadata = objectAt([desired, live].find(side => isMapping(side)) ?? {}, 'metadata');
	return {group, kind, namespace: textAt(metadata, 'namespace'), name: textAt(metadata, 'name') ?? ''};
};

/**
 * Creates the normalizer for the `drift.ignore` rules. Its kind is `owner` because the values really differ, so action
 * plans must still show them.
 *
 * Run it last, so that equivalent values are reported as equivalent rather than as matching a rule.
 */
export const ignoreFold = ({file, rules}: IgnoreRules): Fold => ({
	code: ignoredCode,
	kind: 'owner',
	reason(change, context) {
		const object = objectOf(context);
		const rule = ruleFor(rules.filter(candidate => isFor(candidate, object)), change, {stored: context.desired, live: context.live});
		return rule === null ? null : `matches ${ruleName(rule, file)}${rule.reason === null ? '' : `: ${rule.reason}`}`;
	},
});

/** Whether a rule ignores the entire resource, in which case being missing or unlisted is not drift. */
export const isIgnoredWhole = ({folded}: {readonly folded: readonly Folded[]}): boolean => folded.some(({code, path}) => code === ignoredCode && path.length === 0);
