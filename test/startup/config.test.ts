import {describe, expect, it} from 'vitest';
import {parseConfigBytes} from '../../source/startup/parse-config.ts';
import {runbookRules} from '../../source/explain/catalog/runbook.ts';
import {wording} from '../support/wording.ts';

const bytes = (text: string) => new TextEncoder().encode(text);

const getErrorMessage = (content: Uint8Array): string => {
	const config = parseConfigBytes(content, '/etc/config.yaml');
	return config.ok ? '' : `${config.problem.code}: ${config.problem.message}`;
};

describe('parseConfigBytes', () => {
	it('accepts a note for every runbook rule', () => {
		const config = parseConfigBytes(
			bytes(['runbook:', ...runbookRules.map(({id}) => `  ${id}: {note: ours}`)].join('\n')),
			'config.yaml',
		);
		expect(config.ok && config.value.runbook.keys().toArray()).toEqual(runbookRules.map(({id}) => id));
	});

	it('reads UTF-16 and UTF-8 with a byte order mark', () => {
		const utf16 = Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from('protected: {contexts: [eu]}', 'utf16le')]);
		const config = parseConfigBytes(utf16, 'config.yaml');
		expect(config.ok && config.value.protection.also.contexts.map(({text}) => text)).toEqual(['eu']);
		expect(parseConfigBytes(bytes('\u{FEFF}drift: {}'), 'config.yaml').ok).toBe(true);
	});

	it('rejects binary data and invalid UTF-8 with the line and column', () => {
		expect(getErrorMessage(new Uint8Array([0, 1, 2]))).toMatchInlineSnapshot(
			`"config-invalid: /etc/config.yaml:1:1: not a text file"`,
		);
		expect(getErrorMessage(Buffer.from('# fine\n# caf\u{E9}', 'latin1'))).toBe(
			'config-invalid: /etc/config.yaml:2:6: invalid UTF-8',
		);
	});

	it('reports up to 20 errors at once, one per line', () => {
		expect(getErrorMessage(bytes('drift: 1'))).toMatchInlineSnapshot(
			`"config-invalid: /etc/config.yaml:1:8: drift is the number 1; expected a mapping"`,
		);
		expect(getErrorMessage(bytes('drift: 1\nrunbook: 2'))).toEqual(
			wording('config-invalid:', '/etc/config.yaml:1:8:', '/etc/config.yaml:2:10:'),
		);
		const lines = getErrorMessage(bytes(Array.from({length: 25}, (_, index) => `key${index}: 1\n`).join(''))).split(
			'\n',
		);
		expect(lines).toHaveLength(22);
		expect(lines.at(-1)).toBe('and 5 more');
	});
});
