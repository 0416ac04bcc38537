import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import type {JsonValue} from '../../source/shared/json.ts';

const redactor = createRedactor(new Uint8Array(32));
const top = redactor.fingerprint('top');
const hunter = redactor.fingerprint('hunter2');

describe('JSON redaction', () => {
	it.each<readonly [string, JsonValue, JsonValue]>([
		[
			'Secrets',
			{apiVersion: 'v1', kind: 'Secret', metadata: {name: 'x'}, data: {a: 'dG9w', b: ''}},
			{apiVersion: 'v1', kind: 'Secret', metadata: {name: 'x'}, data: {a: top, b: ''}},
		],
		[
			'values under secret-like keys',
			{auth: {user: 'app', password: 'hunter2', enabled: true}},
			{auth: {user: 'app', password: hunter, enabled: true}},
		],
		['numbers', {password: 12_345_678, replicas: 3}, {password: redactor.fingerprint('12345678'), replicas: 3}],
		[
			'name/value pairs',
			[
				{name: 'DB_PASSWORD', value: 'hunter2'},
				{name: 'MODE', value: 'fast'},
			],
			[
				{name: 'DB_PASSWORD', value: hunter},
				{name: 'MODE', value: 'fast'},
			],
		],
		[
			'empty and boolean values',
			{password: null, token: '', auth: false},
			{password: null, token: '', auth: false},
		],
		['strings', 'postgres://app:hunter2@db/x', `postgres://app:${hunter}@db/x`],
		['manifests', {manifest: 'kind: Secret\ndata:\n  a: dG9w\n'}, {manifest: `kind: Secret\ndata:\n  a: ${top}\n`}],
		['JSON embedded in strings', {config: '{"password":"hunter2"}'}, {config: `{"password":"${hunter}"}`}],
		[
			'values under __proto__',
			JSON.parse('{"__proto__":{"password":"hunter2"},"constructor":"x"}') as JsonValue,
			JSON.parse(`{"__proto__":{"password":"${hunter}"},"constructor":"x"}`) as JsonValue,
		],
	])('redacts only the secrets in %s', (_what, value, expected) => {
		expect(redactor.json(value)).toEqual(expected);
		expect(redactor.json(expected)).toEqual(expected);
	});

	it('uses the field path to classify a value', () => {
		expect(redactor.json('hunter2', ['config', 'password'])).toBe(hunter);
		expect(redactor.json('hunter2', ['config', 'user'])).toBe('hunter2');
	});

	it('preserves key order and returns the same object when nothing is redacted', () => {
		const value = {b: 1, a: {2: 'x', 1: 'y'}};
		expect(redactor.json(value)).toBe(value);
		expect(Object.keys(redactor.json({b: 1, password: 'hunter2', a: 2}) as object)).toEqual(['b', 'password', 'a']);
	});

	it('produces JSON that text redaction leaves unchanged', () => {
		const value: JsonValue = {
			items: [
				{apiVersion: 'v1', kind: 'ConfigMap', data: {MODE: 'fast', word: 'dG9w'}},
				{apiVersion: 'v1', kind: 'Secret', data: {a: 'dG9w'}},
			],
			auth: {password: 'with "quotes" 1'},
		};
		const text = JSON.stringify(redactor.json(value), null, 2);
		expect(redactor.text(text)).toBe(text);
	});

	it('redacts deeply nested values', () => {
		let value: JsonValue = {password: 'hunter2'};
		for (let depth = 0; depth < 3000; depth++) {
			value = [value];
		}

		expect(JSON.stringify(redactor.json(value))).not.toContain('hunter2');
		expect(redactor.text(JSON.stringify(value))).not.toContain('hunter2');
		expect(redactor.yaml(JSON.stringify(value))).not.toContain('hunter2');
	});
});
