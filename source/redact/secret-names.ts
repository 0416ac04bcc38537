/** Parses a whitespace-separated list of words. */
export const parseWordSet = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/u));

/** Words that make a key sensitive when they are its main noun, as in `DB_PASSWORD` and `clientSecret`. */
const sensitiveNouns: ReadonlySet<string> = parseWordSet(`
	password passwords passwd passphrase passcode pwd pass psw pw secret token jwt credential credentials cred creds salt pepper bearer cookie psk mnemonic apikey apikeys
	apitoken secretkey accesskey privatekey authkey sharedkey masterkey encryptionkey signingkey authtoken accesstoken htpasswd pgpass dockerconfigjson dockercfg requirepass
	masterauth masterpass primarypass dbpass dbpwd userpass rootpass adminpass smtppass mailpass mysqlpass sshpass keypass storepass
`);

/** Matches sensitive keys written without separators, such as `dbpassword` and `clientsecret`. */
const sensitiveSuffixPattern =
	/(?:password|passwd|passphrase|apikey|secretkey|accesskey|accountkey|encodedkey|privatekey|credentials?|[a-z]{2}pw|[a-z]{3}secret|[a-z]{3}token)$/u;

/** Words before `key` that make it secret: `apiKey`, `tls.key`. */
const sensitiveKeyQualifiers: ReadonlySet<string> = parseWordSet(`
	api access secret private priv master encryption encrypt decryption signing sign license licence account shared storage ssh auth hmac aes rsa dsa crypt crypto cipher jwt
	jws session cookie deploy webhook activation product subscription function client server tls ssl ca app application integration write ingest ingestion instrumentation
	registration admin gpg pgp preshared unseal recovery seal fernet vapid salt security erlang nonce
`);

/**
 * Nouns that are often harmless (`auth: basic`, `license: MIT`). Their values are masked unless they are plain words.
 */
const possiblySensitiveNouns: ReadonlySet<string> = parseWordSet(
	'auth authorization authentication session sessionid license licence encryption signing signature sig seed ' +
		'sas pin otp totp nonce secrets tokens cookies kubeconfig',
);

/** Suffixes that do not change a key's sensitivity, as in `passwordHash` and `SECRET_KEY_BASE`. */
const neutralKeySuffixes: ReadonlySet<string> = parseWordSet(`
	value val text plain plaintext string str raw data content contents base base64 b64 encoded enc encrypted hash hashed hex env default initial old new prev previous
	current primary secondary backup test prod production dev staging json pem again confirm confirmation
`);

/** Suffixes of keys that describe a secret without containing it, as in `secretName` and `tokenExpirationSeconds`. */
const metadataKeySuffixes: ReadonlySet<string> = parseWordSet(`
	name names ref refs reference references path paths file files filename dir directory folder mount mounts url urls uri endpoint endpoints host hostname port enabled
	enable disabled disable create created required optional type types kind method methods mode policy strategy format algorithm alg ttl expiry expiration expire expires
	seconds minutes hours days duration timeout interval age lifetime period length size count limit max min issuer audience audiences aud namespace namespaces ns header
	headers field fields selector provider providers class store backend engine version review reviews template templates prefix suffix rotation rotate id ids user users
	username annotations annotation labels label update updates updater generator generate manager controller operator driver server service account group groups role roles
	scope scopes claim claims request requests rule rules check checks validation verify validator hint prompt title description message error source sources target volume
	volumes item items index property permission permissions encoding cost rounds iterations reset change changed state status sync plugin plugins cache grace leeway skew
	bucket table column schema database realm resource resources configmap projection exists domain secure samesite entropy charset complexity strength restrict hasher level
	webhook config configuration settings options option opts client info metadata stdin secretname pod api proxy via location
`);

/** Words before `secret` that say it is a reference to a Secret: `existingSecret`, `imagePullSecret`. */
const secretReferencePrefixes: ReadonlySet<string> = parseWordSet(`
	existing pull tls ssl cert certs certificate certificates ca password passwords credential credentials creds cred docker registry registration ingress keystore truststore
	kubeconfig external env key keys ssh config configuration basic override redirect target default license licence envoy
`);

/** Preceding words that make a sensitive noun harmless, as in nginx's `proxy_pass` and the count `max_tokens`. */
const harmlessPrefixesByNoun: ReadonlyMap<string, ReadonlySet<string>> = new Map([
	['pass', parseWordSet('proxy fastcgi uwsgi scgi grpc memcached first by through test two one')],
	['tokens', parseWordSet('max min num count total limit n new completion context batch input output server')],
	['token', parseWordSet('max min num count total limit n per cancellation continuation page no')],
]);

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
export const splitKeyIntoWords: (name: string) => readonly string[] = memoizeByName(
	name =>
		name
			.slice(0, 200)
			.replaceAll(/(?<=[\d\p{Lowercase_Letter}])(?=\p{Uppercase_Letter})/gu, ' ')
			.replaceAll(/(?<=\p{Uppercase_Letter})(?=\p{Uppercase_Letter}\p{Lowercase_Letter})/gu, ' ')
			.toLowerCase()
			.match(/\p{Lowercase_Letter}+|\d+/gu) ?? [],
);

const settingNouns = parseWordSet('region zone protocol scheme sslmode db dbname project cluster email');

/** Whether the key names something other than a credential, as `host`, `logLevel` and `client_id` do. */
export function describesSetting(name: string): boolean {
	const noun = splitKeyIntoWords(name).at(-1) ?? '';
	return metadataKeySuffixes.has(noun) || settingNouns.has(noun);
}

const digitsOnlyPattern = /^\d+$/u;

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
		// WordPress signs its cookies with `LOGGED_IN_KEY`.
		return precedingWords.slice(-2).join(' ') === 'logged in' ? 'secret' : classifyKeyQualifier(previousWord);
	}

	const isConnectionString =
		['dsn', 'connstr', 'connectionstring'].includes(noun) ||
		(['connection', 'conn'].includes(previousWord) && ['string', 'str'].includes(noun));
	if (
		isConnectionString ||
		noun === 'webhook' ||
		(['url', 'uri'].includes(noun) && ['webhook', 'hook'].includes(previousWord))
	) {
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
	const sensitivity =
		words.length === allWords.length ? 'none' : classifyMainNoun(noun, words.at(-2) ?? '', words.slice(0, -1));
	if (sensitivity !== 'none' || metadataKeySuffixes.has(allWords.at(-1) ?? '')) {
		return sensitivity;
	}

	// The main noun can also come first, as in `PASSWORD_ADMIN` and `TOKEN_GITHUB`.
	if (/^(?:pass(?:word|wd|phrase|code)|pwd)s?$/u.test(words[0] ?? '')) {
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
	return sensitivity === 'key-name' && /secret/iu.test(name) && name === name.toUpperCase() ? 'secret' : sensitivity;
};

export const getKeySensitivity: (name: string) => KeySensitivity = memoizeByName(name =>
	name.length > 200 ? 'none' : classifyKeyWithCase(name),
);

/** A fast prefilter for keys that might be sensitive. Set `lastIndex` before each use. */
export const sensitiveKeyHintPattern =
	/pass|pwd|psw|pw\b|secret|token|key|auth|cred|dsn|conn|salt|pepper|bearer|cookie|session|jwt|licen[cs]e|encrypt|sign|seed|\bsas|\bpin|otp|nonce|hook|kubeconfig|docker|mnemonic|psk/giu;
