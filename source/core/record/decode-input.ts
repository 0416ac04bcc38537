/** Decodes whatever a person hands over: objects in YAML or JSON, or a payload cut out of one at any of its layers. */
import type {ObjectsFault} from '../object/read-objects.ts';
import type {StoredRecord} from '../object/stored-object.ts';
import {decodeRecord} from './decode-record.ts';
import {makeFault} from './fault.ts';
import {parseInput, type InputLimits, type ParsedInput} from './parse-input.ts';
import type {DecodedRecord} from './types.ts';

export type DecodedInput = Pick<ParsedInput, 'kind' | 'faults' | 'problems' | 'notes'> & {
	/** Every record, decoded or with its fault; one that a broken document names is among them. */
	readonly records: readonly DecodedRecord[];
	/** The stored objects, in the order of `records`. A bare payload stands in a Secret made up for it, named by what its body says. */
	readonly stored: readonly StoredRecord[];
	/** How many objects are no records. */
	readonly others: number;
};

/** A record that a broken document names: what was lost is the object around it. */
const lostRecord = ({message, line, record}: ObjectsFault): DecodedRecord => ({
	object: {kind: null, namespace: null, name: record},
	driver: null,
	ok: false,
	release: null,
	layers: [{layer: 'object', ok: false, bytes: null}],
	sizes: {payload: null, json: null, parts: {}},
	mismatches: [],
	fault: makeFault('bad-object', {detail: `${message}, line ${line}`}),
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
			...input.faults.filter(({record}) => record !== null).map(fault => lostRecord(fault)),
		],
		stored: [...records, ...bare.map(({stored}) => stored)],
		others: others.length,
	};
};
