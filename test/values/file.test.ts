import {Buffer} from 'node:buffer';
import {describe, expect, it} from 'vitest';
import {decodeValuesFile} from '../../source/values/file.ts';
import {wording} from '../support/wording.ts';

const read = (text: string, major: number, encoding: BufferEncoding = 'utf8') => {
	const result = decodeValuesFile(Buffer.from(text, encoding), 'f', major);
	return result.ok ? result.value : result.problem.message;
};

describe('values files', () => {
	it('merges documents for Helm 4, and reads the first with a warning for Helm 3', () => {
		const text = '# Top\n---\na: yes\n---\nb: 1\n';
		expect(read(text, 4)).toEqual({values: {a: true, b: 1}, warnings: []});
		expect(read(text, 3)).toEqual({values: {a: true}, warnings: [wording()]});
		expect(read('# Top\n---\na: 1\n---\n# End\n', 3)).toEqual({values: {a: 1}, warnings: []});
	});

	it.each([
		['a: 1\n---\nb: c: d', wording('f, line 3')],
		['a: 1\n--- {b: 1}', wording()],
		['- a', wording('mapping')],
		['password: a\0b', wording('control characters')],
	])('rejects %j', (text, message) => {
		expect(read(text, 4)).toEqual(message);
	});

	it.each([3, 4])('rejects Windows-1252 for Helm %i, and accepts UTF-8 with a byte order mark', major => {
		expect(read('a: 1\npassword: grüne', major, 'latin1')).toEqual(wording());
		expect(read('\u{FEFF}password: grüne', major)).toHaveProperty('values', {password: 'grüne'});
	});

	it('accepts UTF-16 only for Helm 3 and with a byte order mark', () => {
		expect(read('\u{FEFF}a: ü\n', 3, 'utf16le')).toHaveProperty('values', {a: 'ü'});
		expect(read('\u{FEFF}a: ü\n', 4, 'utf16le')).toEqual(wording());
		expect(read('a: b\n', 3, 'utf16le')).toContain('control characters');
	});
});
