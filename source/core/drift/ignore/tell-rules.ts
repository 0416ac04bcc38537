import {told, type ToldLine} from '../../print/told.ts';
import {counted} from '../../text/plural.ts';
import type {DriftReport, RuleUse} from '../types.ts';

const whys: Readonly<Record<Exclude<RuleUse['idle'], null>, string>> = {
	'no-object': 'matches no resource in this release',
	'no-field': 'the matching resources have no such field',
	'no-difference': 'no differences at this path',
};

const ruleLine = ({number, line, paths, idle}: RuleUse): ToldLine => told(`  rule ${number}, line ${line} (${paths.map(path => path === '' ? 'entire resource' : path).join(', ')}): ${idle === null ? '' : whys[idle]}`, idle === 'no-field' ? 'attention' : 'quiet');

/**
 * Formats the ignore rules that had no effect.
 *
 * A rule for a nonexistent field is always listed, because it is probably a mistake. Rules for other releases are only
 * counted. With `all`, every unused rule is listed.
 */
export const tellRules = ({rules, rulesFile}: Pick<DriftReport, 'rules' | 'rulesFile'>, all: boolean): readonly ToldLine[] => {
	const idle = rules.filter(rule => rule.idle !== null);
	const named = all ? idle : idle.filter(rule => rule.idle === 'no-field');
	const others = all ? 0 : idle.filter(rule => rule.idle === 'no-object').length;
	return named.length + others === 0
		? []
		: [
			told(`Unused ignore rules in ${rulesFile ?? 'the config file'}`),
			...named.map(rule => ruleLine(rule)),
			...others === 0 ? [] : [told(`  ${counted(others, 'rule')} matching no resource in this release`, 'quiet')],
		];
};
