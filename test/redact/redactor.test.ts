import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {createFingerprinter} from '../../source/redact/redactor.ts';

describe('fingerprints', () => {
	const fingerprint = createFingerprinter(new Uint8Array(32));

	it('uses four hex digits regardless of the length of the secret', () => {
		expect(fingerprint('a')).toMatch(/^⟨#[0-9a-f]{4}⟩$/v);
		expect(fingerprint('a'.repeat(10_000))).toMatch(/^⟨#[0-9a-f]{4}⟩$/v);
	});

	it('is stable for one key and differs between keys', () => {
		expect(createFingerprinter(new Uint8Array(32))('value')).toBe(fingerprint('value'));
		expect(createFingerprinter(new Uint8Array(32).fill(1))('value')).not.toBe(fingerprint('value'));
	});

	it('avoids collisions among 5,000 values', () => {
		const many = createFingerprinter(new Uint8Array(32));
		const values = Array.from({length: 5000}, (_, index) => `value ${index}`);
		const first = values.map(value => many(value));
		expect(new Set(first).size).toBe(values.length);
		expect(values.map(value => many(value))).toEqual(first);
	});

	it('accepts arbitrary strings', () => {
		fc.assert(
			fc.property(fc.string({unit: 'binary'}), text => {
				expect(fingerprint(text)).toMatch(/^⟨#[0-9a-f]{4,8}⟩$/v);
			}),
		);
	});
});
