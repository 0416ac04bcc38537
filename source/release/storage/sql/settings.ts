/** Reads `HELM_DRIVER_SQL_CONNECTION_STRING` as Helm's lib/pq does. `pg` reads only URLs, with other TLS defaults. */
import {existsSync, readFileSync} from 'node:fs';
import {isIP} from 'node:net';
import {userInfo} from 'node:os';
import path from 'node:path';
import {checkServerIdentity} from 'node:tls';
import type {ClientConfig} from 'pg';
import type {Environment} from '../../../shared/directories.ts';
import {fail, ok, type Result} from '../../../shared/result.ts';

export type DatabaseSettings = ClientConfig & {
	readonly password?: string;
	/** With `allow` and `prefer`, TLS is optional. `allow` tries without it first. */
	readonly sslmode: string;
};

export const connectionVariable = 'HELM_DRIVER_SQL_CONNECTION_STRING';

const environmentVariables = {
	host: 'PGHOST',
	hostaddr: 'PGHOSTADDR',
	port: 'PGPORT',
	dbname: 'PGDATABASE',
	user: 'PGUSER',
	password: 'PGPASSWORD',
	options: 'PGOPTIONS',
	service: 'PGSERVICE',
	sslmode: 'PGSSLMODE',
	sslcert: 'PGSSLCERT',
	sslkey: 'PGSSLKEY',
	sslrootcert: 'PGSSLROOTCERT',
};

/** Server settings that decide which table and rows a query sees. */
const sessionParameters = ['search_path', 'role'];

const sslModes = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'];

/** Never quotes the string, because any part of a malformed one may be the password. */
const failInvalid = (reason: string): ReturnType<typeof fail> =>
	fail(
		'driver-unsupported',
		`Cannot use the SQL driver: ${connectionVariable} ${reason}.`,
		'Set it to a postgres:// URL or to key=value pairs that name one server, as you do for Helm.',
	);

const parseUrl = (text: string): Environment | null => {
	try {
		const {hostname, port, username, password, pathname, searchParams} = new URL(text);
		const host = hostname.replaceAll(/[[\]]/gu, '');
		return Object.fromEntries([
			...Object.entries({host, port, user: username, password, dbname: pathname.slice(1)})
				.filter(([, value]) => value !== '')
				.map(([key, value]) => [key, decodeURIComponent(value)] as const),
			...searchParams,
		]);
	} catch {
		return null;
	}
};

const pairPattern = /(?<key>[\w.]+)\s*=\s*(?:'(?<quoted>(?:\\.|[^'\\])*)'|(?!')(?<plain>(?:\\.|[^\s\\])*))\s*/guy;

const parsePairs = (text: string): Environment | null =>
	text.replaceAll(pairPattern, '') === ''
		? Object.fromEntries(
				[...text.matchAll(pairPattern)].map(({groups = {}}) => [
					groups['key']!,
					(groups['quoted'] ?? groups['plain']!).replaceAll(/\\(?<escaped>.)/gu, '$<escaped>'),
				]),
			)
		: null;

const buildTlsOptions = (settings: Environment, mode: string, home: string): NonNullable<ClientConfig['ssl']> => {
	const read = (key: string, defaultName: string, isRequired: boolean): string | undefined => {
		if (settings['sslinline'] === 'true') {
			return settings[key];
		}

		const file = settings[key] ?? path.join(home, '.postgresql', defaultName);
		return isRequired || existsSync(file) ? readFileSync(file, 'utf8') : undefined;
	};

	const {sslrootcert, host = 'localhost'} = settings;
	const usesSystemRoots = sslrootcert === 'system';
	const verifies = mode.startsWith('verify-');
	const ca = usesSystemRoots ? undefined : read('sslrootcert', 'root.crt', verifies && sslrootcert !== undefined);
	const cert = read('sslcert', 'postgresql.crt', false);
	return {
		ca,
		cert,
		key: cert === undefined ? undefined : read('sslkey', 'postgresql.key', true),
		// As in libpq, `require` verifies the server only if the root certificate exists.
		rejectUnauthorized: verifies || usesSystemRoots || ca !== undefined,
		// The certificate must name `host`, even if the connection goes to `hostaddr`.
		...(isIP(host) === 0 && {servername: host}),
		checkServerIdentity: (_, certificate) =>
			mode === 'verify-full' || usesSystemRoots ? checkServerIdentity(host, certificate) : undefined,
	};
};

const buildServerOptions = (settings: Environment): string =>
	[
		settings['options'] ?? [],
		...sessionParameters.map(key =>
			settings[key] === undefined ? [] : `-c ${key}=${settings[key].replaceAll(/[\s\\]/gu, String.raw`\$&`)}`,
		),
	]
		.flat()
		.join(' ');

/** Errors: `driver-unsupported`, also for settings under which Helm could pick a different server later. */
export const readDatabaseSettings = (environment: Environment): Result<DatabaseSettings> => {
	const text = environment[connectionVariable]?.trim() ?? '';
	if (text === '' && environment['PGHOST'] === undefined) {
		return failInvalid('is not set');
	}

	const parsed = /^postgres(?:ql)?:\/\//u.test(text) ? parseUrl(text) : parsePairs(text);
	if (parsed === null) {
		return failInvalid('is malformed');
	}

	const settings: Environment = Object.fromEntries(
		[
			...Object.entries(environmentVariables).map(([key, name]) => [key, environment[name]] as const),
			...Object.entries(parsed),
		].filter(([, value]) => value !== ''),
	);
	const {port = '5432', user = userInfo().username, dbname = user, sslmode = 'require', password} = settings;
	const host = settings['hostaddr'] ?? settings['host'] ?? 'localhost';
	if (host.includes(',') || settings['service'] !== undefined) {
		return failInvalid('names several hosts or a service, so Helm might not use the database that a plan read');
	}

	if (!/^\d+$/u.test(port) || Number(port) > 65_535) {
		return failInvalid('has an invalid port');
	}

	if (!sslModes.includes(sslmode)) {
		return failInvalid(`has an sslmode other than ${sslModes.join(', ')}`);
	}

	try {
		const usesTls = sslmode !== 'disable' && !host.startsWith('/');
		return ok({
			host,
			port: Number(port),
			user,
			database: dbname,
			...(password !== undefined && {password}),
			options: buildServerOptions(settings),
			ssl: usesTls && buildTlsOptions(settings, sslmode, environment['HOME'] ?? '/'),
			sslmode,
		});
	} catch (error) {
		return failInvalid(`names a TLS file that cannot be read (${(error as Error).message})`);
	}
};
