import {Buffer} from 'node:buffer';
import {createJsonCursor, skipSpace} from '../record/json-cursor.ts';
import {skipValue} from '../record/json-value.ts';

/** A parsed value with its source text and 1-based starting line. */
type ReadValue = {readonly value: unknown; readonly text: string; readonly line: number};

type ReadFault = {readonly message: string; readonly line: number};

export type ReadValues = {readonly values: readonly ReadValue[]; readonly faults: readonly ReadFault[]};

const messages = {character: 'invalid JSON', end: 'unexpected end of JSON', depth: 'the JSON is nested too deeply'} as const;

const single = (text: string): ReadValue | null => {
	try {
		return {value: JSON.parse(text), text, line: 1};
	} catch {
		return null;
	}
};

/** Returns a function that maps offsets to line numbers. It must be called with increasing offsets. */
const createLineCounter = (bytes: Uint8Array): ((offset: number) => number) => {
	let line = 1;
	let counted = 0;
	return offset => {
		for (; counted < offset; counted++) {
			line += Number(bytes[counted] === 0x0A);
		}

		return line;
	};
};

const nextStart = (bytes: Uint8Array, from: number): number => {
	for (let position = Math.max(from, 1); position < bytes.length; position++) {
		if (bytes[position - 1] === 0x0A && (bytes[position] === 0x7B || bytes[position] === 0x5B)) {
			return position;
		}
	}

	return bytes.length;
};

/**
 * Parses one JSON value or a stream of concatenated or newline-delimited values. After a syntax error, parsing resumes
 * at the next line that starts with a bracket.
 */
export const readJsonValues = (text: string): ReadValues => {
	const whole = single(text);
	if (whole !== null) {
		return {values: [whole], faults: []};
	}

	const bytes = Buffer.from(text);
	const values: ReadValue[] = [];
	const faults: ReadFault[] = [];
	const lineAt = createLineCounter(bytes);
	const textEnd = Buffer.byteLength(text.trimEnd());
	const cursor = createJsonCursor(bytes);
	for (;;) {
		skipSpace(cursor);
		if (cursor.position >= bytes.length) {
			return {values, faults};
		}

		const start = cursor.position;
		if (skipValue(cursor)) {
			const part = bytes.toString('utf8', start, cursor.position);
			values.push({value: JSON.parse(part), text: part, line: lineAt(start)});
			continue;
		}

		const {reason, offset} = cursor.fault!;
		faults.push({message: messages[reason], line: lineAt(reason === 'end' ? textEnd : offset)});
		cursor.fault = null;
		cursor.depth = 0;
		cursor.position = nextStart(bytes, Math.max(offset, start + 1));
	}
};
