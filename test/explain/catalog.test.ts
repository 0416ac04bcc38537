import {globSync, readFileSync} from 'node:fs';
import {describe, expect, it} from 'vitest';
import {causeCatalog} from '../../source/explain/catalog/causes.ts';
import {runbookRules} from '../../source/explain/catalog/runbook.ts';
import {createRedactor} from '../../source/redact/redactor.ts';

const codes = Object.values(causeCatalog).flatMap(entries => Object.keys(entries));

describe('the catalogue of causes', () => {
	it('has each code once', () => {
		expect(codes.filter((code, index) => codes.indexOf(code) !== index)).toEqual([]);
	});

	it('has labels that fit the PROBLEM column, as have the rules', () => {
		const entries = [...Object.values(causeCatalog).flatMap(entries => Object.values(entries)), ...runbookRules];
		expect(entries.map(({label}) => label).filter(({length}) => length === 0 || length > 16)).toEqual([]);
	});

	it('has no text that the redactor takes for a secret', () => {
		const redactor = createRedactor(new Uint8Array(32));
		const texts = Object.values(causeCatalog)
			.flatMap(entries => Object.values(entries))
			.flatMap(({title, meaning = '', fix}) => [title, meaning, `${fix}.`]);
		expect(texts.filter(text => redactor.text(text) !== text)).toEqual([]);
	});

	it('has every code that a detector spells out', () => {
		const used = globSync('source/triage/detect/**/*.ts').flatMap(file =>
			Array.from(readFileSync(file, 'utf8').matchAll(/\bcode: '([\w\-]+)'/gv), match => match[1]!),
		);
		expect(used).toContain('service-selects-no-pods');
		expect(used.filter(code => !codes.includes(code))).toEqual([]);
	});
});
