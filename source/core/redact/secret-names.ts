import {addedWords, harmlessBefore, referenceKinds, secretEndings, secretHeads, secretKeyKinds, structuralWords, weakHeads} from './secret-words.ts';

/**
 * How the value under a key is treated.
 * - `secret`: masked.
 * - `ambiguous`: masked unless it is a known resource name.
 * - `weak`: masked unless it is plain words or a number.
 * - `reference`: kept if it looks like the name of a Secret.
 * - `key-name`: kept if it looks like the name of a key in a Secret.
 * - `connection`: a connection string or webhook URL, whose host stays readable.
 * - `none`: not sensitive.
 */
export type NameClass = 'secret' | 'ambiguous' | 'weak' | 'reference' | 'key-name' | 'connection' | 'none';

/** Caching pays off because a cluster has few distinct key names. */
const remembering = <T>(make: (name: string) => T): ((name: string) => T) => {
	const known = new Map<string, T>();
	return name => {
		let result = known.get(name);
		if (result === undefined) {
			if (known.size > 20_000) {
				known.clear();
			}

			result = make(name);
			known.set(name, result);
		}

		return result;
	};
};

/** Splits a key such as `apiKey`, `API_KEY`, `api-key` or `app.api.key` into lowercase words. */
export const wordsOf: (name: string) => readonly string[] = remembering(name => name
	.slice(0, 200)
	.replaceAll(/(?<=[\d\p{Lowercase_Letter}])(?=\p{Uppercase_Letter})/gv, ' ')
	.replaceAll(/(?<=\p{Uppercase_Letter})(?=\p{Uppercase_Letter}\p{Lowercase_Letter})/gv, ' ')
	.toLowerCase()
	.match(/\p{Lowercase_Letter}+|\d+/gv) ?? []);

const digits = /^\d+$/v;

/** Drops trailing numbers and qualifiers such as `base64`, so that the key's main noun comes last. */
const upToHead = (words: readonly string[]): readonly string[] => {
	let end = words.length;
	while (end > 1 && (digits.test(words[end - 1] ?? '') || addedWords.has(words[end - 1] ?? ''))) {
		end--;
	}

	return words.slice(0, end);
};

const isSecretWord = (word: string): boolean => secretHeads.has(word) || secretEndings.test(word);

const classOfKey = (before: string): NameClass => {
	if (before === 'secret') {
		return 'key-name';
	}

	if (secretKeyKinds.has(before)) {
		return 'secret';
	}

	return isSecretWord(before) ? 'key-name' : 'none';
};

const classOfHead = (head: string, before: string, earlier: readonly string[]): NameClass => {
	if (harmlessBefore.get(head)?.has(before) === true) {
		return 'none';
	}

	if (head === 'key' || head === 'keys') {
		return classOfKey(before);
	}

	const isString = ['dsn', 'connstr', 'connectionstring'].includes(head) || (['connection', 'conn'].includes(before) && ['string', 'str'].includes(head));
	if (isString || head === 'webhook' || (['url', 'uri'].includes(head) && ['webhook', 'hook'].includes(before))) {
		return 'connection';
	}

	if (head === 'id' && before === 'secret') {
		return 'weak';
	}

	if ((head === 'secret' || head === 'secrets') && earlier.some(word => referenceKinds.has(word))) {
		return 'reference';
	}

	if (['secret', 'credential', 'credentials', 'cred', 'creds', 'token'].includes(head)) {
		return 'ambiguous';
	}

	if (isSecretWord(head)) {
		return 'secret';
	}

	return weakHeads.has(head) ? 'weak' : 'none';
};

const classify = (name: string): NameClass => {
	const all = wordsOf(name);
	const whole = classOfHead(all.at(-1) ?? '', all.at(-2) ?? '', all.slice(0, -1));
	if (whole !== 'none') {
		return whole;
	}

	const words = upToHead(all);
	const head = words.at(-1) ?? '';
	const found = words.length === all.length ? 'none' : classOfHead(head, words.at(-2) ?? '', words.slice(0, -1));
	if (found !== 'none' || structuralWords.has(all.at(-1) ?? '')) {
		return found;
	}

	// The main noun can also come first, as in `PASSWORD_ADMIN` and `TOKEN_GITHUB`.
	if (/^(?:pass(?:word|wd|phrase|code)|pwd)s?$/v.test(words[0] ?? '')) {
		return 'secret';
	}

	return words.length > 1 && words.slice(0, -1).some(word => isSecretWord(word)) ? 'weak' : 'none';
};

/**
 * The environment variable `SECRET_KEY` holds a secret, whereas the chart value `secretKey` often names a key in a
 * Secret.
 */
const classifySpelling = (name: string): NameClass => {
	const found = classify(name);
	return found === 'key-name' && /secret/iv.test(name) && name === name.toUpperCase() ? 'secret' : found;
};

export const nameClass: (name: string) => NameClass = remembering(name => name.length > 200 ? 'none' : classifySpelling(name));

/** A fast prefilter for keys that might be sensitive. Set `lastIndex` before each use. */
export const secretHint = /pass|pwd|psw|pw\b|secret|token|key|auth|cred|dsn|conn|salt|pepper|bearer|cookie|session|jwt|licen[cs]e|encrypt|sign|seed|\bsas|\bpin|otp|nonce|hook|kubeconfig|docker|mnemonic|psk/giv;
