import {describe, expect, it} from 'vitest';
import {getKeySensitivity, splitKeyIntoWords} from '../../source/redact/secret-names.ts';

const words = (text: string): string[] => text.trim().split(/\s+/v);

describe('splitKeyIntoWords', () => {
	it.each([
		['apiKey', ['api', 'key']],
		['APIKey', ['api', 'key']],
		['API_KEY', ['api', 'key']],
		['x-api-key', ['x', 'api', 'key']],
		['spring.datasource.password', ['spring', 'datasource', 'password']],
		['OAuth2Token1', ['o', 'auth', '2', 'token', '1']],
		['', []],
	])('splits %j', (name, expected) => {
		expect(splitKeyIntoWords(name)).toEqual(expected);
	});
});

describe('getKeySensitivity', () => {
	it.each(
		words(`
		password passwd pwd pass DB_PASS smtpPass passphrase API_KEY apiKey api-key apikey accessKey AWS_SECRET_ACCESS_KEY privateKey private_key SECRET_KEY_BASE passwordHash ADMIN_PASSWORD_1
		PASSWORD_ADMIN dbpassword tls.key signingKey encryption_key licenseKey salt pepper cookie MYSQL_ROOT_PASSWORD spring.datasource.password redis-password PGPASSWORD DJANGO_SECRET_KEY
		sharedAccessKey AccountKey .dockerconfigjson users.htpasswd hmacKey rootPassword APP_KEY adminPasswordBase64 requirepass sessionKey --password keyStorePassword jwt adminPasswords
	`),
	)('classifies %s as secret', name => {
		expect(getKeySensitivity(name)).toBe('secret');
	});

	it.each(
		words(`
		secret clientSecret token credentials clientsecret accesstoken cookieSecret jwtSecret tokenSecret webhookSecret authToken bearer_token github_token GITHUB_TOKEN TOKEN_1 secret-value vaultToken
	`),
	)('classifies %s as secret or ambiguous', name => {
		expect(['secret', 'ambiguous']).toContain(getKeySensitivity(name));
	});

	it.each(words('existingSecret imagePullSecret imagePullSecrets tlsSecret credentialsSecret registry-secret'))(
		'classifies %s as a Secret reference',
		name => {
			expect(getKeySensitivity(name)).toBe('reference');
		},
	);

	it.each(words('passwordSecretKey secretKey existingSecretPasswordKey adminPasswordKey tokenKey'))(
		'classifies %s as a possible Secret key name',
		name => {
			expect(getKeySensitivity(name)).toBe('key-name');
		},
	);

	it.each(
		words(
			'auth session license encryption signature seed sas pin secrets tokens kubeconfig SECRET_THING TOKEN_GITHUB',
		),
	)('classifies %s as a weak indicator', name => {
		expect(getKeySensitivity(name)).toBe('weak');
	});

	it.each(words('dsn SENTRY_DSN connectionString AZURE_STORAGE_CONNECTION_STRING connStr webhookUrl slack_webhook'))(
		'classifies %s as a connection string',
		name => {
			expect(getKeySensitivity(name)).toBe('connection');
		},
	);

	it.each(
		words(`
		secretName secretKeyRef.name tokenReview keepAlive author passthrough tokenExpirationSeconds tokenUrl authUrl authMode passwordFile POSTGRES_PASSWORD_FILE secretNamespace proxy_pass maxTokens
		max_tokens bypass compass tokenizer secretStoreRef publicKey primaryKey partitionKey key name username sessionAffinity accessKeyId clientId credentialsProvider secretProviderClass keyboard monkey
		turnkey design assign signal license-file secretRotation tokenTTL passwordPolicy authorName tokens_per_second oauth2 hostKeyAlgorithms seedlings spinning opinion signInUrl connectionTimeout
		maxConnections connector hookDeletePolicy cookieDomain cookieSecure sessionTimeout passwordLength hash_bucket_size constructor __proto__ toString hasOwnProperty
	`),
	)('classifies %s as not sensitive', name => {
		expect(getKeySensitivity(name)).toBe('none');
	});
});
