import {describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import {situations} from '../support/builders/situations.ts';
import {namesOf, variants} from './messages.ts';

describe('errors logged by CI tools and controllers', () => {
	it('covers at least 40 formats', () => {
		expect(new Set(variants.map(({form}) => form)).size).toBeGreaterThanOrEqual(40);
	});

	it.each(variants)('identifies the rule and names: $form', ({text, rows, ...names}) => {
		const found = explainLog(text);
		expect([...new Set(found.map(({row}) => row))]).toEqual(rows);
		expect(namesOf(found[0]!)).toEqual(namesOf(names));
	});

	it.each(variants)('tolerates CRLF line endings and surrounding lines: $form', ({text, rows}) => {
		expect([...new Set(explainLog(text.replaceAll(/\r?\n/gv, '\r\n')).map(({row}) => row))]).toEqual(rows);
		expect([...new Set(explainLog(`deploy began\n\n${text}\n\ndeploy ended`).map(({row}) => row))]).toEqual(rows);
	});

	it('refers only to runbook rules', () => {
		expect(
			variants.flatMap(({rows}) => rows).filter(row => !(situations as readonly string[]).includes(row)),
		).toEqual([]);
	});
});
