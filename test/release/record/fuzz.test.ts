import {Buffer} from 'node:buffer';
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {gunzipSync, gzipSync} from 'node:zlib';
import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import type {StoredRecord} from '../../../source/kubernetes/object-metadata.ts';
import {parseObjectDump} from '../../../source/release/input/read-objects.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';
import {encodeRelease} from '../../../source/release/record/encode.ts';
import {limits} from './make.ts';

const folder = path.join(import.meta.dirname, '../../../fixtures/records');

const records = readdirSync(folder)
	.flatMap(file => parseObjectDump(readFileSync(path.join(folder, file), 'utf8'), file).records)
	.filter(record => decodeRecord(record, limits).ok);

type Damage = (bytes: Buffer) => Buffer;

const toOffset = (bytes: Buffer, fraction: number): number => Math.floor(fraction * bytes.length);

const damage: fc.Arbitrary<Damage> = fc.oneof(
	fc.tuple(fc.double({min: 0, max: 0.999, noNaN: true}), fc.nat(7)).map(([fraction, bit]): Damage => bytes => {
		const copy = Buffer.from(bytes);
		copy[toOffset(copy, fraction)] = copy[toOffset(copy, fraction)]! ^ (2 ** bit); // eslint-disable-line no-bitwise -- one bit of one byte
		return copy;
	}),
	fc.double({min: 0, max: 1, noNaN: true}).map(
		(fraction): Damage =>
			bytes =>
				bytes.subarray(0, toOffset(bytes, fraction)),
	),
	fc.tuple(fc.double({min: 0, max: 1, noNaN: true}), fc.uint8Array({minLength: 1, maxLength: 12})).map(
		([fraction, inserted]): Damage =>
			bytes =>
				Buffer.concat([
					bytes.subarray(0, toOffset(bytes, fraction)),
					inserted,
					bytes.subarray(toOffset(bytes, fraction)),
				]),
	),
	fc.tuple(fc.double({min: 0, max: 1, noNaN: true}), fc.integer({min: 1, max: 20})).map(
		([fraction, count]): Damage =>
			bytes =>
				Buffer.concat([
					bytes.subarray(0, toOffset(bytes, fraction)),
					bytes.subarray(toOffset(bytes, fraction) + count),
				]),
	),
);

const layers = ['outer', 'base64', 'gzip', 'json'] as const;

/** Corrupts one encoding layer and re-encodes the layers around it. */
const damageRecord = (record: StoredRecord, layer: (typeof layers)[number], change: Damage): StoredRecord => {
	const outer = Buffer.from(record.payload!);
	if (layer === 'outer') {
		return {...record, payload: change(outer).toString('latin1')};
	}

	const base64 = Buffer.from(record.payload!, 'base64');
	if (layer === 'base64') {
		return {...record, payload: change(base64).toString('base64')};
	}

	const inner = Buffer.from(base64.toString(), 'base64');
	const changed = layer === 'gzip' ? change(inner) : gzipSync(change(inner[0] === 0x1f ? gunzipSync(inner) : inner));
	return {...record, payload: Buffer.from(changed.toString('base64')).toString('base64')};
};

describe('damaged records', () => {
	it.each(layers)('returns a release or a typed error when the %s layer is corrupted', layer => {
		fc.assert(
			fc.property(fc.constantFrom(...records), damage, (record, change) => {
				const decoded = decodeRecord(damageRecord(record, layer, change), limits);
				expect(decoded.release !== null || decoded.decodeError !== null).toBe(true);
				if (decoded.decodeError === null) {
					expect(decoded.ok).toBe(true);
					expect(decoded.layers.every(({ok}) => ok)).toBe(true);
				} else {
					expect(decoded.decodeError.offset === null || decoded.decodeError.offset >= 0).toBe(true);
					expect(
						decoded.layers.some(report => !report.ok && report.layer === decoded.decodeError!.layer),
					).toBe(true);
				}

				expect(encodeRelease(decoded.release?.json ?? '').ok).toBe(true);
			}),
			{numRuns: 300},
		);
	});
});
