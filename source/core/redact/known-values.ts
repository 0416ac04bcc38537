/* eslint-disable unicorn/prefer-code-point -- texts are compared by UTF-16 units, as positions in them count */
import {withoutPadding} from './base64.ts';
import {formsOf} from './forms.ts';
import type {Span} from './spans.ts';
import {isPlainVocabulary} from './vocabulary.ts';

/** Shorter secrets are masked only in the field that defines them, not wherever they occur. */
const shortest = 8;

/** A prefix of this length counts as a match, so that truncated secrets are found too. */
const enough = 64;

/** An index of known secret values that finds them in any text. */
export type KnownValues = {
	/** Adds a secret. Returns true if it was new. */
	readonly add: (secret: string) => boolean;
	/** Maps any encoding of a known secret back to that secret. Other text is only trimmed. */
	readonly canonical: (text: string) => string;
	/** Finds all known secrets. The running time depends on the text's length and barely on the number of secrets. */
	readonly find: (text: string) => Span[];
};

type Form = {readonly text: string; readonly secret: string; readonly encoded: boolean};

/** Size of the hash filter that uses the next four characters to rule out offsets where no secret starts. */
const bucketCount = 0x1_00_00;

const bucketOf = (text: string, index: number): number =>
	(text.charCodeAt(index) + (text.charCodeAt(index + 1) * 131) + (text.charCodeAt(index + 2) * 8191) + (text.charCodeAt(index + 3) * 57_413)) % bucketCount;

const isLetter = (code: number): boolean => (code >= 97 && code <= 122) || (code >= 65 && code <= 90);
const isDigit = (code: number): boolean => code >= 48 && code <= 57;

/**
 * Words and numbers must match in full: `postgres` does not match in `postgresql`. Returns a test for characters that
 * would continue the token, or null if no boundary is required.
 */
const standsAlone = (form: string): ((code: number) => boolean) | null => {
	if (/^\p{Letter}{1,15}$/v.test(form)) {
		return isLetter;
	}

	return /^\d+$/v.test(form) ? isDigit : null;
};

/** Whether the word ending at `end` is a mapping key or URL scheme. */
const isKeyPlace = (text: string, end: number): boolean => /^\\*["']?\s?(?::|=(?!=))/v.test(text.slice(end, end + 8));

/** Returns how many characters match. The first `minIndexedSecretLength` are assumed to be equal. */
const agreement = (text: string, start: number, form: string): number => {
	let length = Math.min(shortest, form.length);
	while (length < form.length && text.charCodeAt(start + length) === form.charCodeAt(length)) {
		length++;
	}

	return length;
};

export const createKnownValues = (): KnownValues => {
	const forms = new Map<string, Form>();
	const byStart = new Map<string, Form[]>();
	const buckets = new Uint8Array(bucketCount);

	const addForm = (text: string, secret: string, encoded: boolean): void => {
		if (text.length < shortest || forms.has(text)) {
			return;
		}

		const form = {text, secret, encoded};
		forms.set(text, form);
		const start = text.slice(0, shortest);
		const same = byStart.get(start) ?? [];
		same.push(form);
		same.sort((a, b) => b.text.length - a.text.length);
		byStart.set(start, same);
		buckets[bucketOf(text, 0)] = 1;
	};

	const matchAt = (text: string, start: number): Span | null => {
		const candidates = byStart.get(text.slice(start, start + shortest));
		for (const {text: form, secret, encoded} of candidates ?? []) {
			const length = agreement(text, start, form);
			if (length < form.length && length < enough) {
				continue;
			}

			let end = start + length;
			const alone = encoded ? null : standsAlone(form);
			if (alone !== null && (alone(text.charCodeAt(start - 1)) || alone(text.charCodeAt(end)) || (alone === isLetter && isKeyPlace(text, end)))) {
				continue;
			}

			if (encoded) {
				end += /^={1,2}/v.exec(text.slice(end, end + 2))?.[0].length ?? 0;
			}

			return {start, end, secret: length < form.length ? text.slice(start, end) : secret};
		}

		return null;
	};

	return {
		add(secret) {
			const trimmed = secret.trim();
			if (trimmed.length < shortest || forms.has(trimmed) || isPlainVocabulary(trimmed)) {
				return false;
			}

			const {plain, encoded} = formsOf(secret);
			for (const text of plain) {
				addForm(text, trimmed, false);
			}

			for (const text of encoded) {
				addForm(text, trimmed, true);
			}

			return true;
		},
		canonical(text) {
			const trimmed = text.trim();
			return forms.get(trimmed)?.secret ?? forms.get(withoutPadding(trimmed))?.secret ?? trimmed;
		},
		find(text) {
			const spans: Span[] = [];
			if (forms.size === 0) {
				return spans;
			}

			for (let index = 0; index <= text.length - shortest; index++) {
				if (buckets[bucketOf(text, index)] !== 1) {
					continue;
				}

				const span = matchAt(text, index);
				if (span === null) {
					continue;
				}

				spans.push(span);
				index = span.end - 1;
			}

			return spans;
		},
	};
};
