import {DatabaseError, Pool, type ClientConfig, type QueryResultRow} from 'pg';
import {raceWithAbort} from '../../../shared/concurrency.ts';
import {fail, ok, type AppErrorCode, type Result} from '../../../shared/result.ts';
import {connectionVariable, type DatabaseSettings} from './settings.ts';

/** Runs one parameterized statement. Writes pass no signal, because they cannot be canceled. */
export type Query = <Row extends QueryResultRow>(
	statement: string,
	parameters: readonly unknown[],
	signal?: AbortSignal,
) => Promise<Result<readonly Row[]>>;

type ErrorClass = readonly [code: AppErrorCode, hint: string];

/** Keyed by SQLSTATE. */
const serverErrors: Readonly<Record<string, ErrorClass>> = {
	28_000: ['unauthorized', `Check the user and sslmode in ${connectionVariable}.`],
	'28P01': ['unauthorized', `Check the user and password in ${connectionVariable}.`],
	42_501: ['forbidden', 'Connect as the database user that Helm uses.'],
	25_006: ['read-only', 'Connect to the primary server instead of a replica.'],
	'3D000': ['no-records', `Check the database name in ${connectionVariable}.`],
	'42P01': ['no-records', 'Helm has never used this database. Check its name and the search_path.'],
};

const isTlsUnavailable = (error: Error): boolean => error.message.includes('does not support SSL');

/** All these errors precede the statement, so trying again cannot repeat a write. SQLSTATE class 28 is a failed login. */
const shouldSwitchTls = (sslmode: string, error: Error & {readonly code?: string}): boolean =>
	sslmode === 'allow'
		? error.code?.startsWith('28') === true
		: sslmode === 'prefer' && (isTlsUnavailable(error) || /CERT|UNABLE_TO_VERIFY/u.test(error.code ?? ''));

const classifyError = (error: Error): ErrorClass => {
	if (error instanceof DatabaseError) {
		return serverErrors[error.code ?? ''] ?? ['server-error', "Check the database server's log."];
	}

	if (error.message.startsWith('SASL')) {
		return serverErrors['28P01']!;
	}

	return isTlsUnavailable(error)
		? ['unreachable', `Like Helm, helm-triage requires TLS unless ${connectionVariable} has sslmode=disable.`]
		: ['unreachable', `Check your network, and the host, port and TLS settings in ${connectionVariable}.`];
};

const createPool = (config: ClientConfig, timeoutSeconds: number): Pool =>
	new Pool({
		...config,
		application_name: 'helm-triage',
		max: 4,
		allowExitOnIdle: true,
		connectionTimeoutMillis: timeoutSeconds * 1000,
		query_timeout: timeoutSeconds * 1000,
	})
		// The pool discards an idle connection that fails, and the next query opens another.
		.on('error', () => undefined);

/** Connects on the first query. */
export const openDatabase = ({sslmode, ...config}: DatabaseSettings, timeoutSeconds: number): Query => {
	const firstPool = createPool(sslmode === 'allow' ? {...config, ssl: false} : config, timeoutSeconds);
	const fallbackPool = createPool(sslmode === 'prefer' ? {...config, ssl: false} : config, timeoutSeconds);
	let currentPool = firstPool;

	const run = async <Row extends QueryResultRow>(
		statement: string,
		parameters: readonly unknown[],
	): Promise<Result<readonly Row[]>> => {
		const pool = currentPool;
		try {
			const {rows} = await pool.query<Row>(statement, [...parameters]);
			return ok(rows);
		} catch (error) {
			// Node reports one error for each address of a host name.
			const cause = (error instanceof AggregateError ? error.errors[0] : error) as Error;
			if (pool === firstPool && shouldSwitchTls(sslmode, cause)) {
				currentPool = fallbackPool;
				return run(statement, parameters);
			}

			const [code, hint] = classifyError(cause);
			return fail(code, `PostgreSQL at ${config.host}:${config.port}: ${cause.message}.`, hint);
		}
	};

	return async <Row extends QueryResultRow>(
		statement: string,
		parameters: readonly unknown[],
		signal?: AbortSignal,
	) =>
		signal === undefined
			? run<Row>(statement, parameters)
			: raceWithAbort(run<Row>(statement, parameters), signal, fail('interrupted', 'Interrupted.'));
};
