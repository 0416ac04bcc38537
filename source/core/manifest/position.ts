import type {JsonValue} from '../record/types.ts';
import type {RawDocument} from './chunks.ts';
import type {TypeMismatch} from './object-meta.ts';
import {parseHelmYaml} from './read-yaml.ts';

/** A one-based line and column in the whole manifest. */
type ManifestPosition = {readonly line: number; readonly column: number};

/** Converts an offset in a document to its position in the manifest. */
export type PositionResolver = (offset: number) => ManifestPosition;

const findLineStarts = (text: string): readonly number[] => {
	const starts = [0];
	for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) {
		starts.push(at + 1);
	}

	return starts;
};

/** Binary search for the line that contains the offset. */
const findLineIndex = (starts: readonly number[], offset: number): number => {
	let low = 0;
	let high = starts.length - 1;
	while (low < high) {
		const middle = Math.ceil((low + high) / 2);
		if (starts[middle]! <= offset) {
			low = middle;
		} else {
			high = middle - 1;
		}
	}

	return low;
};

/** Lines are indexed on first use, so documents that never need a position cost nothing. */
export const createPositionResolver = (rawDocument: RawDocument): PositionResolver => {
	let starts: readonly number[] | null = null;
	return offset => {
		starts ??= findLineStarts(rawDocument.text);
		const index = findLineIndex(starts, Math.min(offset, rawDocument.text.length));
		return {line: rawDocument.line + index, column: Math.min(offset, rawDocument.text.length) - starts[index]! + (index === 0 ? rawDocument.column : 1)};
	};
};

export type DocumentSpan = {readonly start: number; readonly end: number};

/**
 * Finds the text span of a field. For a missing or aliased field, returns the span of its closest ancestor in the text.
 */
export type FieldLocator = (path: TypeMismatch['path']) => DocumentSpan;

/** Parses the document again with source ranges, which only errors and lists need. */
export function createFieldLocator(text: string): FieldLocator {
	const parsed = parseHelmYaml(text, {withRanges: true});
	if (!parsed.ok) {
		return () => ({start: 0, end: text.length});
	}

	return path => {
		let {value} = parsed;
		let span: DocumentSpan = {start: parsed.start, end: text.length};
		for (const part of path) {
			const found = typeof value === 'object' && value !== null ? parsed.locations?.get(value)?.get(part) : undefined;
			if (found === undefined) {
				return span;
			}

			span = found;
			value = (value as Readonly<Record<string, JsonValue>>)[part]!;
		}

		return span;
	};
}
