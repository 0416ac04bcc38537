import {Buffer} from 'node:buffer';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parseJsonSpan} from '../../../source/shared/go-json/reader.ts';
import type {JsonValue} from '../../../source/shared/json.ts';

const parse = (bytes: Buffer): JsonValue => parseJsonSpan(bytes, {start: 0, end: bytes.length});

const expectSame = (text: string): void => {
	const bytes = Buffer.from(text);
	const expected = JSON.parse(bytes.toString()) as JsonValue;
	expect(parse(bytes)).toEqual(expected);
	expect(JSON.stringify(parse(bytes)), 'with its keys in the same order').toBe(JSON.stringify(expected));
};

describe('parseJsonSpan', () => {
	it.each<[string, string]>([
		['long runs of escapes', JSON.stringify(`${'a'.repeat(32_760)}${'"\n\\'.repeat(20_000)}`)],
		['a string of only backslashes', JSON.stringify('\\'.repeat(100_000))],
		['escaped surrogate pairs', `"${String.raw`\ud83d\ude00`.repeat(20_000)}"`],
		['multibyte characters', JSON.stringify('é😀日本'.repeat(20_000))],
		['unaligned Unicode escapes', `"${'x'.repeat(7)}${String.raw`\u00e9yz`.repeat(20_000)}"`],
		[
			'__proto__ and constructor keys',
			`{"a":"${'x'.repeat(40_000)}","__proto__":{"polluted":"${'y'.repeat(40_000)}"},"constructor":1}`,
		],
		['duplicate keys', `{"a":1,"b":"${'x'.repeat(40_000)}","a":"${'y'.repeat(40_000)}","b":2}`],
		['numeric keys', `{"2":"${'x'.repeat(40_000)}","b":1,"1":"${'y'.repeat(40_000)}","0":3}`],
		['extra whitespace', `{ "a" :\n[ 1 , "${'x'.repeat(40_000)}" , { } , [ ] ]\t,\r\n"b" : {"c": null } }`],
		['empty values', `{"a":{},"b":[],"c":"","d":"${'x'.repeat(40_000)}"}`],
		['deeply nested collections', `${'{"a":['.repeat(300)}"${'x'.repeat(80_000)}"${']}'.repeat(300)}`],
	])('matches JSON.parse for %s', (_name, text) => {
		expectSame(text);
	});

	it('matches JSON.parse for arbitrary large values', () => {
		const filling = fc
			.constantFrom('x', 'é', '😀', '\\', '"', '\n', '\u{1}')
			.map(character => character.repeat(12_000));
		const leaf = fc.oneof(
			filling,
			fc.string({unit: 'binary'}),
			fc.double({noNaN: true}),
			fc.constant(null),
			fc.boolean(),
		);
		const {value} = fc.letrec<{value: JsonValue}>(tie => ({
			value: fc.oneof(
				{maxDepth: 4},
				leaf,
				fc.array(tie('value'), {maxLength: 6}),
				fc.dictionary(fc.oneof(fc.string(), fc.constantFrom('__proto__', '7')), tie('value'), {maxKeys: 6}),
			),
		}));
		fc.assert(
			fc.property(value, generated => {
				expectSame(JSON.stringify(generated));
			}),
			{numRuns: 300},
		);
	});

	it('matches JSON.parse for invalid UTF-8', () => {
		const bytes = Buffer.concat([
			Buffer.from('"'),
			Buffer.alloc(60_000, Buffer.of(0x61, 0xe2, 0x82, 0xc3, 0x80, 0x80)),
			Buffer.from('"'),
		]);
		expect(parse(bytes)).toBe(JSON.parse(bytes.toString()));
	});

	it('parses a value inside a larger buffer', () => {
		const bytes = Buffer.from('[1,{"a":2},3]');
		expect(parseJsonSpan(bytes, {start: 3, end: 10})).toEqual({a: 2});
	});
});
