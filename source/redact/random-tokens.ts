import {parseWordSet, splitKeyIntoWords} from './secret-names.ts';
import type {SecretSpan} from './types.ts';

const uuidPattern = /^\p{ASCII_Hex_Digit}{8}(?:-\p{ASCII_Hex_Digit}{4}){3}-\p{ASCII_Hex_Digit}{12}$/u;

/** Matches a timestamp such as `20261130T023800Z`. */
const compactTimestampPattern = /^(?:19|20)\d{6}T\d{6}Z?\d*$/u;

/** Requires at least 25% vowels and no run of five consonants. */
const isPronounceable = (letters: string): boolean => {
	const vowels = letters.match(/[aeiouy]/giu)?.length ?? 0;
	return vowels / letters.length >= 0.25 && !/[^aeiouy]{5}/iu.test(letters);
};

/** Returns the fraction of the text that consists of pronounceable words. */
const measureWordFraction = (text: string, pattern: RegExp): number => {
	let length = 0;
	for (const [letters] of text.matchAll(pattern)) {
		length += isPronounceable(letters) ? letters.length : 0;
	}

	return length / text.length;
};

type CharacterClass = 'digit' | 'small' | 'capital';

const getCharacterClass = (character: string): CharacterClass => {
	if (character <= '9') {
		return 'digit';
	}

	return character >= 'a' ? 'small' : 'capital';
};

/**
 * Measures how often the text switches between uppercase letters, lowercase letters and digits, and which of them
 * occur.
 */
const measureClassTransitions = (
	text: string,
): {readonly rate: number; readonly kinds: ReadonlySet<CharacterClass>} => {
	const kinds = new Set<CharacterClass>();
	let changes = -1;
	let last: CharacterClass | null = null;
	for (const character of text) {
		const kind = getCharacterClass(character);
		if (kind === last) {
			continue;
		}

		changes++;
		kinds.add(kind);
		last = kind;
	}

	return {rate: changes / (text.length - 1), kinds};
};

const camelCaseWordPattern = /\p{Uppercase_Letter}?\p{Lowercase_Letter}{3,}/gu;

/**
 * Whether character classes alternate as often as in random text. Random base62 switches at 62% of positions,
 * `requiredDuringScheduling` at 17%.
 * `minRate` applies to text that contains all three classes.
 */
const hasRandomTransitions = (text: string, minRate: number): boolean => {
	const {rate, kinds} = measureClassTransitions(text);
	if (kinds.size === 3) {
		return rate > minRate && measureWordFraction(text, camelCaseWordPattern) < 0.4;
	}

	if (kinds.size < 2 || text.length < 20) {
		return false;
	}

	return kinds.has('digit')
		? rate > 0.15 && measureWordFraction(text, /\p{Letter}{4,}/gu) < 0.55
		: rate > 0.36 && measureWordFraction(text, camelCaseWordPattern) < 0.4;
};

/** Long text is evaluated in chunks, since every part of a base64 archive looks random. */
const entropyChunkLength = 4096;

const splitEntropyChunks = (text: string): readonly string[] => {
	const count = Math.max(Math.floor(text.length / entropyChunkLength), 1);
	return Array.from({length: count}, (_, index) =>
		text.slice(index * entropyChunkLength, index === count - 1 ? text.length : (index + 1) * entropyChunkLength),
	);
};

const isLongHexString = (segment: string): boolean =>
	segment.length >= 24 &&
	/^\p{ASCII_Hex_Digit}+$/u.test(segment) &&
	/\d/u.test(segment) &&
	/\p{Letter}/u.test(segment);

/**
 * Whether a string of at least 20 letters, digits and `+ / _ - =` looks like a key or token, rather than words, a UID
 * or a name with a hash suffix.
 * Hashes in Kubernetes names (up to 10 characters) and cloud resource IDs (up to 17 hex digits) do not count as random.
 */
