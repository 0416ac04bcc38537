import {commandLineVocabulary} from '../../shared/vocabulary.ts';
import {ruleIds} from '../types.ts';
import {changeRules} from './rules/changes.ts';
import {lockRules} from './rules/locks.ts';
import {operationRules} from './rules/operations.ts';
import {ownershipRules} from './rules/ownership.ts';
import {recordRules} from './rules/records.ts';
import {resourceRules} from './rules/resources.ts';
import type {Rule} from './types.ts';

const pages = {...lockRules, ...recordRules, ...ownershipRules, ...operationRules, ...changeRules, ...resourceRules};

export function getRule(id: Rule['id'], vocabulary = commandLineVocabulary): Rule {
	const {label, title, severity, ...page} = pages[id];
	const [evidence, safe] = [page.evidence, page.safe].map(advice =>
		typeof advice === 'string' ? advice : advice(vocabulary),
	);
	return {id, label, title, severity, page: {...page, evidence: evidence!, safe: safe!}};
}

export const runbookRules: readonly Rule[] = ruleIds.map(id => getRule(id));

/** The headings and paragraphs of a runbook page, without its sources. */
export const listRuleSections = ({page}: Rule): ReadonlyArray<readonly [label: string, text: string]> => [
	['Meaning', page.meaning],
	['Impact', page.impact],
	['Diagnosis', page.evidence],
	['Mitigation', page.safe],
	['Avoid', page.dangerous],
];
