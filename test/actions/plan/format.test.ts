import {describe, expect, it} from 'vitest';
import {
	formatManifestChange,
	redactPlannedChange,
	summarizePlannedChange,
} from '../../../source/actions/plan/format.ts';
import {createRedactor} from '../../../source/redact/redactor.ts';

const redactor = createRedactor(new TextEncoder().encode('tests'));

const secret = (apiVersion: string): string =>
	`apiVersion: ${apiVersion}\nkind: Secret\nmetadata:\n  name: a\ndata:\n  password: aHVudGVyMg==\n`;

const change = {path: 'manifest', from: secret('v1beta1'), to: secret('v1')};

describe('formatting a manifest change', () => {
	it('shows a line diff with Secret data redacted', () => {
		const lines = formatManifestChange(change, redactor)!.map(({text}) => text);
		expect(lines.slice(0, 2)).toEqual(['    manifest:', '- apiVersion: v1beta1\n+ apiVersion: v1']);
		expect(lines.join('\n')).not.toContain('aHVudGVyMg');
		expect(formatManifestChange({...change, path: 'hooks.3.manifest'}, redactor)).not.toBeNull();
		expect(JSON.stringify(redactPlannedChange(change, redactor))).not.toContain('aHVudGVyMg');
	});

	it('summarizes a manifest by its size for the journal', () => {
		expect(summarizePlannedChange(change, redactor)).toBe(
			`manifest: ${change.from.length} characters to ${change.to.length}`,
		);
		expect(summarizePlannedChange({path: 'info.status', from: 'deployed', to: 'superseded'}, redactor)).toBe(
			'info.status: "deployed" to "superseded"',
		);
	});

	it('returns no diff for other fields or a new manifest', () => {
		expect(formatManifestChange({path: 'info.status', from: 'a', to: 'b'}, redactor)).toBeNull();
		expect(formatManifestChange({path: 'manifest', from: null, to: 'b'}, redactor)).toBeNull();
		expect(redactPlannedChange({path: 'info.status', from: 'a', to: 'b'}, redactor)).toMatchObject({
			from: 'a',
			to: 'b',
		});
	});
});
