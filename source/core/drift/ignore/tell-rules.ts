import {createStyledLine, type StyledLine} from '../../print/told.ts';
import {formatCount} from '../../text/plural.ts';
import type {DriftReport, IgnoreRuleUsage} from '../types.ts';

const unusedRuleMessages: Readonly<Record<Exclude<IgnoreRuleUsage['idle'], null>, string>> = {
	'no-object': 'matches no resource in this release',
	'no-field': 'the matching resources have no such field',
	'no-difference': 'no differences at this path',
};

const formatUnusedRule = ({number, line, paths, idle: unused}: IgnoreRuleUsage): StyledLine => createStyledLine(`  rule ${number}, line ${line} (${paths.map(path => path === '' ? 'entire resource' : path).join(', ')}): ${unused === null ? '' : unusedRuleMessages[unused]}`, unused === 'no-field' ? 'attention' : 'quiet');

/**
 * Formats the ignore rules that had no effect.
 *
 * A rule for a nonexistent field is always listed, because it is probably a mistake. Rules for other releases are only
 * counted. With `all`, every unused rule is listed.
 */
export const formatUnusedRules = ({rules, rulesFile}: Pick<DriftReport, 'rules' | 'rulesFile'>, all: boolean): readonly StyledLine[] => {
	const unused = rules.filter(rule => rule.idle !== null);
	const listedRules = all ? unused : unused.filter(rule => rule.idle === 'no-field');
	const unmatchedCount = all ? 0 : unused.filter(rule => rule.idle === 'no-object').length;
	return listedRules.length + unmatchedCount === 0
		? []
		: [
			createStyledLine(`Unused ignore rules in ${rulesFile ?? 'the config file'}`),
			...listedRules.map(rule => formatUnusedRule(rule)),
			...unmatchedCount === 0 ? [] : [createStyledLine(`  ${formatCount(unmatchedCount, 'rule')} matching no resource in this release`, 'quiet')],
		];
};
