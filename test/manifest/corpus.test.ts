/** Checks the manifests in `fixtures/manifests` against the document counts in SOURCES.md. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {splitManifest} from '../../source/manifest/split.ts';
import type {ManifestDocument} from '../../source/manifest/types.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/manifests');
const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');
const table = read('SOURCES.md')
	.matchAll(/^\| `(?<file>[^`]+)` \| (?<count>\d+) \|/gmv)
	.map(({groups}) => [groups!['file']!, Number(groups!['count'])] as const)
	.toArray();

/** Counts non-empty documents. A List counts as one. */
const countDocuments = (documents: readonly ManifestDocument[]): number =>
	documents.filter(({content, listed}) => content !== 'empty' && (listed === null || listed.index === 0)).length;

describe('public manifests', () => {
	it('lists every fixture in SOURCES.md', () => {
		const files = readdirSync(folder).filter(file => file.endsWith('.yaml'));
		expect(new Set(table.map(([file]) => file))).toEqual(new Set(files));
	});

	it.each(table)('splits %s into %i documents', (file, count) => {
		const documents = splitManifest(read(file));
		expect(countDocuments(documents)).toBe(count);
	});

	it.each(table)('reports the starting line of each resource in %s', file => {
		const lines = read(file).split('\n');
		const documents = splitManifest(read(file)).filter(({content}) => content === 'object');
		for (const {text, line, listed} of documents) {
			const first = text
				.split('\n')
				.find(candidate => !/^\s*(?:#.*(?:[\n\r\u{2028}\u{2029}]\s*)?)?$/v.test(candidate))!;
			expect(lines[line - 1]!.slice(listed === null ? undefined : 4)).toContain(first.trim());
		}
	});

	it('treats progress output before the first separator as an invalid document', () => {
		const [first] = splitManifest(read('helmfile-chart_need-output-helm4.yaml'));
		expect(first).toMatchObject({content: 'invalid', line: 1});
	});

	it('strips carriage returns from names', () => {
		const documents = splitManifest(read('kots-nginx-crlf.yaml'));
		expect(
			documents.map(({apiVersion, kind, name}) => [apiVersion, kind, name].join(' ')).join('\n'),
		).not.toContain('\r');
		expect(documents.every(({content}) => content === 'object')).toBe(true);
	});

	it('keeps comment-only documents', () => {
		expect(splitManifest(read('helm-diff-empty.yaml')).map(({content}) => content)).toEqual(['empty', 'empty']);
	});

	it('returns List items as separate resources', () => {
		const [one, two] = splitManifest(read('helm-diff-list.yaml'));
		expect(one).toMatchObject({
			kind: 'PrometheusRule',
			name: 'prometheus-operator-example',
			namespace: 'default',
			listed: {kind: 'List', index: 0},
			line: 7,
		});
		expect(two).toMatchObject({kind: 'PrometheusRule', listed: {kind: 'List', index: 1}});
		expect(
			one!.text.startsWith(
				'apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata:\n  name: prometheus-operator-example\n',
			),
		).toBe(true);
		expect(one!.text).not.toContain(two!.text.trim());
	});
});
