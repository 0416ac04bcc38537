import {Buffer} from 'node:buffer';
import {deflateSync, gzipSync} from 'node:zlib';
import {describe, expect, it} from 'vitest';
import type {StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import type {DecodedRecord, DecodeErrorCode, EncodingLayer} from '../../../source/release/record/types.ts';
import {wording} from '../../support/wording.ts';
import {encodePayload, limits, releaseJson, releaseWith, storedObject, storedSecret, toBase64} from './make.ts';

const decode = (record: StoredRecord, maxBytes = limits.maxBytes): DecodedRecord => decodeRecord(record, {maxBytes});

const decodePayload = (payload: string): DecodedRecord => decode(storedSecret(payload));

const payload = encodePayload(releaseJson);

describe('valid records', () => {
	it('decodes from a Secret', () => {
		const decoded = decodePayload(payload);
		expect(decoded).toMatchObject({
			object: {kind: 'Secret', namespace: 'shop', name: 'sh.helm.release.v1.web.v3'},
			driver: 'secret',
			ok: true,
			release: {name: 'web', json: releaseJson},
			mismatches: [],
			decodeError: null,
			helm2: null,
		});
		expect(decoded.layers).toEqual([
			{layer: 'object', ok: true, bytes: toBase64(payload).length},
			{layer: 'outer-base64', ok: true, bytes: payload.length},
			{layer: 'base64', ok: true, bytes: gzipSync(releaseJson, {level: 9}).length},
			{layer: 'gzip', ok: true, bytes: releaseJson.length},
			{layer: 'json', ok: true, bytes: releaseJson.length},
			{layer: 'release', ok: true, bytes: releaseJson.length},
		]);
	});

	it('decodes a ConfigMap, which has no outer base64 layer', () => {
		const decoded = decode({
			object: storedObject({kind: 'ConfigMap', driver: 'configmap', type: null}),
			payload,
			raw: '',
		});
		expect(decoded).toMatchObject({driver: 'configmap', ok: true, decodeError: null});
		expect(decoded.layers.map(({layer}) => layer)).toEqual(['object', 'base64', 'gzip', 'json', 'release']);
	});

	it('decodes uncompressed records from early Helm 3', () => {
		const decoded = decodePayload(toBase64(releaseJson));
		expect(decoded).toMatchObject({ok: true, decodeError: null});
		expect(decoded.layers.map(({layer}) => layer)).toEqual(['object', 'outer-base64', 'base64', 'json', 'release']);
	});

	it('decodes from base64 that is broken into lines', () => {
		const wrapped = payload.replaceAll(/.{76}/gv, '$&\r\n');
		expect(decode({...storedSecret(''), payload: toBase64(wrapped).replaceAll(/.{64}/gv, '$&\n')})).toMatchObject({
			ok: true,
			decodeError: null,
		});
	});

	it('decodes from several gzip members', () => {
		const members = Buffer.concat([gzipSync(releaseJson.slice(0, 40)), gzipSync(releaseJson.slice(40))]);
		expect(decodePayload(members.toString('base64'))).toMatchObject({ok: true, release: {json: releaseJson}});
	});

	it('reports the size of each part', () => {
		const {sizes} = decodePayload(payload);
		expect(sizes.payload).toBe(payload.length);
		expect(sizes.json).toBe(releaseJson.length);
		expect(sizes.parts).toMatchObject({
			manifest: JSON.stringify(decodePayload(payload).release!.manifest).length,
			values: '{"replicas":2}'.length,
			'chart values': '{"replicas":1}'.length,
			notes: '"Enjoy."'.length,
			schema: 4,
			'chart files': 4,
		});
		expect(sizes.parts['hooks']).toBeGreaterThan(100);
		expect(sizes.parts['chart templates']).toBeGreaterThan(40);
	});
});

const gzipped = Buffer.from(payload, 'base64');
const withByte = (offset: number, change: number): string => {
	const copy = Buffer.from(gzipped);
	const index = offset < 0 ? copy.length + offset : offset;
	copy[index] = (copy[index]! + change) % 256;
	return copy.toString('base64');
};

type CorruptCase = readonly [
	what: string,
	record: StoredRecord,
	code: DecodeErrorCode,
	layer: EncodingLayer,
	offset: number | null,
];

const withRawPayload = (outer: string): StoredRecord => ({...storedSecret(''), payload: outer});

const corruptCases: readonly CorruptCase[] = [
	['no payload', {...storedSecret(''), payload: null}, 'no-payload', 'object', null],
	['an empty payload', withRawPayload(''), 'empty-payload', 'object', null],
	[
		'URL-safe outer base64',
		withRawPayload(toBase64(payload).replace('U', '-')),
		'bad-base64',
		'outer-base64',
		toBase64(payload).indexOf('U'),
	],
	[
		'truncated outer base64',
		withRawPayload(toBase64(payload).slice(0, -1)),
		'truncated-base64',
		'outer-base64',
		toBase64(payload).length - 4,
	],
	['a payload that was encoded once, not twice', withRawPayload(payload), 'bad-base64', 'base64', 0],
	['plain gzip', withRawPayload(toBase64(gzipped)), 'bad-base64', 'base64', 0],
	['spaces in the payload', storedSecret(`${payload.slice(0, 8)} ${payload.slice(8)}`), 'bad-base64', 'base64', 8],
	['base64 without its padding', storedSecret(`${'A'.repeat(4)}YQ`), 'truncated-base64', 'base64', 4],
	[
		'a payload truncated within a base64 group',
		storedSecret(payload.slice(0, 101)),
		'truncated-base64',
		'base64',
		100,
	],
	['a payload truncated between base64 groups', storedSecret(payload.slice(0, 100)), 'truncated-gzip', 'gzip', 75],
	['a truncated gzip header', storedSecret(toBase64(gzipped.subarray(0, 6))), 'truncated-gzip', 'gzip', 6],
	[
		'an unterminated file name in the gzip header',
		storedSecret(toBase64(Buffer.concat([Buffer.of(0x1f, 0x8b, 8, 8, 0, 0, 0, 0, 0, 0), Buffer.alloc(600, 'n')]))),
		'bad-gzip-header',
		'gzip',
		10,
	],
	['a damaged block', storedSecret(withByte(10, 6)), 'bad-deflate', 'gzip', null],
	['a wrong checksum', storedSecret(withByte(-8, 1)), 'bad-checksum', 'gzip', gzipped.length - 8],
	['a wrong length', storedSecret(withByte(-4, 1)), 'bad-length', 'gzip', gzipped.length - 4],
	[
		'trailing bytes after gzip',
		storedSecret(toBase64(Buffer.concat([gzipped, Buffer.alloc(12)]))),
		'trailing-bytes',
		'gzip',
		gzipped.length,
	],
	['zlib instead of gzip', storedSecret(toBase64(deflateSync(releaseJson))), 'bad-json', 'json', 0],
	['Zstandard instead of gzip', storedSecret(toBase64(Buffer.from('28b52ffd0400', 'hex'))), 'bad-json', 'json', 0],
	['gzip in gzip', storedSecret(toBase64(gzipSync(gzipped))), 'bad-json', 'json', 0],
	['an unknown gzip compression method', storedSecret(withByte(2, 7)), 'bad-json', 'json', 0],
	['only the gzip magic bytes', storedSecret(toBase64(gzipped.subarray(0, 3))), 'bad-json', 'json', 0],
	['base64 in gzip', storedSecret(encodePayload(payload)), 'bad-json', 'json', 0],
	['a byte order mark', storedSecret(encodePayload(`\u{FEFF}${releaseJson}`)), 'bad-json', 'json', 0],
	['plain text', storedSecret(encodePayload('helm-test\n')), 'bad-json', 'json', 0],
	['an empty gzip stream', storedSecret(encodePayload('')), 'bad-json', 'json', 0],
	['truncated JSON', storedSecret(encodePayload(releaseJson.slice(0, 60))), 'bad-json', 'json', 60],
	['JSON nested too deeply', storedSecret(encodePayload('['.repeat(20_000))), 'bad-json', 'json', 10_000],
	['an array', storedSecret(encodePayload('[1]')), 'not-a-release', 'release', null],
	['a string', storedSecret(encodePayload('"release"')), 'not-a-release', 'release', null],
	['a number', storedSecret(toBase64('42')), 'not-a-release', 'release', null],
	[
		'a version that is a string',
		storedSecret(encodePayload(releaseWith({version: '3'}))),
		'bad-field',
		'release',
		releaseWith({version: '3'}).indexOf('"3"'),
	],
];

describe('corrupt records', () => {
	it.each(corruptCases)('reports the failing layer for %s', (...[, record, code, layer, offset]) => {
		const decoded = decode(record);
		expect(decoded).toMatchObject({ok: false, decodeError: {code, layer}});
		if (offset !== null) {
			expect(decoded.decodeError!.offset).toBe(offset);
		}

		expect(decoded.layers.find(({ok}) => !ok)).toMatchObject({layer});
		expect(decoded.decodeError!.message).toMatch(/^[A-Z].*\.$/v);
		expect(decoded.decodeError!.hint.length).toBeGreaterThan(40);
	});

	it('suggests the likely cause', () => {
		const getHint = (caseName: string): string =>
			decode(corruptCases.find(([name]) => name === caseName)![1]).decodeError!.hint;
		expect(getHint('zlib instead of gzip')).toEqual(wording());
		expect(getHint('Zstandard instead of gzip')).toContain('Zstandard');
		expect(getHint('gzip in gzip')).toContain('compressed twice');
		expect(getHint('an unknown gzip compression method')).toEqual(wording());
		expect(getHint('only the gzip magic bytes')).toEqual(wording());
		expect(getHint('base64 in gzip')).toEqual(wording('base64'));
		expect(getHint('a byte order mark')).toContain('byte order mark');
		expect(getHint('plain gzip')).toEqual(wording('base64'));
		expect(getHint('spaces in the payload')).toEqual(wording());
		expect(getHint('URL-safe outer base64')).toContain('URL-safe alphabet');
		expect(decodePayload(encodePayload('\n\u{3}web\u{12}')).decodeError!.hint).toContain('Helm 2');
	});

	it('enforces the decompressed size limit', () => {
		const bomb = storedSecret(gzipSync(Buffer.alloc(3_000_000)).toString('base64'));
		expect(decode(bomb, 1_000_000)).toMatchObject({
			ok: false,
			decodeError: {code: 'too-big', layer: 'gzip', helm: 'reads'},
		});
		expect(decode(storedSecret(payload), releaseJson.length)).toMatchObject({ok: true});
		expect(decode(storedSecret(payload), releaseJson.length - 1)).toMatchObject({decodeError: {code: 'too-big'}});
	});

	it('keeps readable fields when one has the wrong type', () => {
		expect(decodePayload(encodePayload(releaseWith({version: '3'})))).toMatchObject({
			ok: false,
			release: {name: 'web', status: 'deployed', version: null},
		});
	});

	it('reports fields that only Helm 4 rejects', () => {
		const {decodeError} = decodePayload(encodePayload(releaseWith({apply_method: 1})));
		expect(decodeError!.message).toEqual(wording());
	});
});

describe('records that decode with a warning', () => {
	it('warns that a missing info field crashes helm list', () => {
		expect(decodePayload(encodePayload('{"manifest":"a: 1"}'))).toMatchObject({
			ok: true,
			release: {manifest: 'a: 1', hasInfo: false},
			decodeError: {code: 'no-info', layer: 'release', helm: 'panics'},
		});
		expect(decodePayload(encodePayload('{"hello":"world"}'))).toMatchObject({
			ok: true,
			decodeError: {code: 'no-info', message: wording()},
		});
		expect(decodePayload(encodePayload('null'))).toMatchObject({ok: true, decodeError: {code: 'no-info'}});
		expect(decodePayload(encodePayload(releaseWith({info: null})))).toMatchObject({
			ok: true,
			decodeError: {code: 'no-info'},
		});
		expect(decodePayload(encodePayload(releaseWith({info: {}})))).toMatchObject({ok: true, decodeError: null});
	});

	it('warns about excessive nesting', () => {
		const deep = `${'['.repeat(900)}${']'.repeat(900)}`;
		expect(
			decodePayload(
				encodePayload(releaseJson.replace('"config":{"replicas":2}', () => `"config":{"a":${deep}}`)),
			),
		).toMatchObject({ok: true, decodeError: {code: 'too-deep', layer: 'json', helm: 'reads'}});
	});
});

describe('Secrets that Helm did not create', () => {
	it('reports that Helm reads a labeled Secret of another type', () => {
		const decoded = decode(storedSecret(payload, {type: 'helm.sh/release.v2'}));
		expect(decoded).toMatchObject({
			ok: true,
			release: {name: 'web'},
			decodeError: {code: 'foreign-type', layer: 'object', helm: 'reads'},
		});
		expect(decoded.decodeError!.message).toContain('helm.sh/release.v2');
		expect(decoded.layers[0]).toMatchObject({layer: 'object', ok: false});
	});

	it('reports that Helm skips an unlabeled Secret of another type', () => {
		expect(decode(storedSecret(payload, {type: 'Opaque', labels: {}}))).toMatchObject({
			ok: true,
			decodeError: {code: 'foreign-type', helm: 'skips'},
		});
	});

	it('reports both the unexpected type and the undecodable body', () => {
		const {ok, decodeError} = decode(storedSecret('c29tZXRoaW5n', {type: 'helm.sh/release.v2'}));
		expect(ok).toBe(false);
		expect(decodeError).toMatchObject({code: 'foreign-type', helm: 'skips'});
		expect(decodeError!.message).toContain('bad-json');
	});

	it.each([
		'sh.helm.release.v2.web.v3',
		'sh.helm.partial.v1.web.v3',
		'web-backup',
		'sh.helm.release.v1.web',
		'sh.helm.release.v1.web.v03',
	])('flags the unexpected name %s', name => {
		expect(decode(storedSecret(payload, {name}))).toMatchObject({
			ok: true,
			decodeError: {code: 'foreign-name', layer: 'object', helm: 'reads'},
		});
	});
});

describe('Helm 2 records', () => {
	const labels = {NAME: 'zebu', OWNER: 'TILLER', STATUS: 'DEPLOYED', VERSION: '7'};

	it.each(['ConfigMap', 'Secret'] as const)('identifies a %s by its labels without decoding the body', kind => {
		expect(
			decode({
				object: storedObject({kind, name: 'zebu.v7', labels, type: 'Opaque'}),
				payload: 'H4sIAAAA',
				raw: '',
			}),
		).toMatchObject({
			ok: false,
			release: null,
			decodeError: null,
			mismatches: [],
			helm2: {name: 'zebu', version: 7, status: 'DEPLOYED'},
		});
	});

	it('falls back to the record name when labels are missing', () => {
		const {OWNER, STATUS} = labels;
		expect(
			decode({object: storedObject({name: 'zebu.v7', labels: {OWNER}}), payload: null, raw: ''}).helm2,
		).toEqual({name: 'zebu', version: 7, status: null});
		expect(
			decode({object: storedObject({name: 'zebu.v7', labels: {STATUS, NAME: 'zebu'}}), payload: null, raw: ''})
				.helm2,
		).toEqual({name: 'zebu', version: 7, status: 'DEPLOYED'});
	});

	it('reports a version label that contradicts the name', () => {
		expect(decode({object: storedObject({name: 'zebu.v8', labels}), payload: null, raw: ''}).mismatches).toEqual([
			{field: 'version', body: null, label: '7', object: '8'},
		]);
	});
});

describe('mismatches', () => {
	const findMismatches = (
		changes: Parameters<typeof storedObject>[0],
		json = releaseJson,
	): DecodedRecord['mismatches'] => decode(storedSecret(encodePayload(json), changes)).mismatches;

	it('compares the body, labels and metadata', () => {
		expect(findMismatches({namespace: 'other'})).toEqual([
			{field: 'namespace', body: 'shop', label: null, object: 'other'},
		]);
		expect(findMismatches({name: 'sh.helm.release.v1.web.v4'})).toEqual([
			{field: 'version', body: '3', label: '3', object: '4'},
		]);
		expect(findMismatches({name: 'sh.helm.release.v1.other.v3'})).toEqual([
			{field: 'name', body: 'web', label: 'web', object: 'other'},
		]);
		expect(findMismatches({labels: {name: 'web', owner: 'helm', status: 'failed', version: '007'}})).toEqual([
			{field: 'status', body: 'deployed', label: 'failed', object: null},
			{field: 'version', body: '3', label: '007', object: '3'},
		]);
	});

	it('ignores missing fields', () => {
		expect(findMismatches({labels: {}, namespace: null})).toEqual([]);
		expect(findMismatches({}, '{"info":{}}')).toEqual([]);
	});

	it('compares the labels and name of an undecodable record', () => {
		expect(
			decode({object: storedObject({name: 'sh.helm.release.v1.web.v4'}), payload: 'x', raw: ''}).mismatches,
		).toEqual([{field: 'version', body: null, label: '3', object: '4'}]);
	});
});
