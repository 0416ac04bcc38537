import {findAssignments} from './assignments.ts';
import {findOnCommands} from './command-secrets.ts';
import {findDumpedData} from './dumped-objects.ts';
import type {KeptNames} from './kept-names.ts';
import type {KnownValues} from './known-values.ts';
import {findPemBlocks} from './pem-blocks.ts';
import {fingerprintPattern} from './plain-values.ts';
import {findRandomTokens} from './random-tokens.ts';
import {findSecretLines} from './secret-lines.ts';
import type {Span} from './spans.ts';
import {findTokens} from './token-shapes.ts';
import {findInUrls} from './urls.ts';

/** The secrets and safe names that the redactor has learned so far. */
export type Knowledge = {
	readonly known: KnownValues;
	readonly kept: KeptNames;
	/** Whether a chart rendered the value at this path of its values only into Secrets. */
	readonly isSecretOnly: (path: readonly string[], text: string) => boolean;
	/** Whether a random-looking string was seen in a field that holds a name, ID or digest. */
	readonly isVouched: (text: string) => boolean;
	readonly vouch: (text: string) => void;
};

const fingerprints = new RegExp(fingerprintPattern.source, 'gv');

/** Includes the brackets. */
const fingerprintLength = 19;

/**
 * Returns the parts of a span that are not already fingerprints. Parts with only whitespace or punctuation are dropped.
 */
const outsideFingerprints = (text: string, span: Span): Span[] => {
	const start = Math.max(0, span.start - fingerprintLength);
	const around = text.slice(start, span.end + fingerprintLength);
	const rests: Span[] = [];
	let from = span.start;
	for (const {index, 0: {length}} of around.matchAll(fingerprints)) {
		const at = start + index;
		if (!(at < span.end && at + length > span.start)) {
			continue;
		}

		rests.push({start: from, end: at, secret: text.slice(from, at)});
		from = at + length;
	}

	return from === span.start && rests.length === 0
		? [span]
		: [...rests, {start: from, end: span.end, secret: text.slice(from, span.end)}].filter(rest => rest.end > rest.start && /[\p{Letter}\p{Number}]/v.test(rest.secret));
};

const withoutFingerprints = (text: string, spans: readonly Span[]): Span[] => text.includes('⟨#')
	? spans.flatMap(span => outsideFingerprints(text, span))
	: [...spans];

/**
 * Finds only known secret values and recognizable formats (tokens, PEM blocks, URL credentials). Used for fields that
 * hold names or digests.
 */
export function findSure(text: string, {known, kept}: Knowledge): Span[] {
	const spans = known.find(text).filter(({start, end}) => !kept.covers(text, start, end));
	for (const find of [findTokens, findPemBlocks, findInUrls]) {
		for (const span of find(text)) {
			spans.push(span);
		}
	}

	return withoutFingerprints(text, spans);
}

function whole(text: string, find: (text: string) => readonly Span[]): readonly Span[] {
	return find(text);
}

/** Finds random-looking tokens that are not known names or IDs. */
function unexplained(text: string, {kept, isVouched}: Knowledge): readonly Span[] {
	const found = findRandomTokens(text);
	return found.filter(({start, end, secret}) => !isVouched(secret) && !kept.covers(text, start, end));
}

/** Finds all secrets in unstructured text, such as a message, log or config file. */
export function findSecrets(text: string, knowledge: Knowledge): Span[] {
	const {kept} = knowledge;
	const spans = findSure(text, knowledge);
	for (const find of [
		findAssignments(text, name => kept.has(name)),
		whole(text, findOnCommands),
		unexplained(text, knowledge),
		whole(text, findDumpedData),
		findSecretLines(text),
	]) {
		for (const span of find) {
			spans.push(span);
		}
	}

	return withoutFingerprints(text, spans);
}

/** Finds Secret data line by line, as a fallback for YAML that parses differently from how it reads. */
export function findSecretData(text: string): Span[] {
	return withoutFingerprints(text, findSecretLines(text));
}
