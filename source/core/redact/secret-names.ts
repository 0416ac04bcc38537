import {neutralKeySuffixes, harmlessPrefixesByNoun, secretReferencePrefixes, sensitiveSuffixPattern, sensitiveNouns, sensitiveKeyQualifiers, metadataKeySuffixes, possiblySensitiveNouns} from './secret-words.ts';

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
export type KeySensitivity = 'secret' | 'ambiguous' | 'weak' | 'reference' | 'key-name' | 'connection' | 'none';

/** Caching pays off because a cluster has few distinct key names. */
const memoizeByName = <T>(compute: (name: string) => T): ((name: string) => T) => {
	const cache = new Map<string, T>();
	return name => {
		let result = cache.get(name);
		if (result === undefined) {
			if (cache.size > 20_000) {
				cache.clear();
			}

			result = compute(name);
			cache.set(name, result);
		}

		return result;
	};
};

/** Splits a key such as `apiKey`, `API_KEY`, `api-key` or `app.api.key` into lowercase words. */
export const splitKeyIntoWords: (name: string) => readonly string[] = memoizeByName(name => name
	.slice(0, 200)
	.replaceAll(/(?<=[\d\p{Lowercase_Letter}])(?=\p{Uppercase_Letter})/gv, ' ')
	.replaceAll(/(?<=\p{Uppercase_Letter})(?=\p{Uppercase_Letter}\p{Lowercase_Letter})/gv, ' ')
	.toLowerCase()
	.match(/\p{Lowercase_Letter}+|\d+/gv) ?? []);

const digitsOnlyPattern = /^\d+$/v;

/** Drops trailing numbers and qualifiers such as `base64`, so that the key's main noun comes last. */
const dropTrailingQualifiers = (words: readonly string[]): readonly string[] => {
	let end = words.length;
	while (end > 1 && (digitsOnlyPattern.test(words[end - 1] ?? '') || neutralKeySuffixes.has(words[end - 1] ?? ''))) {
		end--;
	}

	return words.slice(0, end);
};

const isSecretWord = (word: string): boolean => sensitiveNouns.has(word) || sensitiveSuffixPattern.test(word);

const classifyKeyQualifier = (previousWord: string): KeySensitivity => {
	if (previousWord === 'secret') {
		return 'key-name';
	}

	if (sensitiveKeyQualifiers.has(previousWord)) {
		return 'secret';
	}

	return isSecretWord(previousWord) ? 'key-name' : 'none';
};

const classifyMainNoun = (noun: string, previousWord: string, precedingWords: readonly string[]): KeySensitivity => {
	if (harmlessPrefixesByNoun.get(noun)?.has(previousWord) === true) {
		return 'none';
	}

	if (noun === 'key' || noun === 'keys') {
		return classifyKeyQualifier(previousWord);
	}

	const isConnectionString = ['dsn', 'connstr', 'connectionstring'].includes(noun) || (['connection', 'conn'].includes(previousWord) && ['string', 'str'].includes(noun));
	if (isConnectionString || noun === 'webhook' || (['url', 'uri'].includes(noun) && ['webhook', 'hook'].includes(previousWord))) {
		return 'connection';
	}

	if (noun === 'id' && previousWord === 'secret') {
		return 'weak';
	}

	if ((noun === 'secret' || noun === 'secrets') && precedingWords.some(word => secretReferencePrefixes.has(word))) {
		return 'reference';
	}

	if (['secret', 'credential', 'credentials', 'cred', 'creds', 'token'].includes(noun)) {
		return 'ambiguous';
	}

	if (isSecretWord(noun)) {
		return 'secret';
	}

	return possiblySensitiveNouns.has(noun) ? 'weak' : 'none';
};

const classifyKeyWords = (name: string): KeySensitivity => {
	const allWords = splitKeyIntoWords(name);
	const lastWordSensitivity = classifyMainNoun(allWords.at(-1) ?? '', allWords.at(-2) ?? '', allWords.slice(0, -1));
	if (lastWordSensitivity !== 'none') {
		return lastWordSensitivity;
	}

	const words = dropTrailingQualifiers(allWords);
	const noun = words.at(-1) ?? '';
	const sensitivity = words.length === allWords.length ? 'none' : classifyMainNoun(noun, words.at(-2) ?? '', words.slice(0, -1));
	if (sensitivity !== 'none' || metadataKeySuffixes.has(allWords.at(-1) ?? '')) {
		return sensitivity;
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
const classifyKeyWithCase = (name: string): KeySensitivity => {
	const sensitivity = classifyKeyWords(name);
	return sensitivity === 'key-name' && /secret/iv.test(name) && name === name.toUpperCase() ? 'secret' : sensitivity;
};

export const getKeySensitivity: (name: string) => KeySensitivity = memoizeByName(name => name.length > 200 ? 'none' : classifyKeyWithCase(name));

/** A fast prefilter for keys that might be sensitive. Set `lastIndex` before each use. */
export const sensitiveKeyHintPattern = /pass|pwd|psw|pw\b|secret|token|key|auth|cred|dsn|conn|salt|pepper|bearer|cookie|session|jwt|licen[cs]e|encrypt|sign|seed|\bsas|\bpin|otp|nonce|hook|kubeconfig|docker|mnemonic|psk/giv;
