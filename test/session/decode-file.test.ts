import {Buffer} from 'node:buffer';
import {gzipSync} from 'node:zlib';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import type {Release} from '../../source/helm/types.ts';
import {createRedactor} from '../../source/redact/redactor.ts';
import {maxInputBytes} from '../../source/release/input/parse-input.ts';
import {decodeRecord} from '../../source/release/record/decode-record.ts';
import {decodeFile, decodeInput, type DecodedInput, type LocalSession} from '../../source/session/decode-file.ts';
import {fail, ok, type Result} from '../../source/shared/result.ts';
import {releaseText} from '../cli/records.ts';
import {encodePayload, limits, releaseJson, secretValue, toBase64} from '../release/record/make.ts';
import {createInputOnlyFiles} from '../support/builders/one-input.ts';
import {drain} from '../support/builders/session.ts';
import {wording} from '../support/wording.ts';

const decode = (input: string | Uint8Array): DecodedInput => decodeInput(Buffer.from(input as string), limits);

const payload = encodePayload(releaseJson);
const secretPayload = toBase64(payload);
const gzipped = Buffer.from(payload, 'base64');
const secret = JSON.stringify(secretValue(payload));
const wrap = (text: string, newline = '\n'): string => text.replaceAll(/.{76}/gv, line => `${line}${newline}`);

describe('a bare payload', () => {
	it.each<[string, string | Uint8Array, string]>([
		['from a Secret', secretPayload, 'outer-base64 base64 gzip json release'],
		['from a ConfigMap', payload, 'base64 gzip json release'],
		['as gzip', gzipped, 'gzip json release'],
		['as JSON', releaseJson, 'json release'],
		['as pretty-printed JSON', JSON.stringify(JSON.parse(releaseJson), null, 2), 'json release'],
		['with a trailing newline', `${secretPayload}\n`, 'outer-base64 base64 gzip json release'],
		['wrapped at 76 columns', wrap(secretPayload), 'outer-base64 base64 gzip json release'],
		['wrapped with CRLF', wrap(payload, '\r\n'), 'base64 gzip json release'],
		['in quotes', `"${secretPayload}"\n`, 'outer-base64 base64 gzip json release'],
		['in single quotes', `'${payload}'`, 'base64 gzip json release'],
		['in quotes with a comma', `  "${secretPayload}",\n`, 'outer-base64 base64 gzip json release'],
		['with its YAML key', `  release: ${secretPayload}\n`, 'outer-base64 base64 gzip json release'],
		['with its JSON key', `"release": "${secretPayload}",`, 'outer-base64 base64 gzip json release'],
		['as kubectl prints .data', `{"release":"${secretPayload}"}`, 'outer-base64 base64 gzip json release'],
		['with a byte order mark', `\u{FEFF}${secretPayload}`, 'outer-base64 base64 gzip json release'],
		['without gzip', toBase64(releaseJson), 'base64 json release'],
		['base64-encoded twice without gzip', toBase64(toBase64(releaseJson)), 'outer-base64 base64 json release'],
		[
			'pretty-printed without gzip',
			toBase64(JSON.stringify(JSON.parse(releaseJson), null, 2)),
			'base64 json release',
		],
	])('decodes a payload %s', (_how, input, layers) => {
		const decoded = decode(input);
		expect(decoded).toMatchObject({
			kind: 'payload',
			others: 0,
			syntaxErrors: [],
			records: [
				{
					object: {kind: null, namespace: null, name: null},
					driver: null,
					ok: true,
					release: {name: 'web', version: 3},
					decodeError: null,
				},
			],
		});
		expect(decoded.records[0]!.layers.map(({layer}) => layer).join(' ')).toBe(layers);
	});

	it('wraps the payload in a synthetic Secret', () => {
		for (const input of [secretPayload, payload, gzipped, releaseJson]) {
			const {stored} = decode(input);
			expect(stored).toHaveLength(1);
			expect(stored[0]!.object).toMatchObject({
				kind: 'Secret',
				namespace: 'shop',
				name: 'sh.helm.release.v1.web.v3',
				labels: {owner: 'helm', name: 'web'},
				hasInferredLabels: true,
			});
			expect(decodeRecord(stored[0]!, limits)).toMatchObject({
				ok: true,
				decodeError: null,
				release: {json: releaseJson},
			});
		}
	});

	it('suggests comparing a damaged payload with the record in the cluster', () => {
		expect(decode(payload.slice(0, 101)).records[0]!.decodeError!.hint).toEqual(wording());
	});

	it('decodes several payloads separated by whitespace', () => {
		expect(decode(`${secretPayload} ${secretPayload}`).records.map(record => record.ok)).toEqual([true, true]);
		expect(decode(`${payload}\n${payload}\n${payload}\n`).records).toHaveLength(3);
	});

	it.each<[string, string | Uint8Array, string]>([
		['truncated outer base64', secretPayload.slice(0, 101), 'truncated-base64 outer-base64'],
		['truncation at a base64 group boundary', secretPayload.slice(0, 136), 'truncated-base64 base64'],
		['truncated gzip inside base64', payload.slice(0, 100), 'truncated-gzip gzip'],
		['truncated raw gzip', gzipped.subarray(0, 50), 'truncated-gzip gzip'],
		['missing base64 padding', `${payload.slice(0, 40)}YQ`, 'truncated-base64 base64'],
		['a space in base64', `${secretPayload.slice(0, 40)} ${secretPayload.slice(40)}`, 'bad-base64 outer-base64'],
		['a tab in base64', `${payload.slice(0, 40)}\t${payload.slice(40)}`, 'bad-base64 base64'],
		['URL-safe base64', `${payload.slice(0, 40)}-_${payload.slice(42)}`, 'bad-base64 base64'],
		['JSON that is not a release', encodePayload('[]'), 'not-a-release release'],
		['content that is not JSON', toBase64(encodePayload('helm-test\n')), 'bad-json json'],
		['truncated JSON', releaseJson.slice(0, -40), 'bad-json json'],
		['truncated base64-encoded JSON', toBase64(releaseJson).slice(0, -42), 'truncated-base64 base64'],
		['zlib compression', toBase64(Buffer.concat([Buffer.of(0x78, 0x9c), Buffer.alloc(40, 7)])), 'bad-json json'],
	])('reports the failing layer for %s', (_how, input, expected) => {
		const {kind, records} = decode(input);
		expect(kind).toBe('payload');
		const [{decodeError} = {decodeError: null}] = records;
		expect(`${decodeError?.code} ${decodeError?.layer}`).toBe(expected);
	});
});

