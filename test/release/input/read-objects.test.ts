import {Buffer} from 'node:buffer';
import {describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {parseObjectDump, type ParsedObjectDump} from '../../../source/release/input/read-objects.ts';
import {encodePayload, releaseJson, secretValue, toBase64} from '../record/make.ts';
import {wording} from '../../support/wording.ts';

const payload = encodePayload(releaseJson);
const secret = secretValue(payload);
const read = (text: string): ParsedObjectDump => parseObjectDump(text, 'dump.yaml');
const origins = (text: string): ReadonlyArray<string | null> => read(text).records.map(({object}) => object.origin);
const service = {apiVersion: 'v1', kind: 'Service', metadata: {name: 'web', namespace: 'shop'}};

describe('finding release records', () => {
	it.each<[string, string]>([
		['YAML', stringify(secret)],
		['YAML without line folding', stringify(secret, {lineWidth: 0})],
		[
			'YAML with the payload in a block',
			stringify(secret, {blockQuote: 'literal', defaultStringType: 'BLOCK_LITERAL'}),
		],
		['YAML in flow style', stringify(secret, {collectionStyle: 'flow'})],
		['YAML with CRLF line endings', stringify(secret).replaceAll('\n', '\r\n')],
		['YAML with a directive', `%YAML 1.2\n---\n${stringify(secret)}...\n`],
		['YAML with comments', `# a dump\n\n---\n# of a Secret\n${stringify(secret)}`],
		['JSON', JSON.stringify(secret)],
		['indented JSON', JSON.stringify(secret, null, '\t')],
		['JSON with a byte order mark', `\u{FEFF}${JSON.stringify(secret)}`],
		['a watch event', JSON.stringify({type: 'MODIFIED', object: secret})],
	])('reads %s', (_form, text) => {
		const {records, others, syntaxErrors} = read(text);
		expect({others, syntaxErrors}).toEqual({others: [], syntaxErrors: []});
		expect(records).toHaveLength(1);
		expect(records[0]!.object).toMatchObject({
			kind: 'Secret',
			name: 'sh.helm.release.v1.web.v3',
			namespace: 'shop',
			type: 'helm.sh/release.v1',
			labels: {version: '3'},
		});
		expect(records[0]!.payload!.replaceAll(/\s/gv, '')).toBe(toBase64(payload));
	});

	it('reads typed, untyped and nested lists', () => {
		for (const list of [
			{apiVersion: 'v1', kind: 'List', items: [service, secret]},
			{apiVersion: 'v1', kind: 'SecretList', items: [{...secret, kind: undefined}]},
			{items: [service, {...secret, kind: undefined, apiVersion: undefined, type: undefined}]},
			[service, secret],
			{kind: 'List', items: [{kind: 'List', items: [secret]}]},
		]) {
			for (const text of [stringify(list), JSON.stringify(list)]) {
				expect(read(text).records).toMatchObject([
					{object: {kind: 'Secret', name: 'sh.helm.release.v1.web.v3'}, payload: toBase64(payload)},
				]);
			}
		}
	});

	it('recognizes ConfigMaps by kind, list kind or payload', () => {
		const map = {metadata: {name: 'sh.helm.release.v1.web.v3'}, data: {release: payload}};
		for (const value of [{...map, kind: 'ConfigMap'}, {kind: 'ConfigMapList', items: [map]}, {items: [map]}]) {
			expect(read(JSON.stringify(value)).records).toMatchObject([
				{object: {kind: 'ConfigMap', driver: 'configmap', type: null}, payload},
			]);
		}
	});

	it('prefers stringData to data', () => {
		expect(
			read(JSON.stringify({...secret, data: {release: 'old'}, stringData: {release: payload}})).records,
		).toMatchObject([{payload: toBase64(payload)}]);
	});

	it('recognizes records with changed or missing metadata', () => {
		const bare = {apiVersion: 'v1', kind: 'Secret'};
		const isRecord = (value: unknown): boolean => read(JSON.stringify(value)).records.length === 1;
		expect(isRecord({...bare, metadata: {name: 'copy', labels: {owner: 'helm'}}})).toBe(true);
		expect(isRecord({...bare, metadata: {name: 'sh.helm.release.v1.web.v3'}})).toBe(true);
		expect(isRecord({...bare, metadata: {name: 'sh.helm.release.v2.web.v3'}})).toBe(true);
		expect(isRecord({...bare, metadata: {name: 'copy'}, type: 'helm.sh/release.v2'})).toBe(true);
		expect(
			isRecord({...bare, metadata: {name: 'copy', labels: {Owner: 'Helm'}}, data: {release: toBase64(payload)}}),
		).toBe(true);
		expect(isRecord({data: {release: toBase64(payload)}})).toBe(true);
		expect(isRecord({kind: 'PartialObjectMetadata', metadata: {name: 'sh.helm.release.v1.web.v3'}})).toBe(true);
		expect(isRecord({...bare, metadata: {name: 'zebu.v1', labels: {OWNER: 'TILLER'}}})).toBe(true);
		expect(isRecord({...bare, metadata: {name: 'copy'}, data: {release: 'c3RhYmxl'}})).toBe(false);
		expect(isRecord({...bare, metadata: {name: 'copy', labels: {owner: 'someone'}}})).toBe(false);
		expect(isRecord({kind: 'SealedSecret', metadata: {name: 'sh.helm.release.v1.web.v3'}})).toBe(false);
	});

	it('converts numeric and boolean labels to strings', () => {
		const text =
			'apiVersion: v1\nkind: Secret\nmetadata:\n  name: sh.helm.release.v1.web.v3\n  labels: {owner: helm, version: 3, a: true, b: null}\n';
		expect(read(text).records).toMatchObject([
			{object: {labels: {owner: 'helm', version: '3', a: 'true'}}, payload: null},
		]);
	});
});

describe('record origins', () => {
	it('reports the document and list index', () => {
		expect(origins(`${stringify(service)}---\n${stringify(secret)}`)).toEqual(['dump.yaml#2']);
		expect(origins(JSON.stringify({items: [service, secret, secret]}))).toEqual([
			'dump.yaml#1/items[1]',
			'dump.yaml#1/items[2]',
		]);
		expect(origins(`${JSON.stringify(service)}\n${JSON.stringify(secret)}\n`)).toEqual(['dump.yaml#2']);
		expect(origins(`kind: [\n---\n${stringify(secret)}`)).toEqual(['dump.yaml#2']);
		expect(origins(JSON.stringify([secret]))).toEqual(['dump.yaml#1[0]']);
	});

	it('keeps the original text', () => {
		const document = `\n${stringify(secret)}`;
		expect(read(`${stringify(service)}---${document}`).records[0]!.raw).toBe(document);
		expect(read(JSON.stringify({kind: 'List', items: [secret]})).records[0]!.raw).toBe(JSON.stringify(secret));
	});
});

describe('other resources', () => {
	it('returns their API version, kind, namespace and name', () => {
		expect(read(`${stringify(service)}---\nkind: Deployment\n`).others).toEqual([
			{apiVersion: 'v1', kind: 'Service', namespace: 'shop', name: 'web', value: service},
			{apiVersion: null, kind: 'Deployment', namespace: null, name: null, value: {kind: 'Deployment'}},
		]);
		expect(read(JSON.stringify({kind: 'DeploymentList', items: [{metadata: {name: 'a'}}]})).others).toMatchObject([
			{kind: 'Deployment', name: 'a'},
		]);
	});

	it('ignores documents that are not resources', () => {
		for (const text of [
			'',
			'---\n---\n',
			'# a comment',
			'a: 1',
			'[1, null, "a"]',
			'42',
			'null',
			'{"a":{"kind":"b"}}',
			'just words',
			'data: 1',
		]) {
			expect(read(text)).toEqual({records: [], others: [], syntaxErrors: []});
		}
	});
});

describe('invalid documents', () => {
	it('reports the line of invalid YAML and continues', () => {
		const {records, others, syntaxErrors} = read(
			`${stringify(service)}---\nkind: a\n  b: c\n---\n${stringify(secret)}---\nkind:\n\tmetadata: x\n`,
		);
		expect({records: records.length, others: others.length}).toEqual({records: 1, others: 1});
		expect(syntaxErrors.map(({line}) => line)).toEqual([8, 7 + stringify(secret).split('\n').length + 4]);
		expect(syntaxErrors[0]!.message).toMatch(/^invalid YAML: /v);
	});

	it('continues after invalid JSON in a stream', () => {
		const {records, syntaxErrors} = read(
			`${JSON.stringify(secret)}\n{"kind": oops}\n${JSON.stringify(secret, null, 2)}\n{"kind":"a"`,
		);
		expect(records).toHaveLength(2);
		expect(syntaxErrors.map(({line}) => line)).toEqual([2, 3 + JSON.stringify(secret, null, 2).split('\n').length]);
	});

	it('names the affected release record', () => {
		expect(read(JSON.stringify(secret).slice(0, 200)).syntaxErrors).toMatchObject([
			{line: 1, record: 'sh.helm.release.v1.web.v3', message: wording()},
		]);
		expect(read(`${stringify(secret)}\tx: y`).syntaxErrors).toMatchObject([{record: 'sh.helm.release.v1.web.v3'}]);
	});

	it('uses the last value of a duplicate key', () => {
		expect(read('kind: Secret\nkind: Service\nmetadata: {name: a}\n').others).toMatchObject([{kind: 'Service'}]);
	});
});

describe('extreme input', () => {
	it('handles very deep nesting', () => {
		const nested = `${'['.repeat(200_000)}${']'.repeat(200_000)}`;
		const list = `{"items":[{"kind":"Secret","metadata":{"name":"sh.helm.release.v1.web.v3"},"x":${nested}}]}`;
		expect(read(list).records).toMatchObject([{object: {name: 'sh.helm.release.v1.web.v3'}, raw: list}]);
		expect(read(`kind: ${nested}`).syntaxErrors).toMatchObject([{message: wording(), line: 1}]);
	});

	it('prevents prototype pollution', () => {
		const {others} = read('kind: A\nmetadata: {name: a}\n__proto__: {polluted: true}\n');
		expect(others).toHaveLength(1);
		expect('polluted' in {}).toBe(false);
	});

	it('reads a thousand records', () => {
		const items = Array.from({length: 1000}, (_, index) => ({
			...secret,
			metadata: {name: `sh.helm.release.v1.web.v${index + 1}`},
		}));
		expect(
			read(stringify({kind: 'List', items}, {lineWidth: 0, aliasDuplicateObjects: false})).records,
		).toHaveLength(1000);
		expect(Buffer.byteLength(read(JSON.stringify({kind: 'List', items})).records[999]!.raw)).toBeGreaterThan(500);
	});
});
