import type {JsonValue} from '../../record/types.ts';
import {splitRawDocuments, type RawDocument} from '../chunks.ts';
import {parseRawDocument} from '../read-document.ts';
import {rewriteYaml} from './rewrite-yaml.ts';

/** Replaces or removes a document. Returning the original value leaves its text untouched. */
export type DocumentEdit = {readonly keep: true; readonly value: JsonValue} | {readonly keep: false};

type EditedManifest =
	| {readonly ok: true; readonly manifest: string}
	/** The one-based line of a document that cannot be edited safely in place. */
	| {readonly ok: false; readonly line: number};

type DocumentReplacement = {readonly start: number; readonly end: number; readonly text: string};

/** Returns null if the document is unchanged, or false if it cannot be rewritten. */
const buildDocumentReplacement = (rawDocument: RawDocument, edit: (value: JsonValue) => DocumentEdit): DocumentReplacement | null | false => {
	const parsed = parseRawDocument(rawDocument);
	if (!parsed.ok || parsed.value === null) {
		return null;
	}

	const edited = edit(parsed.value);
	const {start, opens: separatorOffset, text} = rawDocument;
	const end = start + text.length;
	if (!edited.keep) {
		return {start: separatorOffset, end, text: ''};
	}

	if (edited.value === parsed.value) {
		return null;
	}

	const rewritten = rewriteYaml(text, edited.value);
	return rewritten === null ? false : {start, end, text: rewritten};
};

/**
 * Edits individual documents of a manifest and preserves every other byte.
 * `edit` receives each document as Helm parses it, without flattening lists. Invalid YAML is left unchanged.
 */
export const editManifest = (manifest: string, edit: (value: JsonValue) => DocumentEdit): EditedManifest => {
	let result = '';
	let position = 0;
	for (const rawDocument of splitRawDocuments(manifest)) {
		const replacement = buildDocumentReplacement(rawDocument, edit);
		if (replacement === false) {
			return {ok: false, line: rawDocument.line};
		}

		if (replacement === null) {
			continue;
		}

		result += manifest.slice(position, replacement.start) + replacement.text;
		position = replacement.end;
	}

	return {ok: true, manifest: result + manifest.slice(position)};
};
