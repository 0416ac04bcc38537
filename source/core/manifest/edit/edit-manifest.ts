import type {JsonValue} from '../../record/types.ts';
import {chunks, type Chunk} from '../chunks.ts';
import {readDocument} from '../read-document.ts';
import {rewriteYaml} from './rewrite-yaml.ts';

/** Replaces or removes a document. Returning the original value leaves its text untouched. */
export type Edited = {readonly keep: true; readonly value: JsonValue} | {readonly keep: false};

type EditedManifest =
	| {readonly ok: true; readonly manifest: string}
	/** The one-based line of a document that cannot be edited safely in place. */
	| {readonly ok: false; readonly line: number};

type Piece = {readonly start: number; readonly end: number; readonly text: string};

/** Returns null if the document is unchanged, or false if it cannot be rewritten. */
const pieceOf = (chunk: Chunk, edit: (value: JsonValue) => Edited): Piece | null | false => {
	const read = readDocument(chunk);
	if (!read.ok || read.value === null) {
		return null;
	}

	const edited = edit(read.value);
	const {start, opens, text} = chunk;
	const end = start + text.length;
	if (!edited.keep) {
		return {start: opens, end, text: ''};
	}

	if (edited.value === read.value) {
		return null;
	}

	const rewritten = rewriteYaml(text, edited.value);
	return rewritten === null ? false : {start, end, text: rewritten};
};

/**
 * Edits individual documents of a manifest and preserves every other byte.
 * `edit` receives each document as Helm parses it, without flattening lists. Invalid YAML is left unchanged.
 */
export const editManifest = (manifest: string, edit: (value: JsonValue) => Edited): EditedManifest => {
	let result = '';
	let position = 0;
	for (const chunk of chunks(manifest)) {
		const piece = pieceOf(chunk, edit);
		if (piece === false) {
			return {ok: false, line: chunk.line};
		}

		if (piece === null) {
			continue;
		}

		result += manifest.slice(position, piece.start) + piece.text;
		position = piece.end;
	}

	return {ok: true, manifest: result + manifest.slice(position)};
};
