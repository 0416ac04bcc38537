import {describe, expect, it} from 'vitest';
import {createRedactor} from '../../source/redact/redactor.ts';
import {harmlessLines} from './harmless.ts';

const lines = Object.values(harmlessLines).flat();
const redactor = createRedactor(new Uint8Array(32));

describe('non-secret text', () => {
	it('covers more than 100 sample lines', () => {
		expect(lines.length).toBeGreaterThan(100);
	});

	describe.each(Object.entries(harmlessLines))('%s', (_kind, examples) => {
		it.each(examples)('keeps %s', line => {
			expect(redactor.text(line)).toBe(line);
			expect(redactor.text(`    ${line}`)).toBe(`    ${line}`);
			expect(redactor.json(line)).toBe(line);
		});
	});

	it('keeps all samples when they are joined into one text', () => {
		expect(redactor.text(lines.join('\n'))).toBe(lines.join('\n'));
	});

	it('keeps all samples inside a ConfigMap', () => {
		const manifest = `apiVersion: v1\nkind: ConfigMap\ndata:\n  notes.txt: |\n${lines.map(line => `    ${line}`).join('\n')}\n`;
		expect(redactor.yaml(manifest)).toBe(manifest);
	});
});
