import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import {drainSteps} from '../../source/shared/progress.ts';
import type {Result} from '../../source/shared/result.ts';
import {createCommandLine} from './harness/in-process.ts';
import {startPostgres} from './harness/postgres.ts';
import {openClusterSession} from './harness/session.ts';
import {inTrial, startTrial} from './harness/start-trial.ts';
import {chart, majors, until, type Major, type Trial} from './harness/trial.ts';

let postgres: Awaited<ReturnType<typeof startPostgres>>;

beforeAll(async () => {
	postgres = await startPostgres();
});

afterAll(async () => {
	await postgres.stop();
});

const toEnvironment = (connection: string) => ({HELM_DRIVER: 'sql', HELM_DRIVER_SQL_CONNECTION_STRING: connection});

const install = async (trial: Trial, major: Major, database: string) => {
	await postgres.sql('postgres', `CREATE DATABASE ${database}`);
	const environment = toEnvironment(postgres.url(database));
	await trial.helm(major, ['install', 'web', chart('web'), '--labels=team=shop'], {environment});
	return environment;
};

const dump = async (database: string) =>
	postgres.sql(
		database,
		'SELECT r::text FROM releases_v1 r UNION ALL SELECT l::text FROM custom_labels_v1 l ORDER BY 1',
	);

const unwrap = <T>(result: Result<T>): T => {
	if (!result.ok) {
		throw new Error(result.problem.message);
	}

	return result.value;
};

describe('a stuck release in PostgreSQL', () => {
	it.concurrent.each(majors)('is listed, unlocked, restored and rolled back with Helm %i', async major =>
		inTrial(async trial => {
			const database = `helm${major}`;
			const environment = await install(trial, major, database);
			const upgrade = trial.startHelm(major, ['upgrade', 'web', chart('web'), '--set=fate=unready', '--wait'], {
				environment,
			});
			await until(
				'the pending revision',
				async () => (await postgres.sql(database, 'SELECT count(*) FROM releases_v1')) === '2',
			);
			await upgrade.kill('SIGKILL');
			const stuck = await dump(database);
			const {run, json, act, lastBackup} = createCommandLine(trial, major, environment);
			const readStatuses = async () => {
				const {stdout} = await trial.helm(major, ['history', 'web', '--output=json'], {environment});
				return (JSON.parse(stdout) as Array<{status: string}>).map(({status}) => status);
			};

			expect(await json('list')).toMatchObject({releases: [{name: 'web', status: 'pending-upgrade'}]});
			const trace = path.join(trial.home, 'trace');
			const triage = await run('triage', 'web', '--client-dead=killed', '--output=json', `--trace=${trace}`);
			expect(triage.stdout).toContain('stale-upgrade-lock');

			let output = triage.stdout;
			output += await act('unlock', 'web', '--to=failed', '--client-dead=killed');
			expect(await readStatuses()).toEqual(['deployed', 'failed']);
			const backup = await lastBackup();
			expect(await run('undo', backup, '--driver=secret', '--dry-run')).toMatchObject({
				code: 3,
				stderr: expect.stringContaining('--driver=sql') as string,
			});
			output += await act('undo', backup);
			expect(await dump(database)).toBe(stuck);

			output += await act('rollback', 'web@1', '--client-dead=killed');
			expect(await readStatuses()).toEqual(['superseded', 'pending-upgrade', 'deployed']);
			expect(await trial.kubectl(['get', 'secrets', '--selector=owner=helm', '-o', 'name'])).toMatchObject({
				stdout: '',
			});

			const stored = readdirSync(trial.home, {recursive: true, withFileTypes: true})
				.filter(entry => entry.isFile())
				.map(({parentPath, name}) => readFileSync(path.join(parentPath, name), 'utf8'));
			expect(output + stored.join('')).not.toContain(postgres.password.slice(-16));
		})(),
	);
});

