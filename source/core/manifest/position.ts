import type {JsonValue} from '../record/types.ts';
import type {Chunk} from './chunks.ts';
import type {WrongPart} from './object-meta.ts';
import {readYaml} from './read-yaml.ts';

/** A one-based line and column in the whole manifest. */
type Position = {readonly line: number; readonly column: number};

/** Converts an offset in a document to its position in the manifest. */
export type PositionAt = (offset: number) => Position;

const lineStarts = (text: string): readonly number[] => {
	const starts = [0];
	for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) {
		starts.push(at + 1);
	}

	return starts;
};

/** Binary search for the line that contains the offset. */
const lineOf = (starts: readonly number[], offset: number): number => {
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
export const positionsOf = (chunk: Chunk): PositionAt => {
	let starts: readonly number[] | null = null;
	return offset => {
		starts ??= lineStarts(chunk.text);
		const index = lineOf(starts, Math.min(offset, chunk.text.length));
		return {line: chunk.line + index, column: Math.min(offset, chunk.text.length) - starts[index]! + (index === 0 ? chunk.column : 1)};
	};
};

export type Span = {readonly start: number; readonly end: number};

/**
 * Finds the text span of a field. For a missing or aliased field, returns the span of its closest ancestor in the text.
 */
export type Locate = (path: WrongPart['path']) => Span;

/** Parses the document again with source ranges, which only errors and lists need. */
export function locator(text: string): Locate {
	const read = readYaml(text, {hasPlaces: true});
	if (!read.ok) {
		return () => ({start: 0, end: text.length});
	}

	return path => {
		let {value} = read;
		let span: Span = {start: read.start, end: text.length};
		for (const part of path) {
			const found = typeof value === 'object' && value !== null ? read.places?.get(value)?.get(part) : undefined;
			if (found === undefined) {
				return span;
			}

			span = found;
			value = (value as Readonly<Record<string, JsonValue>>)[part]!;
		}

		return span;
	};
}
