import {looksRandom} from './random.ts';
import {splitKeyIntoWords} from './secret-names.ts';
import type {SecretSpan} from './spans.ts';
import {parseWordSet} from './word-list.ts';

const tokenCandidatePattern = /[\w+\-\/]{20,}={0,2}/gv;

/** Words that label a long hex or base64 string as a digest, revision or ID. */
const digestOrIdWords: ReadonlySet<string> = parseWordSet(`
	digest digests checksum checksums sha sha1 sha256 sha512 md5 commit revision rev hash uid uuid guid etag fingerprint version image tag integrity thumbprint oid trace gitsha gitcommit public pubkey ssh-rsa ssh-ed25519 ecdsa-sha2-nistp256
`);

/** Matches the label and separator before a token, such as `checksum/config: `, `commit ` or `sha256:`. */
const precedingLabelPattern = /(?:^|[\s"'\(,@\[\{])\\*["']?([\w\-.\/]{2,80})\\*["']?(?:\s?[:=@]\s?|\s|@)\\*["']?$/v;

export const isDigestOrIdKey = (name: string): boolean => {
	const words = splitKeyIntoWords(name);
	return digestOrIdWords.has(name.toLowerCase()) || words.at(-1) === 'id' || words.some(word => digestOrIdWords.has(word));
};

const hasDigestOrIdLabel = (before: string): boolean => {
	if (/sha(?:1|256|384|512)[\-:]$/v.test(before)) {
		return true;
	}

	const name = precedingLabelPattern.exec(before)?.[1] ?? '';
	return name !== '' && isDigestOrIdKey(name);
};

const isWordLikeSegment = (segment: string): boolean => /\p{Lowercase_Letter}{3}/v.test(segment) && !looksRandom(segment.padEnd(20, 'a'));

/**
 * Whether the token is a file path: it is absolute or continues a path, and at least half of its segments are words.
 */
const isFilePathToken = (token: string, before: string): boolean => {
	const segments = token.split('/').filter(segment => segment !== '');
	const isRooted = token.startsWith('/') || (token.includes('/') && /[\w.~]\/?$/v.test(before));
	return isRooted && segments.length > 1 && segments.filter(segment => isWordLikeSegment(segment)).length * 2 >= segments.length;
};

/** Whether the token is part of a host name, URL path, image reference or file path. */
const isPartOfAddress = (text: string, start: number, token: string): boolean => {
	const end = start + token.length;
	if (/^\.[\-0-9a-z]+(?:\.[\-0-9a-z]+)*\.[a-z]{2,}/v.test(text.slice(end, end + 120))) {
		return true;
	}

	const before = text.slice(Math.max(0, start - 300), start);
	const url = /:\/\/[^\s"'<>]*$/v.exec(before)?.[0] ?? (before.endsWith(':') && token.startsWith('//') ? '' : null);
	return url === null ? /[\w\-.]\/[\w\-.\/]*:[\w\-.]*$/v.test(before) || isFilePathToken(token, before) : !url.includes('?');
};

/**
 * Finds high-entropy strings, such as keys and tokens of unknown formats, unless their context shows that they are
 * harmless.
 */
export function findRandomTokens(text: string): SecretSpan[] {
	const spans: SecretSpan[] = [];
	for (const {0: token, index: start} of text.matchAll(tokenCandidatePattern)) {
		if (looksRandom(token) && !isPartOfAddress(text, start, token) && !hasDigestOrIdLabel(text.slice(Math.max(0, start - 90), start))) {
			spans.push({start, end: start + token.length, secret: token});
		}
	}

	return spans;
}