describe('the SQL driver', () => {
	const {signal} = new AbortController();
	let trial: Trial;

	beforeAll(async () => {
		trial = await startTrial();
		await install(trial, 4, 'main');
		await postgres.sql('main', `CREATE USER guest PASSWORD '${postgres.password}'`);
		return trial.end;
	});

	const open = async (database: string) => {
		const {store, writer} = await openClusterSession(trial.kubeconfig, {
			environment: {HOME: trial.home, ...toEnvironment(postgres.url(database))},
		});
		const list = async (name: string) =>
			unwrap(await drainSteps(store.list({namespace: null, name}, signal))).objects;
		const read = async () => {
			const [object] = await list('web');
			return unwrap(await store.read(object!, signal));
		};

		return {list, read, writer: writer!};
	};

	it('writes nothing if the row changed after it was read', async () => {
		const {read, writer} = await open('main');
		const record = await read();
		await postgres.sql('main', 'UPDATE releases_v1 SET modifiedat = modifiedat + 1');
		const before = await dump('main');
		const stale = {problem: {code: 'moved'}};
		expect(await writer.rewrite(record, {payload: '', labels: record.object.labels})).toMatchObject(stale);
		expect(await writer.remove(record.object)).toMatchObject(stale);
		expect(await writer.restore(record)).toMatchObject(stale);
		expect(await dump('main')).toBe(before);
	});

	it('deletes and restores a row together with its labels', async () => {
		const {read, writer} = await open('main');
		const [record, before] = [await read(), await dump('main')];
		unwrap(await writer.remove(record.object));
		expect(await dump('main')).toBe('');
		unwrap(await writer.restore(record));
		expect(await dump('main')).toBe(before);
	});

	it('does not restore a record into another database', async () => {
		await postgres.sql('postgres', 'CREATE DATABASE other');
		await trial.helm(4, ['list'], {environment: toEnvironment(postgres.url('other'))});
		const [main, other] = await Promise.all([open('main'), open('other')]);
		expect(await other.writer.restore(await main.read())).toMatchObject({problem: {code: 'moved'}});
		expect(await dump('other')).toBe('');
	});

	it('treats names and labels as data', async () => {
		const {list, read, writer} = await open('main');
		const text = "' OR '1'='1";
		expect(await list(text)).toEqual([]);
		const record = await read();
		await writer.rewrite(record, {payload: record.payload!, labels: {...record.object.labels, note: text}});
		expect(await read()).toMatchObject({object: {labels: {team: 'shop', note: text}}});
	});

	const listWith = async (settings: string) =>
		createCommandLine(
			trial,
			4,
			toEnvironment(
				`host=127.0.0.1 port=${postgres.port} user=helm password='${postgres.password}' dbname=main ${settings}`,
			),
		).run('list');

	it.each([
		['sslmode=prefer', 0, 'deployed'],
		['', 6, 'sslmode=disable'],
		['sslmode=disable password=wrong', 5, 'authentication failed'],
		["sslmode=disable password=''", 5, 'Check the user'],
		['sslmode=disable user=guest', 5, 'permission denied'],
		['sslmode=disable dbname=missing', 4, 'does not exist'],
		['sslmode=disable search_path=elsewhere', 4, 'never used this database'],
	])('with "%s" exits %i and prints "%s"', async (settings, expected, text) => {
		const {code, stdout, stderr} = await listWith(settings);
		expect(stdout + stderr).toContain(text);
		expect(stdout + stderr).not.toContain(postgres.password);
		expect(code).toBe(expected);
	});

	it('reports row-level security instead of an empty list', async () => {
		await postgres.sql(
			'main',
			`CREATE USER reader PASSWORD '${postgres.password}'; GRANT SELECT ON ALL TABLES IN SCHEMA public TO reader`,
		);
		const {code, stderr} = await listWith('sslmode=disable user=reader');
		expect(stderr).toContain('Row-level security');
		expect(code).toBe(5);
	});
});
