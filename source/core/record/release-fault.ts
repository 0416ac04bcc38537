import {createDecodeError} from './fault.ts';
import type {JsonSyntaxError} from './json-cursor.ts';
import {diagnoseInvalidJson, describeByte} from './look-alike.ts';
import {maxDisplayDepth} from './nesting.ts';
import type {FieldTypeError, ReleaseJsonScan} from './read-release.ts';
import type {DecodeError} from './types.ts';

const describeJsonSyntaxError = (bytes: Uint8Array, {reason, offset}: JsonSyntaxError): string => {
	if (reason === 'end') {
		return bytes.length === 0 ? 'it is empty' : `unexpected end of input after ${offset} bytes`;
	}

	return reason === 'depth' ? `it is nested more than 10,000 levels deep at byte ${offset}` : `unexpected byte ${describeByte(bytes[offset]!)} at offset ${offset}`;
};

const createFieldDecodeError = ({path, expected, found, offset, since}: FieldTypeError): DecodeError => createDecodeError('bad-field', {
	offset,
	detail: `\`${path}\` must be ${expected} but is ${found}${since === 4 ? '. Helm 4 rejects the record; Helm 3 ignores this field and reads it' : ''}`,
});

export const findReleaseDecodeError = (bytes: Uint8Array, scan: ReleaseJsonScan, hasInfo: boolean): DecodeError | null => {
	const {syntax, field, top, spans, depth} = scan;
	if (syntax !== null) {
		return createDecodeError('bad-json', {offset: syntax.offset, detail: describeJsonSyntaxError(bytes, syntax), lead: diagnoseInvalidJson(bytes)});
	}

	if (top !== 'object' && top !== 'null') {
		return createDecodeError('not-a-release', {detail: `it is a JSON ${top}`});
	}

	if (field !== null) {
		return createFieldDecodeError(field);
	}

	if (hasInfo) {
		return depth > maxDisplayDepth ? createDecodeError('too-deep', {detail: `${depth} levels, of which ${maxDisplayDepth} are shown`}) : null;
	}

	return spans.size === 0 ? createDecodeError('no-info', {detail: 'it has no release fields at all'}) : createDecodeError('no-info');
};
