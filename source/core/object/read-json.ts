import {Buffer} from 'node:buffer';
import {createJsonCursor, skipJsonWhitespace} from '../record/json-cursor.ts';
import {skipJsonValue} from '../record/json-value.ts';

/** A parsed value with its source text and 1-based starting line. */
type ParsedValue = {readonly value: unknown; readonly text: string; readonly line: number};

type ValueParseError = {readonly message: string; readonly line: number};

export type ParsedValues = {readonly values: readonly ParsedValue[]; readonly faults: readonly ValueParseError[]};

const jsonErrorMessages = {character: 'invalid JSON', end: 'unexpected end of JSON', depth: 'the JSON is nested too deeply'} as const;

const tryParseSingleJsonValue = (text: string): ParsedValue | null => {
	try {
		return {value: JSON.parse(text), text, line: 1};
	} catch {
		return null;
	}
};

/** Returns a function that maps offsets to line numbers. It must be called with increasing offsets. */
const createLineCounter = (bytes: Uint8Array): ((offset: number) => number) => {
	let line = 1;
	let scannedOffset = 0;
	return offset => {
		for (; scannedOffset < offset; scannedOffset++) {
			line += Number(bytes[scannedOffset] === 0x0A);
		}

		return line;
	};
};

const findNextJsonValue = (bytes: Uint8Array, from: number): number => {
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
export const readJsonValues = (text: string): ParsedValues => {
	const singleValue = tryParseSingleJsonValue(text);
	if (singleValue !== null) {
		return {values: [singleValue], faults: []};
	}

	const bytes = Buffer.from(text);
	const values: ParsedValue[] = [];
	const faults: ValueParseError[] = [];
	const getLineNumber = createLineCounter(bytes);
	const textEnd = Buffer.byteLength(text.trimEnd());
	const cursor = createJsonCursor(bytes);
	for (;;) {
		skipJsonWhitespace(cursor);
		if (cursor.position >= bytes.length) {
			return {values, faults};
		}

		const start = cursor.position;
		if (skipJsonValue(cursor)) {
			const part = bytes.toString('utf8', start, cursor.position);
			values.push({value: JSON.parse(part), text: part, line: getLineNumber(start)});
			continue;
		}

		const {reason, offset} = cursor.fault!;
		faults.push({message: jsonErrorMessages[reason], line: getLineNumber(reason === 'end' ? textEnd : offset)});
		cursor.fault = null;
		cursor.depth = 0;
		cursor.position = findNextJsonValue(bytes, Math.max(offset, start + 1));
	}
};
