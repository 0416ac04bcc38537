import {expect, it} from 'vitest';
import {getRule, listRuleSections, runbookRules} from '../../../source/explain/catalog/runbook.ts';
import {uiVocabulary} from '../../../source/tui/keys/vocabulary.ts';

it('leaves no flag of its own in the runbook', () => {
	const pages = runbookRules.flatMap(rule =>
		listRuleSections(getRule(rule.id, uiVocabulary)).map(([, text]) => text),
	);
	expect(pages.filter(text => /--client-dead|--watch-for|--values-from/v.test(text))).toEqual([]);
});
