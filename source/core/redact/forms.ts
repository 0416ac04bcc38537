import {stripControl} from '../text/sanitise.ts';
import {base64Of} from './base64.ts';

const percentEncoded = (text: string): string => {
	try {
		return encodeURIComponent(text);
	} catch {
		// A lone surrogate has no percent encoding.
		return text;
	}
};

const jsonEscaped = (text: string): string => JSON.stringify(text).slice(1, -1);

/** Escapes text like Go's JSON encoder, whose output appears in Helm and Kubernetes errors. */
const goEscaped = (text: string): string => jsonEscaped(text).replaceAll(/[&<>]/gv, character => String.raw`\u00${character.codePointAt(0)?.toString(16) ?? ''}`);

/**
 * Lists the encodings in which a secret may appear: verbatim, base64 (both alphabets, also with the newline that `echo`
 * adds), and escaped for JSON (once or twice), YAML, Go or a URL.
 * Base64 padding is omitted, so the caller must match it separately.
 */
export const formsOf = (secret: string): {readonly plain: readonly string[]; readonly encoded: readonly string[]} => {
	const trimmed = secret.trim();
	const escaped = jsonEscaped(trimmed);
	const plain = new Set([
		secret,
		trimmed,
		stripControl(trimmed),
		escaped,
		jsonEscaped(escaped),
		goEscaped(trimmed),
		jsonEscaped(goEscaped(trimmed)),
		percentEncoded(trimmed),
		trimmed.replaceAll('\'', '\'\''),
	]);
	const standard = [base64Of(secret), base64Of(trimmed), base64Of(`${trimmed}\n`)];
	const encoded = new Set([...standard, ...standard.map(form => form.replaceAll('+', '-').replaceAll('/', '_'))]);
	return {plain: [...plain], encoded: [...encoded]};
};
