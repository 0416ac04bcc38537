import {stripControlCharacters} from '../text/sanitise.ts';
import {encodeUnpaddedBase64} from './base64.ts';

const percentEncode = (text: string): string => {
	try {
		return encodeURIComponent(text);
	} catch {
		// A lone surrogate has no percent encoding.
		return text;
	}
};

const escapeJsonString = (text: string): string => JSON.stringify(text).slice(1, -1);

/** Escapes text like Go's JSON encoder, whose output appears in Helm and Kubernetes errors. */
const escapeGoJsonString = (text: string): string => escapeJsonString(text).replaceAll(/[&<>]/gv, character => String.raw`\u00${character.codePointAt(0)?.toString(16) ?? ''}`);

/**
 * Lists the encodings in which a secret may appear: verbatim, base64 (both alphabets, also with the newline that `echo`
 * adds), and escaped for JSON (once or twice), YAML, Go or a URL.
 * Base64 padding is omitted, so the caller must match it separately.
 */
export const listSecretEncodings = (secret: string): {readonly plain: readonly string[]; readonly encoded: readonly string[]} => {
	const trimmed = secret.trim();
	const escaped = escapeJsonString(trimmed);
	const plain = new Set([
		secret,
		trimmed,
		stripControlCharacters(trimmed),
		escaped,
		escapeJsonString(escaped),
		escapeGoJsonString(trimmed),
		escapeJsonString(escapeGoJsonString(trimmed)),
		percentEncode(trimmed),
		trimmed.replaceAll('\'', '\'\''),
	]);
	const standard = [encodeUnpaddedBase64(secret), encodeUnpaddedBase64(trimmed), encodeUnpaddedBase64(`${trimmed}\n`)];
	const encoded = new Set([...standard, ...standard.map(form => form.replaceAll('+', '-').replaceAll('/', '_'))]);
	return {plain: [...plain], encoded: [...encoded]};
};
