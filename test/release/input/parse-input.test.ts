/* eslint-disable unicorn/no-array-reduce -- the property test composes randomly chosen transformations */
import {Buffer} from 'node:buffer';
import {gzipSync} from 'node:zlib';
import fc from 'fast-check';
import {zipSync} from 'fflate';
import {describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {decodeInput, type DecodedInput} from '../../../source/session/decode-file.ts';
import {encodePayload, limits, releaseJson, releaseWith, secretValue, toBase64} from '../record/make.ts';
import {wording} from '../../support/wording.ts';

const decode = (input: string | Uint8Array, name = 'input'): DecodedInput =>
	decodeInput(Buffer.from(input), {...limits, maxInputBytes: 1_000_000}, name);
const getBodies = ({records}: DecodedInput): unknown[] =>
	records.map(({release, decodeError}) => decodeError?.code ?? release?.json);

const tar = (files: Readonly<Record<string, string | Uint8Array>>): Buffer =>
	Buffer.concat([
		...Object.entries(files).flatMap(([name, content]) => {
			const bytes = Buffer.from(content);
			const header = Buffer.alloc(512);
			header.write(name);
			header.write(bytes.length.toString(8), 124);
			header.write('ustar', 257);
			return [header, bytes, Buffer.alloc((512 - (bytes.length % 512)) % 512)];
		}),
		Buffer.alloc(1024),
	]);

const formats = {
	yaml: (payload: string) => stringify(secretValue(payload)).trimEnd(),
	list: (payload: string) =>
		stringify({apiVersion: 'v1', items: [secretValue(payload)], kind: 'List'}, {indentSeq: false}).trimEnd(),
	json: (payload: string) => JSON.stringify(secretValue(payload), null, 4),
	compact: (payload: string) => JSON.stringify(secretValue(payload)),
	inner: (payload: string) => payload,
	outer: (payload: string) => toBase64(payload),
	zsh: (payload: string) => `${toBase64(payload)}%`,
};

const wrappings: ReadonlyArray<[note: string, wrap: (text: string, width: number) => string]> = [
	[
		'line wrapping',
		(text, width) =>
			text.replace(/(?:H4sI|SDRzS)[\w+\/=]+/v, payload =>
				payload.match(new RegExp(`.{1,${width}}`, 'gv'))!.join('\n'),
			),
	],
	['warning or error lines', text => `Warning: use tokens\nW1102 08:00:00.1 1 gcp.go:1] deprecated: yes\n${text}`],
	['shell prompts', text => `[ada@host ~]$ kubectl get secret -o yaml\n${text}\n$ `],
	['indentation', text => text.replaceAll(/^/gmv, '    ')],
	['Markdown fences', text => `\`\`\`yaml\n${text}\n\`\`\``],
	['surrounding text', text => `Here is the release:\n\n${text}\n\nThanks`],
	['line prefixes', text => text.replaceAll(/^/gmv, '2026-11-02T08:00:00.1234567Z ')],
	['terminal colors', text => `\u{1B}[32m${text}\u{1B}[0m`],
];

const payload = encodePayload(releaseJson);
const secret = formats.yaml(payload);

describe('pasted input', () => {
	it.each(wrappings)('ignores and reports %s', (note, wrap) => {
		const decoded = decode(wrap(secret, 60));
		expect(getBodies(decoded)).toEqual([releaseJson]);
		expect(decoded.notes).toEqual([`input: ignored ${note}.`]);
	});

	it('leaves clean input unchanged', () => {
		const text = `${secret}\nreadme: |\n  \`\`\`\n  $ helm list\n  Warning: example\n  # end\n`;
		expect(decode(text)).toMatchObject({notes: [], stored: [{raw: text}]});
	});

	it('reads jsonpath output, which has no final newline', () => {
		const outer = toBase64(payload);
		expect(decode(`${outer}%\n`).notes).toMatchInlineSnapshot(`
			[
			  "input: ignored a trailing % from zsh.",
			]
		`);
		expect(getBodies(decode(`${outer}deploy@host:~$ `))).toEqual([releaseJson]);
		expect(getBodies(decode(outer + outer))).toEqual([releaseJson, releaseJson]);
	});

	it('does not repair damage inside a well-formed object', () => {
		expect(getBodies(decode(`$ kubectl\n${formats.yaml(`${payload}%`)}`))).toEqual(['bad-base64']);
		expect(
			getBodies(decode(`kind: ConfigMap\ndata:\n  release: ${payload.slice(0, 80)}\n    ${payload.slice(80)}\n`)),
		).toEqual(['bad-base64']);
	});

	it('decodes any mix of wrappings to the same records', () => {
		const output = fc.record({
			json: fc.string().map(value => releaseWith({config: {value}})),
			format: fc.constantFrom(...(Object.keys(formats) as Array<keyof typeof formats>)),
			applied: fc.subarray(wrappings.map(([note]) => note)),
			width: fc.integer({min: 20, max: 200}),
		});
		const encoding = fc.constantFrom<(text: string) => Uint8Array>(
			text => Buffer.from(text),
			text => Buffer.from(`\u{FEFF}${text.replaceAll('\n', '\r\n')}`),
			text => Buffer.from(`\u{FEFF}${text}`, 'utf16le'),
			text => Buffer.from(`${text}\0`),
		);
		const containers = fc.shuffledSubarray<(bytes: Uint8Array) => Uint8Array>([
			file => gzipSync(file),
			file => tar({file}),
			file => zipSync({file}),
		]);
		fc.assert(
			fc.property(
				fc.array(output, {minLength: 1, maxLength: 3}),
				encoding,
				containers,
				(outputs, encode, packers) => {
					const texts = outputs.map(({json, format, applied, width}) =>
						wrappings
							.filter(([note]) => applied.includes(note))
							.reduce((text, [, wrap]) => wrap(text, width), formats[format](encodePayload(json))),
					);
					// Without a prompt before it, an indented output would be nested in the previous YAML.
					const appended = texts
						.map((text, index) =>
							outputs[index]!.applied.includes('indentation') ? `$ cat\n${text}` : text,
						)
						.join('\n');
					const decoded = decode(packers.reduce((bytes, pack) => pack(bytes), encode(appended)));
					expect(getBodies(decoded).map(String).toSorted()).toEqual(outputs.map(({json}) => json).toSorted());
					expect(decoded).toMatchObject({syntaxErrors: [], problems: [], others: 0});
				},
			),
			{seed: 20_261_102, numRuns: 500},
		);
	});
});

describe('archives', () => {
	it('reads each object of a Velero backup once and lists skipped files', () => {
		const decoded = decode(
			gzipSync(
				tar({
					'metadata/version': '1.1.0',
					'resources/secrets/namespaces/shop/web.json': secret,
					'resources/secrets/v1-preferredversion/namespaces/shop/web.json': secret,
				}),
			),
		);
		expect(getBodies(decoded)).toEqual([releaseJson]);
		expect(decoded.notes.join('\n')).toContain('metadata/version');
	});

	it('does not apply the per-record limit to a dump', () => {
		const dump = gzipSync(`${secret}\n`.repeat(20));
		expect(decodeInput(dump, {maxBytes: 4096}).records.filter(({ok}) => ok)).toHaveLength(20);
	});

	const large = Buffer.alloc(600_000, ' ');
	it.each<[string, Uint8Array, string]>([
		['an oversized gzip file', gzipSync(Buffer.concat([large, large])), wording()],
		['an oversized zip archive', zipSync({a: large, b: large}), wording()],
		['entries that exceed the limit together', tar({a: gzipSync(large), b: gzipSync(large)}), wording()],
		['deep nesting', gzipSync(gzipSync(gzipSync(gzipSync(gzipSync(secret))))), wording()],
		['a truncated tar archive', tar({secret}).subarray(0, 600), wording('truncated')],
		['a truncated zip archive', zipSync({secret: Buffer.from(secret)}).subarray(0, 100), wording('truncated')],
		['a truncated gzip file', gzipSync(secret).subarray(0, 100), wording('truncated')],
	])('rejects %s', (_name, bytes, message) => {
		expect(decode(bytes, 'backup.tgz').problems).toMatchObject([{code: 'input-unreadable', message}]);
	});
});

describe('a payload in the middle of a line', () => {
	const outer = toBase64(payload);

	it.each([
		['a CI prefix', `deploy\tRun kubectl\t2026-11-02T02:33:06.1234567Z ${outer}`],
		['custom-columns', `NAME                        DATA\nsh.helm.release.v1.web.v1   ${outer}\n`],
		['cat -n', `     1\tapiVersion: v1\n     2\tdata:\n     3\t  release: ${outer}\n     4\tkind: Secret\n`],
		['a JSON log entry', JSON.stringify({message: `saved ${outer}`})],
		['a Go map', `map[release:${outer}]`],
	])('is found behind %s', (_title, text) => {
		expect(getBodies(decode(text))).toEqual(getBodies(decode(outer)));
	});

	it('is found beside one that starts its line', () => {
		expect(decode(`${outer}\nweb   ${outer}\n`).records).toHaveLength(2);
	});

	it('is found beside a Secret', () => {
		expect(decode(`web   ${outer}\n${formats.yaml(payload)}`).records).toHaveLength(2);
	});

	it('is not confused with other gzip data', () => {
		const other = gzipSync('some text that is long enough, and is not a release').toString('base64');
		expect(decode(`Cached ${other} for later`)).toMatchObject({kind: 'text', records: []});
	});
});

it('counts all the records of an input toward one limit', () => {
	const large = encodePayload(releaseWith({manifest: 'a'.repeat(400_000)}));
	const dump = Array.from({length: 3}, () => formats.yaml(large)).join('\n---\n');
	const {records} = decodeInput(Buffer.from(dump), {maxBytes: 500_000, maxInputBytes: 1_000_000});
	expect(records.map(({decodeError}) => decodeError?.code)).toEqual([undefined, undefined, 'too-big']);
});
