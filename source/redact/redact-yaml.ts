import {
	fingerprintPattern,
	formatAllowlistField,
	hasOnlyPlainWords,
	isNumericText,
	isPlaceholderOrReference,
	isPlainLink,
	isPortNumber,
	looksLikeKeyName,
	looksLikeResourceName,
} from './plain-values.ts';
import type {KeySensitivity} from './secret-names.ts';
import {createRootLocation, walkScalars, type NodeLocation, type ScalarNode} from './tree.ts';
import {formatMask} from './types.ts';
import {parseYamlTree, type ScalarRange} from './yaml-tree.ts';

const embeddedFingerprintsPattern = new RegExp(fingerprintPattern.source, 'gu');

/** Embedded files, such as the value of `session.json`, are redacted line by line. */
const isEmbeddedFile = (text: string): boolean => text.includes('\n') || /^[<[{]/u.test(text);

/**
 * Whether the sensitivity of its key requires masking the entire value. Resource names stay readable, except under a
 * password key.
 */
export const shouldMaskValue = (
	sensitivity: KeySensitivity,
	value: string,
	isAllowlisted: (name: string) => boolean,
): boolean => {
	const text = value.trim();
	if (sensitivity === 'none' || isPlaceholderOrReference(text)) {
		return false;
	}

	switch (sensitivity) {
		case 'secret': {
			return true;
		}

		case 'ambiguous': {
			return !isAllowlisted(text);
		}

		case 'reference': {
			return !looksLikeResourceName(text);
		}

		case 'key-name': {
			return !looksLikeKeyName(text) && !isAllowlisted(text) && !isAllowlisted(formatAllowlistField('key', text));
		}

		case 'weak': {
			return (
				!isNumericText(text) &&
				!hasOnlyPlainWords(text.replaceAll(embeddedFingerprintsPattern, 'x')) &&
				!isAllowlisted(text) &&
				!isEmbeddedFile(text) &&
				!isPlainLink(text)
			);
		}

		case 'connection': {
			return !/[/:=]/u.test(text) && !hasOnlyPlainWords(text) && !isPortNumber(text);
		}
	}
};

/** A scalar is left unchanged, replaced by a fingerprint (`cover`), or replaced by text with the same line count. */
export type ScalarChange =
	| {readonly change: 'none'}
	| {readonly change: 'cover'; readonly fingerprint: string}
	| {readonly change: 'text'; readonly text: string};

/** Callbacks that redact scalars and comments. */
export type RedactionVisitor = {
	readonly scalar: (leaf: ScalarNode, location: NodeLocation) => ScalarChange;
	/** Must preserve the line count. */
	readonly text: (text: string) => string;
};

type YamlSourceEdit = {readonly start: number; readonly end: number; readonly replacement: string};

/** Returns the range of a block scalar without surrounding whitespace. */
const findBlockContentRange = (source: string): {readonly from: number; readonly to: number} => {
	const from = source.search(/\S/u);
	return {from: Math.max(0, from), to: source.trimEnd().length};
};

const buildMaskEdit = (text: string, {start, end, style}: ScalarRange, fingerprint: string): YamlSourceEdit => {
	if (style === 'block') {
		const {from, to} = findBlockContentRange(text.slice(start, end));
		return {
			start: start + from,
			end: start + to,
			replacement: formatMask(text.slice(start + from, start + to), fingerprint),
		};
	}

	const quotes = style === 'plain' ? 0 : 1;
	return {
		start: start + quotes,
		end: end - quotes,
		replacement: formatMask(text.slice(start + quotes, end - quotes), fingerprint),
	};
};

/** Redacts a block scalar with its indentation removed, then restores the indentation. */
function buildBlockScalarEdit(
	text: string,
	{start, end}: ScalarRange,
	redact: RedactionVisitor['text'],
): YamlSourceEdit {
	const lines = text.slice(start, end).split('\n');
	let indent = Infinity;

	for (const line of lines) {
		indent = line.trim() === '' ? indent : Math.min(indent, line.search(/\S/u));
	}

	const dedented = lines.map(line => line.slice(indent)).join('\n');
	const redactedBlock = redact(dedented);
	const changed = redactedBlock.split('\n');
	return {
		start,
		end,
		replacement: lines.map((line, index) => line.slice(0, indent) + (changed[index] ?? '')).join('\n'),
	};
}

const escapeSingleQuotes = (text: string): string => text.replaceAll("'", "''");

/** Replaces a single-line scalar, preserving its quoting style. */
const buildFlowScalarEdit = (
	text: string,
	{start, end, style}: ScalarRange,
	before: string,
	changed: string,
): YamlSourceEdit => {
	switch (style) {
		case 'double': {
			return {
				start,
				end,
				replacement: text.slice(start + 1, end - 1) === before ? `"${changed}"` : JSON.stringify(changed),
			};
		}

		case 'single': {
			return {start, end, replacement: `'${escapeSingleQuotes(changed)}'`};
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
function buildMultilineScalarEdit(
	text: string,
	{start, end, style}: ScalarRange,
	changed: string,
	redact: RedactionVisitor['text'],
): YamlSourceEdit {
	const quotes = style === 'plain' ? 0 : 1;
	const source = text.slice(start + quotes, end - quotes);
	const redactedSource = redact(source);
	return {
		start: start + quotes,
		end: end - quotes,
		replacement: redactedSource === source ? formatMask(source, changed.replaceAll('\n', ' ')) : redactedSource,
	};
}

function buildScalarEdit(
	text: string,
	redact: RedactionVisitor,
	scalar: ScalarRange,
	{leaf, change}: {readonly leaf: ScalarNode; readonly change: ScalarChange},
): YamlSourceEdit | null {
	if (change.change === 'none') {
		return null;
	}

	if (change.change === 'cover') {
		return buildMaskEdit(text, scalar, change.fingerprint);
	}

	if (scalar.style === 'block') {
		return buildBlockScalarEdit(text, scalar, redact.text);
	}

	return text.slice(scalar.start, scalar.end).includes('\n')
		? buildMultilineScalarEdit(text, scalar, change.text, redact.text)
		: buildFlowScalarEdit(text, scalar, leaf.text, change.text);
}

/**
 * Redacts YAML while preserving line numbers. `isBroken` means that part of it could not be parsed and may still
 * contain secrets.
 */
export function redactYaml(
	text: string,
	redact: RedactionVisitor,
	path: readonly string[] = [],
): {readonly text: string; readonly isBroken: boolean} {
	const {documents, scalars, comments, isBroken} = parseYamlTree(text);
	const edits: YamlSourceEdit[] = [];
	for (const document of documents) {
		for (const [leaf, location] of walkScalars(document, createRootLocation(path))) {
			const scalar = scalars[leaf.id];
			const edit =
				scalar === undefined
					? null
					: buildScalarEdit(text, redact, scalar, {leaf, change: redact.scalar(leaf, location)});
			if (edit !== null) {
				edits.push(edit);
			}
		}
	}

	for (const {start, end} of comments) {
		const comment = text.slice(start, end);
		const changed = redact.text(comment);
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
