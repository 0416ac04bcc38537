import {describe, expect, it} from 'vitest';
import {colorize, getStatusTone, sanitizeReleaseStatus, shouldUseColor} from '../../../source/cli/output/color.ts';
import {toUtcTimestamp} from '../../../source/cli/output/json.ts';
import {createOutput, stringifySafeJson, toSafeJson} from '../../../source/cli/output/output.ts';
import {revealText} from '../../../source/cli/output/record-part.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {safeLiteral, type SafeText} from '../../../source/shared/safe-text.ts';
import {createHost} from '../host.ts';
import {plainRedactor} from './plain-redactor.ts';

describe('toUtcTimestamp', () => {
	it.each([
		['2026-11-30T02:38:27Z', '2026-11-30T02:38:27Z'],
		['2026-11-30T02:38:27.123456789-05:00', '2026-11-30T07:38:27.123456789Z'],
		['2026-11-30T02:38:27.5+01:00', '2026-11-30T01:38:27.5Z'],
		['0001-01-01T00:00:00Z', null],
		['', null],
		['yesterday', null],
		['2026-13-30T02:38:27Z', null],
		[null, null],
	])('converts %s to %s', (stored, utc) => {
		expect(toUtcTimestamp(stored)).toBe(utc);
	});
});

describe('color', () => {
	it.each([
		[{isTerminal: true, refused: false, environment: {}}, true],
		[{isTerminal: false, refused: false, environment: {}}, false],
		[{isTerminal: true, refused: true, environment: {}}, false],
		[{isTerminal: true, refused: false, environment: {NO_COLOR: '1'}}, false],
		[{isTerminal: true, refused: false, environment: {NO_COLOR: ''}}, true],
		[{isTerminal: true, refused: false, environment: {TERM: 'dumb'}}, false],
	])('resolves %j to %s', (options, expected) => {
		expect(shouldUseColor(options)).toBe(expected);
	});

	it('leaves plain and empty text unstyled', () => {
		expect(colorize(safeLiteral('a'), 'plain')).toBe('a');
		expect(colorize(safeLiteral(''), 'bad')).toBe('');
		expect(colorize(safeLiteral('a'), 'quiet')).toBe('\u{1B}[2ma\u{1B}[22m');
	});
});

describe('toSafeJson', () => {
	const text = (data: string): SafeText => data.replaceAll('secret', '#') as SafeText;

	it('redacts only strings and keys', () => {
		expect(toSafeJson({a: ['secret', 1, true, null], secret: {b: 'x'}}, text)).toEqual({
			a: ['#', 1, true, null],
			'#': {b: 'x'},
		});
	});

	const print = (value: JsonValue): string => stringifySafeJson(toSafeJson(value, text));

	it('keeps keys that collide after redaction', () => {
		expect(JSON.parse(print({secret: 1, '#': 2}))).toEqual({'#': 1, '#~2': 2});
	});

	it('keeps a __proto__ key', () => {
		const withProtoKey = JSON.parse('{"__proto__": {"a": "secret"}}') as JsonValue;
		expect(print(withProtoKey)).toBe('{\n  "__proto__": {\n    "a": "#"\n  }\n}');
	});
});

describe('revealed text', () => {
	it('strips escape sequences on a terminal', () => {
		expect(revealText('a\u{1B}[2Jb', {isTerminal: true})).toBe('ab');
	});

	it('keeps every byte for a file', () => {
		expect(revealText('a\u{1B}[2J\tb\r\n', {isTerminal: false})).toBe('a\u{1B}[2J\tb\r\n');
	});
});

describe('release status', () => {
	it('does not redact a Helm status that matches a Secret value', () => {
		const output = createOutput(createHost().host, plainRedactor('deployed'), false);
		expect(sanitizeReleaseStatus('deployed', output)).toBe('deployed');
		expect(sanitizeReleaseStatus('half-deployed', output)).toBe('half-⟨#0001⟩');
		expect(sanitizeReleaseStatus(null, output)).toBeNull();
	});

	it('highlights an unknown status', () => {
		expect(getStatusTone('deployed')).toBe('good');
		expect(getStatusTone('constructor')).toBe('attention');
		expect(getStatusTone(null)).toBe('attention');
	});
});
