import {findSecretAssignments} from './assignments.ts';
import {findCommandPasswords} from './command-lines.ts';
import {findSerializedSecretData} from './dumped-objects.ts';
import type {SecretIndex} from './known-values.ts';
import {fingerprintPattern, type NameAllowlist} from './plain-values.ts';
import {findRandomTokens} from './random-tokens.ts';
import {findSecretLines} from './secret-lines.ts';
import {findKnownFormatTokens, findPemBlocks} from './token-formats.ts';
import type {SecretSpan} from './types.ts';
import {findUrlCredentials} from './urls.ts';

/** The secrets and safe names that the redactor has learned so far. */
export type RedactionState = {
	readonly known: SecretIndex;
	readonly kept: NameAllowlist;
	/** Whether a chart rendered the value at this path of its values only into Secrets. */
	readonly isSecretOnly: (path: readonly string[], text: string) => boolean;
	/** Whether a random-looking string was seen in a field that holds a name, ID or digest. */
	readonly isKnownHarmless: (text: string) => boolean;
	readonly markHarmless: (text: string) => void;
};

const existingFingerprintsPattern = new RegExp(fingerprintPattern.source, 'gu');

/** Includes the brackets. */
const maxFingerprintLength = 19;

/**
 * Returns the parts of a span that are not already fingerprints. Parts with only whitespace or punctuation are dropped.
 */
const splitAroundFingerprints = (text: string, span: SecretSpan): SecretSpan[] => {
	const start = Math.max(0, span.start - maxFingerprintLength);
	const excerpt = text.slice(start, span.end + maxFingerprintLength);
	const remainders: SecretSpan[] = [];
	let from = span.start;
	for (const {
		index,
		0: {length},
	} of excerpt.matchAll(existingFingerprintsPattern)) {
		const offset = start + index;
		if (!(offset < span.end && offset + length > span.start)) {
			continue;
		}

		remainders.push({start: from, end: offset, secret: text.slice(from, offset)});
		from = offset + length;
	}

	return from === span.start && remainders.length === 0
		? [span]
		: [...remainders, {start: from, end: span.end, secret: text.slice(from, span.end)}].filter(
				rest => rest.end > rest.start && /[\p{Letter}\p{Number}]/u.test(rest.secret),
			);
};

const excludeFingerprints = (text: string, spans: readonly SecretSpan[]): SecretSpan[] =>
	text.includes('⟨#') ? spans.flatMap(span => splitAroundFingerprints(text, span)) : [...spans];

/**
 * Finds only known secret values and recognizable formats (tokens, PEM blocks, URL credentials). Used for fields that
 * hold names or digests.
 */
export function findDefiniteSecrets(text: string, {known, kept}: RedactionState): SecretSpan[] {
	const spans = known.find(text).filter(({start, end}) => !kept.covers(text, start, end));
	for (const find of [findKnownFormatTokens, findPemBlocks, findUrlCredentials]) {
		for (const span of find(text)) {
			spans.push(span);
		}
	}

	return excludeFingerprints(text, spans);
}

function runSecretFinder(text: string, find: (text: string) => readonly SecretSpan[]): readonly SecretSpan[] {
	return find(text);
}

/** Finds random-looking tokens that are not known names or IDs. */
function findUnknownRandomTokens(
	text: string,
	{kept, isKnownHarmless: isKnownIdentifier}: RedactionState,
): readonly SecretSpan[] {
	const found = findRandomTokens(text);
	return found.filter(({start, end, secret}) => !isKnownIdentifier(secret) && !kept.covers(text, start, end));
}

/** Finds all secrets in unstructured text, such as a message, log or config file. */
export function findSecrets(text: string, state: RedactionState): SecretSpan[] {
	const {kept} = state;
	const spans = findDefiniteSecrets(text, state);
	for (const find of [
		findSecretAssignments(text, name => kept.has(name)),
		runSecretFinder(text, findCommandPasswords),
		findUnknownRandomTokens(text, state),
		runSecretFinder(text, findSerializedSecretData),
		findSecretLines(text),
	]) {
		for (const span of find) {
			spans.push(span);
		}
	}

	return excludeFingerprints(text, spans);
}

/** Finds Secret data line by line, as a fallback for YAML that parses differently from how it reads. */
export function findSecretData(text: string): SecretSpan[] {
	return excludeFingerprints(text, findSecretLines(text));
}