describe('Kubernetes resource dumps', () => {
	const others =
		'kind: Service\napiVersion: v1\nmetadata: {name: a}\n---\nkind: Deployment\napiVersion: apps/v1\nmetadata:\n  name: b\n';

	it('finds release records and counts unrelated resources', () => {
		const decoded = decode(
			`${others}---\n${secret}\n---\n# nothing\n---\nkind: [broken\n---\nkind: ConfigMap\napiVersion: v1\nmetadata: {name: c}\ndata: {release: stable}\n---\n${secret}`,
		);
		expect(decoded).toMatchObject({kind: 'objects', others: 3});
		expect(decoded.records.map(record => record.ok)).toEqual([true, true]);
		expect(decoded.syntaxErrors).toMatchObject([{line: 14, record: null}]);
	});

	it('finds release records in a gzipped dump', () => {
		expect(decode(gzipSync(`---\n${secret}\n---\n${others}`))).toMatchObject({
			kind: 'objects',
			others: 2,
			records: [{ok: true}],
		});
	});

	it('finds release records in UTF-16 output from PowerShell', () => {
		const little = Buffer.from(`\u{FEFF}${secret}`, 'utf16le');
		expect(decode(little)).toMatchObject({kind: 'objects', records: [{ok: true}]});
		expect(decode(Buffer.from(little).swap16())).toMatchObject({records: [{ok: true}]});
		expect(decode(Buffer.from(secret, 'utf16le'))).toMatchObject({records: [{ok: true}]});
	});

	it('reports the name of a record whose document is malformed', () => {
		const decoded = decode(`${others}---\n${secret.slice(0, -20)}`);
		expect(decoded).toMatchObject({
			kind: 'objects',
			others: 2,
			syntaxErrors: [{line: 10, record: 'sh.helm.release.v1.web.v3'}],
		});
		expect(decoded.records).toMatchObject([
			{
				ok: false,
				object: {name: 'sh.helm.release.v1.web.v3'},
				decodeError: {code: 'bad-object', layer: 'object'},
			},
		]);
	});

	it('recognizes a truncated record that has only its data field', () => {
		const cut = `apiVersion: v1\ndata:\n  release: ${secretPayload.slice(0, 200)}`;
		expect(decode(cut).records).toMatchObject([
			{object: {kind: 'Secret', name: null}, ok: false, decodeError: {layer: 'base64', hint: wording()}},
		]);
	});
});

