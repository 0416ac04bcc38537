import {parseWordSet} from './word-list.ts';

/** Words that make a key sensitive when they are its main noun, as in `DB_PASSWORD` and `clientSecret`. */
export const sensitiveNouns: ReadonlySet<string> = parseWordSet(`
	password passwords passwd passphrase passcode pwd pass psw pw secret token jwt credential credentials cred creds salt pepper bearer cookie psk mnemonic apikey apikeys
	apitoken secretkey accesskey privatekey authkey sharedkey masterkey encryptionkey signingkey authtoken accesstoken htpasswd pgpass dockerconfigjson dockercfg requirepass
	masterauth masterpass primarypass dbpass dbpwd userpass rootpass adminpass smtppass mailpass mysqlpass sshpass keypass storepass
`);

/** Matches sensitive keys written without separators, such as `dbpassword` and `clientsecret`. */
export const sensitiveSuffixPattern = /(?:password|passwd|passphrase|apikey|secretkey|accesskey|accountkey|encodedkey|privatekey|credentials?|[a-z]{2}pw|[a-z]{3}secret|[a-z]{3}token)$/v;

/** Words before `key` that make it secret: `apiKey`, `tls.key`. */
export const sensitiveKeyQualifiers: ReadonlySet<string> = parseWordSet(`
	api access secret private priv master encryption encrypt decryption signing sign license licence account shared storage ssh auth hmac aes rsa dsa crypt crypto cipher jwt
	jws session cookie deploy webhook activation product subscription function client server tls ssl ca app application integration write ingest ingestion instrumentation
	registration admin gpg pgp preshared unseal recovery seal fernet vapid salt security erlang
`);

/**
 * Nouns that are often harmless (`auth: basic`, `license: MIT`). Their values are masked unless they are plain words.
 */
export const possiblySensitiveNouns: ReadonlySet<string> = parseWordSet('auth authorization authentication session sessionid license licence encryption signing signature sig seed sas pin otp totp nonce secrets tokens cookies kubeconfig');

/** Suffixes that do not change a key's sensitivity, as in `passwordHash` and `SECRET_KEY_BASE`. */
export const neutralKeySuffixes: ReadonlySet<string> = parseWordSet(`
	value val text plain plaintext string str raw data content contents base base64 b64 encoded enc encrypted hash hashed hex env default initial old new prev previous
	current primary secondary backup test prod production dev staging json pem again confirm confirmation
`);

/** Suffixes of keys that describe a secret without containing it, as in `secretName` and `tokenExpirationSeconds`. */
export const metadataKeySuffixes: ReadonlySet<string> = parseWordSet(`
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
export const secretReferencePrefixes: ReadonlySet<string> = parseWordSet(`
	existing pull tls ssl cert certs certificate certificates ca password passwords credential credentials creds cred docker registry registration ingress keystore truststore
	kubeconfig external env key keys ssh config configuration basic override redirect target default license licence envoy
`);

/** Preceding words that make a sensitive noun harmless, as in nginx's `proxy_pass` and the count `max_tokens`. */
export const harmlessPrefixesByNoun: ReadonlyMap<string, ReadonlySet<string>> = new Map([
	['pass', parseWordSet('proxy fastcgi uwsgi scgi grpc memcached first by through test two one')],
	['tokens', parseWordSet('max min num count total limit n new completion context batch input output server')],
	['token', parseWordSet('max min num count total limit n per cancellation continuation page no')],
]);
