import {randomBytes} from 'node:crypto';
import {chownSync, globSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {findFreePort} from './start.ts';
import {until} from './trial.ts';

const nobodyId = 65_534;

/** Starts PostgreSQL on loopback, with the superuser `helm` and a random password. */
export const startPostgres = async () => {
	const folder = mkdtempSync(path.join(tmpdir(), 'helm-triage-postgres-'));
	const password = `p@ss/${randomBytes(8).toString('hex')}`;
	const port = await findFreePort();
	writeFileSync(path.join(folder, 'password'), password);
	// PostgreSQL refuses to run as root.
	const isRoot = process.getuid?.() === 0;
	if (isRoot) {
		chownSync(folder, nobodyId, nobodyId);
		chownSync(path.join(folder, 'password'), nobodyId, nobodyId);
	}

	const run = execa({
		cwd: folder,
		...(isRoot && {uid: nobodyId, gid: nobodyId}),
		extendEnv: false,
		env: {
			// Debian keeps the server programs off the PATH.
			PATH: [...globSync('/usr/lib/postgresql/*/bin'), process.env['PATH']].join(path.delimiter),
			PGDATA: 'data',
			PGHOST: '127.0.0.1',
			PGPORT: String(port),
			PGUSER: 'helm',
			PGPASSWORD: password,
		},
	});
	await run`initdb --username=helm --pwfile=password --auth=scram-sha-256 --encoding=UTF8 --no-sync`;
	const server = run({reject: false})`postgres -F -h 127.0.0.1 --unix_socket_directories=`;
	await until('PostgreSQL to start', async () => {
		const {failed} = await run({reject: false})`pg_isready`;
		return !failed;
	});
	return {
		port,
		password,
		url: (database: string, user = 'helm') =>
			`postgres://${user}:${encodeURIComponent(password)}@127.0.0.1:${port}/${database}?sslmode=disable`,
		async sql(database: string, statement: string) {
			const {stdout} = await run`psql --no-align --tuples-only --command=${statement} ${database}`;
			return stdout;
		},
		async stop() {
			server.nodeChildProcess.kill('SIGQUIT');
			await server;
			rmSync(folder, {recursive: true});
		},
	};
};