describe('input without release records', () => {
	it.each<[string, string | Uint8Array, DecodedInput['kind'], number]>([
		['an empty file', '', 'empty', 0],
		['blanks', ' \n\t\n', 'empty', 0],
		['plain text', 'Release "web" failed: context deadline exceeded\n', 'text', 0],
		['text that starts with H4sI', 'H4sI is how gzip begins in base64', 'text', 0],
		['a word in base64', 'aGVsbG8=', 'text', 0],
		['a token', 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2lnbmF0dXJl', 'text', 0],
		['a values file', 'replicas: 1\nimage:\n  tag: "1"\n', 'text', 0],
		[
			'helm get all output',
			'NAME: web\nSTATUS: deployed\nUSER-SUPPLIED VALUES:\na: 1\n\nMANIFEST:\n---\n# Source: a\nkind: ConfigMap\napiVersion: v1\nmetadata:\n  name: a\n',
			'objects',
			1,
		],
		[
			'helm list -o json output',
			'[{"name":"web","namespace":"shop","revision":"3","status":"deployed","chart":"web-1.2.3"}]',
			'text',
			0,
		],
		[
			'helm get metadata -o json output',
			'{"name":"web","chart":"web","version":"1.2.3","revision":3,"status":"deployed"}',
			'text',
			0,
		],
		['an OpenAPI document', '{"openapi":"3.0.0","info":{"title":"a","version":"1"},"paths":{}}', 'text', 0],
		['JSON', '{"a":1}', 'text', 0],
		['a number', '42', 'text', 0],
		[
			'a list of other objects',
			'{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Secret","type":"Opaque","metadata":{"name":"a"},"data":{"release":"c3RhYmxl"}}]}',
			'objects',
			1,
		],
		['a binary file', Buffer.from('7f454c4602010100000000000000000003003e00', 'hex'), 'binary', 0],
		['zeros', Buffer.alloc(1000), 'binary', 0],
		[
			'a compressed archive',
			gzipSync(
				Buffer.concat([
					Buffer.from('web/Chart.yaml'),
					Buffer.alloc(243),
					Buffer.from('ustar\0'),
					Buffer.alloc(1000),
				]),
			),
			'binary',
			0,
		],
		['invalid UTF-8', Buffer.from([0xc3, 0x28, 0x02, 0xff]), 'binary', 0],
	])('finds no records in %s', (_what, input, kind, count) => {
		expect(decode(input)).toMatchObject({kind, records: [], stored: [], others: count});
	});

	it.each<[string, () => Uint8Array]>([
		[
			'random bytes',
			() => {
				let state = 1;
				return Uint8Array.from({length: 10_000_000}, () => {
					state = (Math.imul(state, 1_103_515_245) + 12_345) % 2_147_483_648;
					return Math.abs(state) / 65_536;
				});
			},
		],
		['one repeated letter', () => Buffer.alloc(10_000_000, 'A')],
		['brackets', () => Buffer.alloc(10_000_000, '{')],
		['brackets in YAML', () => Buffer.concat([Buffer.from('kind: '), Buffer.alloc(2_000_000, '[')])],
		['spaces in a key', () => Buffer.concat([Buffer.from('kind'), Buffer.alloc(2_000_000, ' '), Buffer.from(':')])],
		[
			'nested YAML aliases',
			() =>
				Buffer.from(
					`kind: a\na: &a [1,2,3,4,5,6,7,8,9]\n${Array.from({length: 9}, (_, index) => `${'bcdefghij'[index]!}: &${'bcdefghij'[index]!} [${Array.from({length: 9}, () => `*${'abcdefghi'[index]!}`).join(',')}]`).join('\n')}`,
				),
		],
		[
			'deeply nested YAML',
			() =>
				Buffer.from(
					`kind:\n${Array.from({length: 2000}, (_, index) => `${' '.repeat(index + 1)}a:`).join('\n')}`,
				),
		],
	])('handles pathological input: %s', (_what, make) => {
		expect(decode(make()).records).toEqual([]);
	});
});

it('never throws on arbitrary input', () => {
	const start = fc.constantFrom(
		'',
		secretPayload,
		payload,
		secret,
		'kind: Secret\n',
		'{"items":[',
		'H4sI',
		'\u{1F}\u{8B}\b',
		'---\n',
	);
	const tail = fc.oneof(
		fc.string({unit: 'binary'}),
		fc.uint8Array().map(bytes => Buffer.from(bytes).toString('latin1')),
		fc.json(),
	);
	fc.assert(
		fc.property(start, fc.nat(2000), tail, (head, cut, rest) => {
			for (const encoding of ['utf8', 'latin1'] as const) {
				for (const record of decode(Buffer.from(head.slice(0, cut) + rest, encoding)).records) {
					expect(record.ok || record.decodeError !== null || record.helm2 !== null).toBe(true);
				}
			}
		}),
		{numRuns: 500},
	);
});

const {signal} = new AbortController();
/** Creates a session with one input file and records the releases passed to its redactor. */
const createInputSession = (input: Result<Uint8Array>) => {
	const learned: Release[] = [];
	const {files, asked} = createInputOnlyFiles(input);
	const session: LocalSession = {
		files,
		maxDecodedBytes: 1_000_000,
		redactor: {
			...createRedactor(new Uint8Array(32)),
			learnRelease(release) {
				learned.push(release);
			},
		},
	};
	return {session, learned, asked};
};

const releaseWithDescription = (description: string): Uint8Array =>
	Buffer.from(releaseText({info: {status: 'failed', description}}));

describe('decodeFile', () => {
	it('reads the file with a size limit and reports progress', async () => {
		const {session, asked} = createInputSession(ok(releaseWithDescription('Upgrade complete')));
		const {steps, result} = await drain(decodeFile(session, {path: 'api.yaml'}, signal));
		expect(asked).toEqual([{path: 'api.yaml', limit: maxInputBytes}]);
		expect(steps.map(step => step.kind === 'progress' && step.what)).toEqual([
			'reading api.yaml',
			'decoding api.yaml',
		]);
		expect(result).toMatchObject({ok: true, value: {kind: 'payload', others: 0, records: [{ok: true}]}});
	});

	it('returns the error when the file cannot be read', async () => {
		const problem = fail('not-found', 'There is no file.');
		const {result} = await drain(decodeFile(createInputSession(problem).session, {path: '-'}, signal));
		expect(result).toEqual(problem);
	});

	it.each([
		['Upgrade complete', 0],
		['Rollback to 3', 0],
		['', 0],
		['Upgrade "api" failed: cannot patch "api" with kind Secret', 1],
		['done by ada', 1],
	])('registers secrets for redaction only if description %j may contain them (%d)', async (description, count) => {
		const {session, learned} = createInputSession(
			ok(
				Buffer.concat([
					releaseWithDescription(description),
					Buffer.from('\n'),
					releaseWithDescription('Install complete'),
				]),
			),
		);
		await drain(decodeFile(session, {path: '-'}, signal));
		expect(learned).toHaveLength(count);
	});
});