export const looksRandom = (token: string): boolean => {
	if (token.length < 20 || uuidPattern.test(token) || compactTimestampPattern.test(token)) {
		return false;
	}

	const segments = token.split(/[+\-/=_]+/u);
	if (
		segments.some(
			segment =>
				segment.length >= 13 &&
				(isLongHexString(segment) ||
					splitEntropyChunks(segment).some(chunk => hasRandomTransitions(chunk, 0.34))),
		)
	) {
		return true;
	}

	const joined = segments.join('');
	return (
		joined.length >= 18 &&
		joined.length < token.length &&
		hasRandomTransitions(joined, 0.42) &&
		!segments.some(segment => /^\p{Uppercase_Letter}?\p{Lowercase_Letter}{3,}$/u.test(segment))
	);
};

const tokenCandidatePattern = /[\w+\-/]{20,}={0,2}/gu;

/** Words that label a long hex or base64 string as a digest, revision or ID. */
const digestOrIdWords: ReadonlySet<string> = parseWordSet(`
	digest digests checksum checksums sha sha1 sha256 sha512 md5 commit revision rev hash uid uuid guid etag fingerprint version image tag integrity thumbprint oid trace gitsha gitcommit public pubkey ssh-rsa ssh-ed25519 ecdsa-sha2-nistp256
`);

/** Matches the label and separator before a token, such as `checksum/config: `, `commit ` or `sha256:`. */
const precedingLabelPattern = /(?:^|[\s"'(,@[{])\\*["']?([\w\-./]{2,80})\\*["']?(?:\s?[:=@]\s?|\s|@)\\*["']?$/u;

export const isDigestOrIdKey = (name: string): boolean => {
	const words = splitKeyIntoWords(name);
	return (
		digestOrIdWords.has(name.toLowerCase()) ||
		words.at(-1) === 'id' ||
		words.some(word => digestOrIdWords.has(word))
	);
};

const hasDigestOrIdLabel = (before: string): boolean => {
	if (/sha(?:1|256|384|512)[-:]$/u.test(before)) {
		return true;
	}

	const name = precedingLabelPattern.exec(before)?.[1] ?? '';
	return name !== '' && isDigestOrIdKey(name);
};

const isWordLikeSegment = (segment: string): boolean =>
	/\p{Lowercase_Letter}{3}/u.test(segment) && !looksRandom(segment.padEnd(20, 'a'));

/**
 * Whether the token is a file path: it is absolute or continues a path, and at least half of its segments are words.
 */
const isFilePathToken = (token: string, before: string): boolean => {
	const segments = token.split('/').filter(segment => segment !== '');
	const isRooted = token.startsWith('/') || (token.includes('/') && /[\w.~]\/?$/u.test(before));
	return (
		isRooted &&
		segments.length > 1 &&
		segments.filter(segment => isWordLikeSegment(segment)).length * 2 >= segments.length
	);
};

/** Whether the token is part of a host name, URL path, image reference or file path. */
const isPartOfAddress = (text: string, start: number, token: string): boolean => {
	const end = start + token.length;
	if (/^\.[-0-9a-z]+(?:\.[-0-9a-z]+)*\.[a-z]{2,}/u.test(text.slice(end, end + 120))) {
		return true;
	}

	const before = text.slice(Math.max(0, start - 300), start);
	const url = /:\/\/[^\s"'<>]*$/u.exec(before)?.[0] ?? (before.endsWith(':') && token.startsWith('//') ? '' : null);
	return url === null
		? /[\w\-.]\/[\w\-./]*:[\w\-.]*$/u.test(before) || isFilePathToken(token, before)
		: !url.includes('?');
};

/**
 * Finds high-entropy strings, such as keys and tokens of unknown formats, unless their context shows that they are
 * harmless.
 */
export function findRandomTokens(text: string): SecretSpan[] {
	const spans: SecretSpan[] = [];
	for (const {0: token, index: start} of text.matchAll(tokenCandidatePattern)) {
		if (
			looksRandom(token) &&
			!isPartOfAddress(text, start, token) &&
			!hasDigestOrIdLabel(text.slice(Math.max(0, start - 90), start))
		) {
			spans.push({start, end: start + token.length, secret: token});
		}
	}

	return spans;
}
