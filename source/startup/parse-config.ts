import {isUtf8} from 'node:buffer';
import {parseConfig} from '../config/parse.ts';
import {failWithConfigErrors} from '../config/source.ts';
import type {Config} from '../config/types.ts';
import {decodeTextFile} from '../shared/read-input.ts';
import {ok, type Result} from '../shared/result.ts';
import {runbookRules} from '../explain/catalog/runbook.ts';

/** Locates the first U+FFFD, which the decoder substitutes for invalid UTF-8. */
const locateInvalidUtf8 = (text: string): {readonly line: number; readonly column: number} => {
	const before = text.slice(0, Math.max(text.indexOf('\u{FFFD}'), 0)).split('\n');
	return {line: before.length, column: before.at(-1)!.length + 1};
};

/** Parses a UTF-8 or UTF-16 config file. Errors: `config-invalid`, listing the validation errors. */
export const parseConfigBytes = (bytes: Uint8Array, file: string): Result<Config> => {
	const text = decodeTextFile(bytes);
	if (text === null) {
		return failWithConfigErrors(file, [{line: 1, column: 1, message: 'not a text file'}]);
	}

	if (!isUtf8(bytes) && text.includes('\u{FFFD}')) {
		return failWithConfigErrors(file, [{...locateInvalidUtf8(text), message: 'invalid UTF-8'}]);
	}

	const parsed = parseConfig(text, {file, rows: runbookRules.map(({id}) => id)});
	return parsed.ok ? ok(parsed.value) : failWithConfigErrors(file, parsed.errors);
};
