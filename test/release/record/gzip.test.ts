import {Buffer} from 'node:buffer';
import process from 'node:process';
import {constants, crc32, deflateRawSync, gunzipSync, gzipSync} from 'node:zlib';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {gunzip} from '../../../source/release/record/gzip.ts';

const unlimited = 1e9;
const hello = gzipSync('hello, hello, hello, release');

const gunzipToText = (input: Uint8Array, maxBytes = unlimited): string => {
	const unpacked = gunzip(input, maxBytes);
	return unpacked.ok ? Buffer.from(unpacked.bytes).toString() : `${unpacked.error.code} ${unpacked.error.offset}`;
};

const withByte = (offset: number, value: number, input: Buffer = hello): Buffer => {
	const copy = Buffer.from(input);
	copy[copy.length + offset < copy.length && offset < 0 ? copy.length + offset : offset] = value;
	return copy;
};

/** Builds a gzip member with custom header flags and fields. */
const member = (flag: number, fields: Uint8Array, text = 'hello'): Buffer => {
	const trailer = gzipSync(text).subarray(-8);
	return Buffer.concat([Buffer.of(0x1f, 0x8b, 8, flag, 0, 0, 0, 0, 0, 255), fields, deflateRawSync(text), trailer]);
};

const withHeaderChecksum = (flag: number, fields: Uint8Array, difference = 0): Buffer => {
	const header = Buffer.concat([Buffer.of(0x1f, 0x8b, 8, flag, 0, 0, 0, 0, 0, 255), fields]);
	const checksum = (crc32(header) + difference) % 65_536;
	return member(flag, Buffer.concat([fields, Buffer.of(checksum % 256, Math.floor(checksum / 256))]));
};

const nameField = Buffer.from('release.json\0');

describe('valid gzip', () => {
	it.each<[string, Buffer, string]>([
		['one member', hello, 'hello, hello, hello, release'],
		[
			'several members as one text',
			Buffer.concat([hello, gzipSync(''), hello]),
			'hello, hello, hello, releasehello, hello, hello, release',
		],
		['a member with a name', member(8, nameField), 'hello'],
		['a member with a comment', member(16, Buffer.from('by hand\0')), 'hello'],
		['a member with an extra field', member(4, Buffer.of(3, 0, 1, 2, 3)), 'hello'],
		[
			'a member with all optional fields and a header checksum',
			withHeaderChecksum(30, Buffer.concat([Buffer.of(1, 0, 9), nameField, Buffer.from('c\0')])),
			'hello',
		],
		['a member with reserved flags', member(0xe0, Buffer.alloc(0)), 'hello'],
		['a name of 511 bytes', member(8, Buffer.from(`${'n'.repeat(511)}\0`)), 'hello'],
	])('decompresses %s', (_name, input, text) => {
		expect(gunzipToText(input)).toBe(text);
	});

	const levels = fc.constantFrom(0, 1, 6, 9);
	const strategies = fc.constantFrom(
		constants.Z_DEFAULT_STRATEGY,
		constants.Z_FIXED,
		constants.Z_HUFFMAN_ONLY,
		constants.Z_RLE,
	);

	it('decompresses zlib output at any level and strategy', () => {
		const run = fc
			.tuple(fc.integer({min: 0, max: 255}), fc.integer({min: 1, max: 40_000}))
			.map(([byte, count]) => new Uint8Array(count).fill(byte));
		const text = fc.array(fc.oneof(fc.uint8Array({maxLength: 300}), run), {maxLength: 8});
		fc.assert(
			fc.property(text, levels, strategies, (parts, level, strategy) => {
				const data = Buffer.concat(parts);
				const unpacked = gunzip(gzipSync(data, {level, strategy}), unlimited);
				expect(unpacked.ok && Buffer.compare(unpacked.bytes, data)).toBe(0);
			}),
		);
	});

	it('decompresses large data with distant back-references', () => {
		const content = Array.from(
			{length: 60_000},
			(_, index) => `key-${(index * 7919) % 4001}: value ${index % 97}\n`,
		).join('');
		expect(gunzipToText(gzipSync(content, {level: 9}))).toBe(content);
	});
});

