import fc from 'fast-check';
import {expect, it} from 'vitest';
import {listRenderedDocuments} from '../../../source/redact/collect-secrets.ts';
import {splitAtDocumentMarkers} from '../../../source/redact/documents.ts';
import {decodePayload} from '../../../source/release/record/decode-payload.ts';

const decode = (json: string) => decodePayload(Buffer.from(json), 'gzip', {maxBytes: 1e8});
const decodeFields = (fields: object) => decode(JSON.stringify({info: {}, ...fields}));

const pieces = [
	'---\n# Source: a.yaml\n',
	'---',
	'\n',
	'\\',
	String.raw`\n`,
	'"',
	'é',
	'😀',
	'key: value',
	'# Source: ',
];

it('decodes any manifest whole, and gives redaction the same documents', () => {
	fc.assert(
		fc.property(fc.array(fc.constantFrom(...pieces), {minLength: 1, maxLength: 20}), parts => {
			const manifest = parts.join('');
			const release = decodeFields({manifest}).release!;
			expect(release.manifest).toBe(manifest);
			expect(listRenderedDocuments(release)).toEqual(splitAtDocumentMarkers(manifest));
		}),
		{seed: 1, numRuns: 1000},
	);
});

it('does not confuse large documents of the same length', () => {
	for (const password of ['first', 'other', 'first']) {
		const manifest = `---\n# Source: a.yaml\n${'a: b\n'.repeat(4000)}password: ${password}\n`;
		expect(decodeFields({manifest}).release?.manifest).toBe(manifest);
	}
});

it('validates a large chart file after a valid one of the same length', () => {
	const decodeTemplate = (end: string) => decodeFields({chart: {templates: [{data: 'A'.repeat(20_000) + end}]}});
	expect(decodeTemplate('AAAA').decodeError).toBeNull();
	expect(decodeTemplate('AA!A').decodeError?.code).toBe('bad-field');
});

it('rejects an escape that is cut off by a document marker', () => {
	expect(decode(String.raw`{"info":{},"manifest":"a\---\n# Source: b"}`).decodeError?.code).toBe('bad-json');
});

it('gives redaction the new manifest of an edited copy', () => {
	const {release} = decodeFields({manifest: 'a: old\n'});
	expect(listRenderedDocuments({...release!, manifest: 'a: new\n'})).toEqual(['a: new\n']);
});
