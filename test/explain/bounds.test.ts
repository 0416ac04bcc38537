/** Large and pathological logs must finish without false findings. */
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {explainLog, explainLogIncrementally} from '../../source/explain/explain-log.ts';
import {messages} from './messages.ts';

const size = 2_000_000;
const repeated = (part: string): string => part.repeat(Math.ceil(size / part.length)).slice(0, size);

const noise = (): string => {
	let state = 1;
	return Buffer.from(
		Uint8Array.from({length: size}, () => {
			state = (state * 48_271) % 2_147_483_647;
			return state % 97 === 0 ? 10 : 32 + (state % 95);
		}),
	).toString();
};

describe('large logs', () => {
	it.each([
		['noise', noise()],
		[
			'near-miss lock errors',
			repeated('Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progres\n'),
		],
		['near-miss lock errors on one line', repeated('another operation (install/upgrade/rollback) is in progres ')],
		['incomplete validation errors on one line', repeated('Deployment "x" is invalid: ')],
		['incomplete validation errors', repeated('Deployment "x" is invalid: a\n')],
		['incomplete RBAC errors', repeated('x is forbidden: User "u" cannot ')],
		['near-miss connection errors', repeated('UPGRADE FAILED: no such host httq://')],
		['unrelated "already exists" messages', repeated('something already exists in some place that is far away\n')],
		['quotes', repeated('"')],
		['escaped quotes', repeated(String.raw`\"`)],
		['backslashes', repeated('\\')],
		['boxes', repeated('│ ')],
		['brackets', repeated('[a ')],
		['fields', repeated('msg="a b c d" level=info x=y ')],
		['truncated JSON', repeated('{"a":')],
		['line breaks', repeated('\n')],
		['carriage returns', repeated('abc\r')],
		['escapes', repeated('\u{1B}[')],
		['dots', repeated('a.b.c.')],
		['wrapped words', repeated(`${'x'.repeat(9)} `.repeat(8) + '\n')],
	])('finds nothing in 2 MB of %s', (_, log) => {
		expect(explainLog(log)).toEqual([]);
	});

	it('reports a repeated error once', () => {
		expect(
			explainLog(
				repeated('Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress\n'),
			),
		).toMatchObject([{row: 'stale-upgrade-lock', line: 1}]);
		expect(explainLog(repeated('resource Job/a/b not ready. status: InProgress\n'))).toMatchObject([
			{row: 'wait-timed-out', line: 1},
		]);
		expect(explainLog(repeated('another operation (install/upgrade/rollback) is in progress '))).toMatchObject([
			{row: 'stale-upgrade-lock', line: 1},
		]);
	});

	it('limits distinct findings and flags the result as incomplete', () => {
		const log = Array.from(
			{length: 6000},
			(_, index) =>
				`Error: UPGRADE FAILED: cannot patch "a${index}" with kind Deployment: Deployment.apps "a${index}" is invalid: spec.selector: Invalid value: 1: field is immutable`,
		).join('\n');
		const steps = explainLogIncrementally(log);
		let step = steps.next();
		while (step.done !== true) {
			step = steps.next();
		}

		expect(step.value.isWhole).toBe(false);
		expect(step.value.findings.length).toBeGreaterThan(1000);
	});
});

describe('arbitrary text', () => {
	it('never throws and reports valid line numbers', () => {
		const parts = fc.oneof(
			fc.string({unit: 'grapheme', maxLength: 80}),
			fc.constantFrom(...messages.map(({text}) => text)),
			fc.constantFrom('\n', '\r', '\r\n', '\u{1B}[1m', '"', '\\', '{', '}', '│ '),
		);
		fc.assert(
			fc.property(fc.array(parts, {maxLength: 12}), texts => {
				const log = texts.join('');
				for (const finding of explainLog(log)) {
					expect(finding.line).toBeGreaterThan(0);
					expect(finding.line).toBeLessThanOrEqual(log.split('\n').length);
					expect(finding.text).not.toBe('');
				}
			}),
		);
	});

	it('never invents a release name for a truncated message', () => {
		fc.assert(
			fc.property(fc.constantFrom(...messages), fc.nat(600), fc.nat(600), ({text, release}, from, to) => {
				const part = text.slice(Math.min(from, to) % text.length, (Math.max(from, to) % text.length) + 1);
				for (const finding of explainLog(part)) {
					expect(finding.release === null || release === null || text.includes(finding.release)).toBe(true);
				}
			}),
		);
	});
});
