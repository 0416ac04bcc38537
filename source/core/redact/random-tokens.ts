import {looksRandom} from './random.ts';
import {wordsOf} from './secret-names.ts';
import type {Span} from './spans.ts';
import {wordList} from './word-list.ts';

const run = /[\w+\-\/]{20,}={0,2}/gv;

/** Words that label a long hex or base64 string as a digest, revision or ID. */
const harmlessWords: ReadonlySet<string> = wordList(`
	digest digests checksum checksums sha sha1 sha256 sha512 md5 commit revision rev hash uid uuid guid etag fingerprint version image tag integrity thumbprint oid trace gitsha gitcommit public pubkey ssh-rsa ssh-ed25519 ecdsa-sha2-nistp256
`);

/** Matches the label and separator before a token, such as `checksum/config: `, `commit ` or `sha256:`. */
const nameBefore = /(?:^|[\s"'\(,@\[\{])\\*["']?([\w\-.\/]{2,80})\\*["']?(?:\s?[:=@]\s?|\s|@)\\*["']?$/v;

export const harmlessName = (name: string): boolean => {
	const words = wordsOf(name);
	return harmlessWords.has(name.toLowerCase()) || words.at(-1) === 'id' || words.some(word => harmlessWords.has(word));
};

const isNamedHarmless = (before: string): boolean => {
	if (/sha(?:1|256|384|512)[\-:]$/v.test(before)) {
		return true;
	}

	const name = nameBefore.exec(before)?.[1] ?? '';
	return name !== '' && harmlessName(name);
};

const isCalm = (segment: string): boolean => /\p{Lowercase_Letter}{3}/v.test(segment) && !looksRandom(segment.padEnd(20, 'a'));

/**
 * Whether the token is a file path: it is absolute or continues a path, and at least half of its segments are words.
 */
const isPath = (token: string, before: string): boolean => {
	const segments = token.split('/').filter(segment => segment !== '');
	const isRooted = token.startsWith('/') || (token.includes('/') && /[\w.~]\/?$/v.test(before));
	return isRooted && segments.length > 1 && segments.filter(segment => isCalm(segment)).length * 2 >= segments.length;
};

/** Whether the token is part of a host name, URL path, image reference or file path. */
const isAddress = (text: string, start: number, token: string): boolean => {
	const end = start + token.length;
	if (/^\.[\-0-9a-z]+(?:\.[\-0-9a-z]+)*\.[a-z]{2,}/v.test(text.slice(end, end + 120))) {
		return true;
	}

	const before = text.slice(Math.max(0, start - 300), start);
	const url = /:\/\/[^\s"'<>]*$/v.exec(before)?.[0] ?? (before.endsWith(':') && token.startsWith('//') ? '' : null);
	return url === null ? /[\w\-.]\/[\w\-.\/]*:[\w\-.]*$/v.test(before) || isPath(token, before) : !url.includes('?');
};

/**
 * Finds high-entropy strings, such as keys and tokens of unknown formats, unless their context shows that they are
 * harmless.
 */
export function findRandomTokens(text: string): Span[] {
	const spans: Span[] = [];
	for (const {0: token, index: start} of text.matchAll(run)) {
		if (looksRandom(token) && !isAddress(text, start, token) && !isNamedHarmless(text.slice(Math.max(0, start - 90), start))) {
			spans.push({start, end: start + token.length, secret: token});
		}
	}

	return spans;
}
