import {spawnSync} from 'node:child_process';
import {cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {describe, expect, it, onTestFinished} from 'vitest';
import {listBackupSummaries} from '../../source/actions/undo/backups.ts';
import {parseJournal} from '../../source/audit/journal-format.ts';
import {listRunningHelmProcesses} from '../../source/helm/output.ts';
import {createReleaseReport} from '../../source/report/collect.ts';
import {parseBackup} from '../../source/session/backups.ts';
import type {Session} from '../../source/session/types.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {createFileSystem} from '../../source/startup/local.ts';
import {triageAndWatchLock} from '../../source/triage/watch.ts';
import type {Told} from '../actions/plan/release.ts';
import {planOf, worldOf, writeAs} from '../actions/rollback/setup.ts';
import {confirmUnlock, live, stuck, valueIn} from '../actions/writes/writes-world.ts';

const {signal} = new AbortController();
const deployed = [{...stuck[0]!, manifest: stuck[1]!.manifest!}, stuck[1]!];

/** A cluster in memory with a real state folder. */
const setUp = (records: readonly Told[]) => {
	const home = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-state-'));
	onTestFinished(() => {
		rmSync(home, {recursive: true});
	});
	const logs = path.join(home, 'helm-triage/helm');
	mkdirSync(logs, {recursive: true});
	const world = worldOf(records, {live: live('web')});
	const session: Session = {
		...world.session,
		files: createFileSystem({XDG_STATE_HOME: home}),
		helm: {...world.session.helm!, running: async () => listRunningHelmProcesses(logs)},
	};
	return {...world, session, home, logs, journal: path.join(home, 'helm-triage/journal.jsonl')};
};

describe('stored formats', () => {
	it('opens a journal and backups written before formats were versioned', async () => {
		const {session, home} = setUp([]);
		cpSync(path.join(import.meta.dirname, '../../fixtures/unversioned-state'), home, {recursive: true});
		const place = {...session.location, server: 'https://127.0.0.1:36443'};
		const {acts} = valueIn(
			await drainSteps(
				createReleaseReport({...session, location: place}, {namespace: 'sample', name: 'web'}, signal),
			),
		);
		expect(acts).toMatchObject([
			{
				action: 'unlock',
				result: 'succeeded',
				clientDead: 'CI job was cancelled',
				seen: {verdict: 'stale'},
				before: [{status: 'pending-upgrade'}, {status: 'deployed'}],
			},
			{action: 'rollback', result: 'succeeded', before: [{status: 'failed'}, {status: 'deployed'}]},
		]);
		expect(valueIn(await listBackupSummaries(session))).toMatchObject([
			{records: 2, plan: {action: 'rollback', writes: []}},
			{records: 2, plan: {action: 'unlock', writes: [{operation: 'patch'}]}},
		]);
	});

	it('versions new state and does not guess at newer formats', async () => {
		const {session, journal} = setUp(stuck);
		const unlock = await confirmUnlock(session, 'failed');
		const id = valueIn(await unlock.run(session)).backupId!;
		const files = valueIn(await session.files.readBackup(id));
		expect(parseBackup(id, files)).toMatchObject({value: {plan: {format: 'helm-triage/backup/v1'}}});
		const newer = files.map(({name, content}) => ({name, content: content.replace('backup/v1', 'backup/v2')}));
		expect(parseBackup(id, newer)).toMatchObject({
			problem: {code: 'input-unreadable', hint: 'Upgrade helm-triage to restore it.'},
		});
		expect(parseJournal(readFileSync(journal, 'utf8').replaceAll('journal/v1', 'journal/v2'))).toEqual({
			entries: [],
			unreadable: 5,
		});
	});
});

describe('a rollback whose helm-triage process was killed', () => {
	const exitedPid = spawnSync(process.execPath, ['--version']).pid;

	const loseRun = (
		output: string,
		{records = deployed, pid = exitedPid, helmPid = exitedPid, host = os.hostname()} = {},
	) => {
		const world = setUp(records);
		const time = new Date().toISOString();
		const entry = {
			time,
			host,
			pid,
			server: world.session.location.server,
			release: 'shop/web',
			action: 'rollback',
			digest: 'a',
			result: 'started',
		};
		writeFileSync(
			world.journal,
			[
				{...entry, reason: 'from 2 to 1'},
				{...entry, step: 'run'},
			]
				.map(line => `${JSON.stringify(line)}\n`)
				.join(''),
		);
		writeFileSync(
			path.join(world.logs, `${time.replaceAll(/[\-:]|\.\d+/gv, '')}-0-p${pid}-${helmPid}.raw`),
			output,
		);
		return {
			...world,
			results: () => parseJournal(readFileSync(world.journal, 'utf8')).entries.map(({result}) => result),
		};
	};

	const findings = async (session: Session) =>
		valueIn(await drainSteps(triageAndWatchLock(session, {namespace: 'shop', name: 'web', watchFor: 0}, signal)))
			.triage.findings;

	it.each([
		['failed', 'Error: cluster unreachable\n', 'warning', 'Helm failed: cluster unreachable'],
		[
			'succeeded',
			'Rollback was a success! Happy Helming!\n',
			'info',
			'Helm reported: Rollback was a success! Happy Helming!',
		],
		['interrupted', '', 'warning', 'Helm printed no result. It may have been killed.'],
	])('journals the recovered result once as %s', async (result, output, severity, meaning) => {
		const {session, results} = loseRun(output);
		const first = await findings(session);
		expect(first[0]).toMatchObject({row: 'unattended-action', severity, meaning});
		expect(await findings(session)).toEqual(first);
		expect(results()).toEqual(['started', 'started', 'recovered', result]);
	});

	it('redacts secrets in the Helm log and the journal', async () => {
		const {session, logs, journal} = loseRun('Error: cannot reach postgres://app:hunter2secret@db/app\n');
		await findings(session);
		expect(readdirSync(logs)).toEqual([expect.stringMatching(/\.log$/v)]);
		for (const file of [journal, path.join(logs, readdirSync(logs)[0]!)]) {
			expect(readFileSync(file, 'utf8')).toContain('cannot reach');
			expect(readFileSync(file, 'utf8')).not.toContain('hunter2secret');
		}
	});

	it('clears the finding after the next deploy', async () => {
		const world = loseRun('Error: cluster unreachable\n');
		writeAs(world, 'Helm', {...stuck[1]!, status: 'superseded'});
		writeAs(world, 'Helm', {...stuck[2]!, status: 'deployed'});
		expect(await findings(world.session)).toEqual([]);
	});

	it('does not update the journal in a dry run or read-only session', async () => {
		const world = loseRun('Error: cluster unreachable\n');
		await planOf(world, {to: 1});
		expect(await findings({...world.session, readOnly: true})).toContainEqual(
			expect.objectContaining({row: 'unattended-action'}),
		);
		expect(world.results()).toEqual(['started', 'started']);
	});

	it.each([
		['helm-triage is running', {pid: process.ppid}],
		['Helm is running', {helmPid: process.ppid}],
		['it ran on another machine', {host: 'other.example.test'}],
	])('leaves the journal entry open if %s', async (_, options) => {
		const {session, results} = loseRun('', options);
		await findings(session);
		expect(results()).toEqual(['started', 'started']);
	});

	it.each(['pending-rollback', 'uninstalling', 'deployed'])(
		'blocks plans despite --client-dead while Helm runs and the release is %s',
		async status => {
			const world = loseRun('', {helmPid: process.ppid, records: [deployed[0]!, {...stuck[1]!, status}]});
			const session = {...world.session, clientDead: 'my ssh died'};
			const {reasons} = await planOf({...world, session}, {to: 1});
			expect(reasons[0]).toMatchObject({code: 'lock-not-stale', acknowledge: null});
			expect(reasons[0]!.message).toContain(`process ${process.ppid}`);
			const found = await findings(session);
			expect(found[0]!.title).toBe(`The rollback is still running as local Helm process ${process.ppid}.`);
			expect(found.filter(({severity}) => severity !== 'info')).toEqual([]);
		},
	);
});
