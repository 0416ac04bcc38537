import {describe, expect, it} from 'vitest';
import {explainLog} from '../../source/explain/explain-log.ts';
import {errorSignatures} from '../../source/explain/patterns/registry.ts';
import {situations} from '../support/builders/situations.ts';
import {messages, nearMisses, pickNames} from './messages.ts';

const ruleIds: ReadonlySet<string> = new Set(situations);

describe('known error messages', () => {
	it.each(messages)('classifies $text', ({text, row, alternatives, ...names}) => {
		const [first, ...others] = explainLog(text);
		expect(first).toMatchObject({row, alternatives, ...pickNames(names), line: 1});
		expect(others.filter(other => other.row !== row)).toEqual([]);
	});

	it.each(messages)('quotes the original text: $text', ({text}) => {
		const quoted = explainLog(text)[0]!.text.replaceAll(/\s+/gv, ' ');
		const plain = text
			.replaceAll(String.raw`\n`, ' ')
			.replaceAll(String.raw`\"`, '"')
			.replaceAll(/\s+/gv, ' ')
			.trim();
		expect(
			quoted === plain ||
				plain.includes(quoted) ||
				quoted.includes(plain.slice(plain.indexOf('msg="') + 5, plain.indexOf('msg="') + 30)),
		).toBe(true);
	});

	it('has a sample message for every rule with a signature', () => {
		const coveredRules = new Set(messages.map(({row}) => row));
		const untested = new Set(['first-install-stuck', 'pending-rollback']);
		expect(
			[...new Set(errorSignatures.map(({row}) => row))].filter(
				row => !coveredRules.has(row) && !untested.has(row),
			),
		).toEqual([]);
	});
});

describe('errorSignatures', () => {
	it('refers only to runbook rules', () => {
		const named = errorSignatures.flatMap(({row, alternatives}) => [row, ...alternatives]);
		expect(named.filter(row => !ruleIds.has(row))).toEqual([]);
	});

	it('has no duplicate or self-referencing alternatives', () => {
		expect(
			errorSignatures.filter(
				({row, alternatives}) =>
					alternatives.includes(row) || new Set(alternatives).size !== alternatives.length,
			),
		).toEqual([]);
	});

	it('uses ASCII literals of 4 to 200 characters', () => {
		const literals = errorSignatures.flatMap(({find}) => find);
		expect(literals.filter(literal => !/^[\n\u{20}-\u{7E}]{4,200}$/v.test(literal))).toEqual([]);
	});
});

describe('helm status output', () => {
	it.each([
		['pending-upgrade', 'stale-upgrade-lock'],
		['pending-install', 'first-install-stuck'],
		['pending-rollback', 'pending-rollback'],
		['uninstalling', 'uninstall-stuck'],
	])('maps status %s to rule %s', (status, row) => {
		expect(explainLog(`NAME: api\nNAMESPACE: shop\nSTATUS: ${status}\nREVISION: 4\n`)).toMatchObject([
			{row, line: 3},
		]);
	});

	it.each(['deployed', 'superseded', 'failed', 'uninstalled', 'unknown'])('ignores status %s', status => {
		expect(explainLog(`NAME: api\nSTATUS: ${status}\n`)).toEqual([]);
	});
});

describe('harmless log lines', () => {
	it('has more than 100 samples', () => {
		expect(new Set(nearMisses).size).toBeGreaterThan(100);
	});

	it.each(nearMisses)('ignores %s', text => {
		expect(explainLog(text)).toEqual([]);
	});

	it('ignores all samples combined in one log', () => {
		expect(explainLog(nearMisses.join('\n'))).toEqual([]);
		expect(
			explainLog(
				nearMisses
					.toReversed()
					.map(text => `2026-11-30T10:00:00.000Z ${text}`)
					.join('\n'),
			),
		).toEqual([]);
	});
});
