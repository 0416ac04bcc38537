import {root, type Place} from './place.ts';
import {coverOf} from './spans.ts';
import type {Leaf} from './tree.ts';
import {leaves} from './walk.ts';
import {readYaml, type Scalar} from './yaml-tree.ts';

/** A scalar is left unchanged, replaced by a fingerprint (`cover`), or replaced by text with the same line count. */
export type Change =
	| {readonly change: 'none'}
	| {readonly change: 'cover'; readonly fingerprint: string}
	| {readonly change: 'text'; readonly text: string};

/** Callbacks that redact scalars and comments. */
export type Look = {
	readonly scalar: (leaf: Leaf, place: Place) => Change;
	/** Must preserve the line count. */
	readonly text: (text: string) => string;
};

type Edit = {readonly start: number; readonly end: number; readonly replacement: string};

/** Returns the range of a block scalar without surrounding whitespace. */
const bodyOf = (source: string): {readonly from: number; readonly to: number} => {
	const from = source.search(/\S/v);
	return {from: Math.max(0, from), to: source.trimEnd().length};
};

const coverEdit = (text: string, {start, end, style}: Scalar, fingerprint: string): Edit => {
	if (style === 'block') {
		const {from, to} = bodyOf(text.slice(start, end));
		return {start: start + from, end: start + to, replacement: coverOf(text.slice(start + from, start + to), fingerprint)};
	}

	const quotes = style === 'plain' ? 0 : 1;
	return {start: start + quotes, end: end - quotes, replacement: coverOf(text.slice(start + quotes, end - quotes), fingerprint)};
};

/** Redacts a block scalar with its indentation removed, then restores the indentation. */
function blockEdit(text: string, {start, end}: Scalar, look: Look['text']): Edit {
	const lines = text.slice(start, end).split('\n');
	let margin = Infinity;

	for (const line of lines) {
		margin = line.trim() === '' ? margin : Math.min(margin, line.search(/\S/v));
	}

	const inner = lines.map(line => line.slice(margin)).join('\n');
	const looked = look(inner);
	const changed = looked.split('\n');
	return {start, end, replacement: lines.map((line, index) => line.slice(0, margin) + (changed[index] ?? '')).join('\n')};
}

const escapeSingle = (text: string): string => text.replaceAll('\'', '\'\'');

/** Replaces a single-line scalar, preserving its quoting style. */
const flowEdit = (text: string, {start, end, style}: Scalar, before: string, changed: string): Edit => {
	switch (style) {
		case 'double': {
			return {start, end, replacement: text.slice(start + 1, end - 1) === before ? `"${changed}"` : JSON.stringify(changed)};
		}

		case 'single': {
			return {start, end, replacement: `'${escapeSingle(changed)}'`};
		}

		default: {
			return {start, end, replacement: changed};
		}
	}
};

/**
 * Redacts a multiline flow scalar in its source form to preserve line breaks. If a secret is only detected after
 * folding, the redacted text goes on the first line.
 */
function foldedEdit(text: string, {start, end, style}: Scalar, changed: string, look: Look['text']): Edit {
	const quotes = style === 'plain' ? 0 : 1;
	const source = text.slice(start + quotes, end - quotes);
	const seen = look(source);
	return {start: start + quotes, end: end - quotes, replacement: seen === source ? coverOf(source, changed.replaceAll('\n', ' ')) : seen};
}

function editOf(text: string, look: Look, scalar: Scalar, {leaf, change}: {readonly leaf: Leaf; readonly change: Change}): Edit | null {
	if (change.change === 'none') {
		return null;
	}

	if (change.change === 'cover') {
		return coverEdit(text, scalar, change.fingerprint);
	}

	if (scalar.style === 'block') {
		return blockEdit(text, scalar, look.text);
	}

	return text.slice(scalar.start, scalar.end).includes('\n') ? foldedEdit(text, scalar, change.text, look.text) : flowEdit(text, scalar, leaf.text, change.text);
}

/**
 * Redacts YAML while preserving line numbers. `isBroken` means that part of it could not be parsed and may still
 * contain secrets.
 */
export function redactYaml(text: string, look: Look, path: readonly string[] = []): {readonly text: string; readonly isBroken: boolean} {
	const {documents, scalars, comments, isBroken} = readYaml(text);
	const edits: Edit[] = [];
	for (const document of documents) {
		for (const [leaf, place] of leaves(document, root(path))) {
			const scalar = scalars[leaf.id];
			const edit = scalar === undefined ? null : editOf(text, look, scalar, {leaf, change: look.scalar(leaf, place)});
			if (edit !== null) {
				edits.push(edit);
			}
		}
	}

	for (const {start, end} of comments) {
		const comment = text.slice(start, end);
		const changed = look.text(comment);
		if (changed !== comment) {
			edits.push({start, end, replacement: changed});
		}
	}

	let redacted = '';
	let from = 0;
	for (const {start, end, replacement} of edits.toSorted((a, b) => a.start - b.start)) {
		redacted += text.slice(from, start) + replacement;
		from = end;
	}

	return {text: redacted + text.slice(from), isBroken};
}
