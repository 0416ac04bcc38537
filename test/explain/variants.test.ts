import {describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import {situations} from '../support/builders/situations.ts';
import {pickNames, variants} from './messages.ts';

describe('errors logged by CI tools and controllers', () => {
	it('covers at least 40 formats', () => {
		expect(new Set(variants.map(({form}) => form)).size).toBeGreaterThanOrEqual(40);
	});

	it.each(variants)('identifies the rule and names: $form', ({text, rows: ruleIds, ...names}) => {
		const found = explainLog(text);
		expect([...new Set(found.map(({row}) => row))]).toEqual(ruleIds);
		expect(pickNames(found[0]!)).toEqual(pickNames(names));
	});

	it.each(variants)('tolerates CRLF line endings and surrounding lines: $form', ({text, rows: ruleIds}) => {
		expect([...new Set(explainLog(text.replaceAll(/\r?\n/gv, '\r\n')).map(({row}) => row))]).toEqual(ruleIds);
		expect([...new Set(explainLog(`deploy began\n\n${text}\n\ndeploy ended`).map(({row}) => row))]).toEqual(
			ruleIds,
		);
	});

	it('refers only to runbook rules', () => {
		expect(
			variants
				.flatMap(({rows: ruleIds}) => ruleIds)
				.filter(row => !(situations as readonly string[]).includes(row)),
		).toEqual([]);
	});
});
