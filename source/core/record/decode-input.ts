import type {DumpParseError} from '../object/read-objects.ts';
import type {StoredRecord} from '../object/stored-object.ts';
import {decodeRecord} from './decode-record.ts';
import {createDecodeError} from './fault.ts';
import {parseInput, type InputLimits, type ParsedInput} from './parse-input.ts';
import type {DecodedRecord} from './types.ts';

export type DecodedInput = Pick<ParsedInput, 'kind' | 'faults' | 'problems' | 'notes'> & {
	/** All records, including undecodable ones and those named in a document with a syntax error. */
	readonly records: readonly DecodedRecord[];
	/** The storage objects, in the order of `records`. A bare payload is wrapped in a synthetic Secret. */
	readonly stored: readonly StoredRecord[];
	/** The number of objects that are not release records. */
	readonly others: number;
};

/** Creates a placeholder for a record whose name appears in a document that could not be parsed. */
const createUnparsableRecord = ({message, line, record}: DumpParseError): DecodedRecord => ({
	object: {kind: null, namespace: null, name: record},
	driver: null,
	ok: false,
	release: null,
	layers: [{layer: 'object', ok: false, bytes: null}],
	sizes: {payload: null, json: null, parts: {}},
	mismatches: [],
	fault: createDecodeError('bad-object', {detail: `${message}, line ${line}`}),
	helm2: null,
});

/** Decodes every record in an input. A document with a syntax error counts as a record if it names one. */
export const decodeInput = (bytes: Uint8Array, limits: InputLimits, name = 'input'): DecodedInput => {
	const {records, bare, others, ...input} = parseInput(bytes, name, limits);
	return {
		...input,
		records: [
			...records.map(record => decodeRecord(record, limits)),
			...bare.map(({decoded}) => decoded),
			...input.faults.filter(({record}) => record !== null).map(error => createUnparsableRecord(error)),
		],
		stored: [...records, ...bare.map(({stored}) => stored)],
		others: others.length,
	};
};
