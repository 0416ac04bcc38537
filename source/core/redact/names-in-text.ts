import {getKeySensitivity, sensitiveKeyHintPattern, type KeySensitivity} from './secret-names.ts';

const isNameCharacter = (character: string | undefined): boolean => character !== undefined
	&& ((character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z') || (character >= '0' && character <= '9') || character === '_' || character === '-' || character === '.');

const keySearchDistance = 120;

/** The position of a key in text. `found` is its sensitivity. */
export type KeyMatch = {readonly start: number; readonly end: number; readonly found: KeySensitivity};

/** In annotations, `checksum/NAME` holds a digest and `DOMAIN/NAME-secret` holds the name of a Secret. */
const adjustAnnotationSensitivity = (text: string, start: number, sensitivity: KeySensitivity): KeySensitivity => {
	const before = text[start - 1] === '/' ? text.slice(Math.max(0, start - 80), start) : '';
	if (/checksums?\/$/v.test(before)) {
		return 'none';
	}

	return sensitivity === 'ambiguous' && /[\w\-]\.[a-z]{2,}\/$/v.test(before) ? 'reference' : sensitivity;
};

const expandKeyMatch = (text: string, index: number, length: number): KeyMatch => {
	let start = index;
	while (index - start < keySearchDistance && isNameCharacter(text[start - 1])) {
		start--;
	}

	let end = index + length;
	while (end - index < keySearchDistance && isNameCharacter(text[end])) {
		end++;
	}

	const name = text.slice(start, end).replaceAll(/^[\-.]{1,9}|[\-.]{1,9}$/gv, '');
	return {start, end, found: adjustAnnotationSensitivity(text, start, getKeySensitivity(name))};
};

/** Finds each key that might be sensitive, once. Most turn out to have sensitivity `none`. */
export function * findCandidateKeys(text: string): Generator<KeyMatch> {
	let offset = 0;
	while (offset < text.length) {
		sensitiveKeyHintPattern.lastIndex = offset;
		const match = sensitiveKeyHintPattern.exec(text);
		if (match === null) {
			return;
		}

		const name = expandKeyMatch(text, match.index, match[0].length);
		offset = Math.max(name.end, match.index + 1);
		yield name;
	}
}