describe('invalid gzip', () => {
	it.each<[string, Buffer, string]>([
		['a truncated header', hello.subarray(0, 9), 'truncated-gzip 9'],
		['an unknown compression method', withByte(2, 7), 'bad-gzip-header 0'],
		['an unterminated file name', member(8, Buffer.from('n'.repeat(512))), 'bad-gzip-header 10'],
		['a truncated file name', member(8, Buffer.from('n')).subarray(0, 14), 'truncated-gzip 14'],
		[
			'a truncated extra field',
			member(4, Buffer.of(200, 1)),
			`truncated-gzip ${member(4, Buffer.of(200, 1)).length}`,
		],
		['a wrong header checksum', withHeaderChecksum(2, Buffer.alloc(0), 1), 'bad-gzip-header 10'],
		['a block of the reserved type', withByte(10, 0xff), 'bad-deflate null'],
		['truncated data', hello.subarray(0, 20), 'truncated-gzip 20'],
		['a truncated trailer', hello.subarray(0, -3), `truncated-gzip ${hello.length - 3}`],
		['a wrong checksum', withByte(-8, (hello.at(-8)! + 1) % 256), `bad-checksum ${hello.length - 8}`],
		['a wrong length', withByte(-4, hello.at(-4)! + 1), `bad-length ${hello.length - 4}`],
		['trailing bytes', Buffer.concat([hello, Buffer.from('\n')]), `trailing-bytes ${hello.length}`],
		[
			'trailing zeros, which other readers skip',
			Buffer.concat([hello, Buffer.alloc(64)]),
			`trailing-bytes ${hello.length}`,
		],
		[
			'a truncated second member',
			Buffer.concat([hello, hello.subarray(0, 4)]),
			`truncated-gzip ${hello.length + 4}`,
		],
		// LEN and its complement NLEN disagree, which some readers do not check.
		[
			'a stored block with inconsistent lengths',
			Buffer.concat([hello.subarray(0, 10), Buffer.from('010500ffff', 'hex'), Buffer.from('hello')]),
			'bad-deflate null',
		],
		[
			'a back-reference before the start of the data',
			Buffer.concat([hello.subarray(0, 10), Buffer.from('4b04220000', 'hex'), Buffer.alloc(8)]),
			'bad-deflate null',
		],
		// A dynamic block with two codes of two bits: half of the codes have no meaning
		[
			'an incomplete Huffman table',
			Buffer.concat([hello.subarray(0, 10), Buffer.from('0500240000000000', 'hex')]),
			'bad-deflate null',
		],
	])('rejects %s', (_name, input, error) => {
		expect(gunzipToText(input)).toBe(error);
	});

	it('accepts mutated input only when zlib gives the same output', () => {
		const base = gzipSync(Buffer.from(Array.from({length: 400}, (_, index) => `line ${index % 13}\n`).join('')), {
			level: 9,
		});
		const edits = fc.array(fc.tuple(fc.integer({min: 10, max: base.length - 1}), fc.integer({min: 0, max: 255})), {
			minLength: 1,
			maxLength: 3,
		});
		fc.assert(
			fc.property(edits, changes => {
				const input = Buffer.from(base);
				for (const [offset, value] of changes) {
					input[offset] = value;
				}

				const unpacked = gunzip(input, unlimited);
				if (unpacked.ok) {
					expect(Buffer.compare(unpacked.bytes, gunzipSync(input))).toBe(0);
				} else {
					expect(unpacked.error.offset ?? 0).toBeLessThanOrEqual(input.length);
				}
			}),
			{numRuns: 400},
		);
	});

	it('rejects output above the limit without allocating it', () => {
		const bomb = gzipSync(Buffer.alloc(300_000_000));
		const before = process.memoryUsage().arrayBuffers;
		const unpacked = gunzip(bomb, 1_000_000);
		expect(unpacked).toMatchObject({ok: false, error: {code: 'too-big'}});
		expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(10_000_000);
		expect(gunzipToText(hello, 27)).toMatch(/^too-big/v);
		expect(gunzipToText(hello, 28)).toBe('hello, hello, hello, release');
	});

	it('rejects a gzip bomb that understates its size', () => {
		const bomb = withByte(-1, 0, withByte(-2, 0, withByte(-3, 0, gzipSync(Buffer.alloc(50_000_000)))));
		expect(gunzip(bomb, 1_000_000)).toMatchObject({ok: false, error: {code: 'too-big'}});
	});
});
