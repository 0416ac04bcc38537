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
import {triageAndWatchLock} from '../../source/triage/watch-lock.ts';
import type {RevisionSpec} from '../actions/plan/release.ts';
import {createActionFixture, getRollbackPlan, writeAs} from '../actions/rollback/setup.ts';
import {confirmUnlock, liveConfigMaps, stuckRevisions, unwrapResult} from '../actions/writes/setup.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();
const deployed = [{...stuckRevisions[0]!, manifest: stuckRevisions[1]!.manifest!}, stuckRevisions[1]!];

/** A cluster in memory with a real state folder. */
const setUp = (records: readonly RevisionSpec[]) => {
	const home = mkdtempSync(path.join(os.tmpdir(), 'helm-triage-state-'));
	onTestFinished(() => {
		rmSync(home, {recursive: true});
	});
	const logs = path.join(home, 'helm-triage/helm');
	mkdirSync(logs, {recursive: true});
	const fixture = createActionFixture(records, {live: liveConfigMaps('web')});
	const session: Session = {
		...fixture.session,
		files: createFileSystem({XDG_STATE_HOME: home}),
		helm: {...fixture.session.helm!, running: async () => listRunningHelmProcesses(logs)},
	};
	return {...fixture, session, home, logs, journal: path.join(home, 'helm-triage/journal.jsonl')};
};

describe('stored formats', () => {
	it('opens a journal and backups written before formats were versioned', async () => {
		const {session, home} = setUp([]);
		cpSync(path.join(import.meta.dirname, '../../fixtures/unversioned-state'), home, {recursive: true});
		const location = {...session.location, server: 'https://127.0.0.1:36443'};
		const {acts} = unwrapResult(
			await drainSteps(createReleaseReport({...session, location}, {namespace: 'sample', name: 'web'}, signal)),
		);
		expect(acts).toMatchObject([
			{
				action: 'unlock',
				result: 'succeeded',
				clientDead: wording('cancelled'),
				seen: {verdict: 'stale'},
				before: [{status: 'pending-upgrade'}, {status: 'deployed'}],
			},
			{action: 'rollback', result: 'succeeded', before: [{status: 'failed'}, {status: 'deployed'}]},
		]);
		expect(unwrapResult(await listBackupSummaries(session))).toMatchObject([
			{records: 2, plan: {action: 'rollback', writes: []}},
			{records: 2, plan: {action: 'unlock', writes: [{operation: 'patch'}]}},
		]);
	});

	it('versions new state and does not guess at newer formats', async () => {
		const {session, journal} = setUp(stuckRevisions);
		const unlock = await confirmUnlock(session, 'failed');
		const id = unwrapResult(await unlock.run(session)).backupId!;
		const files = unwrapResult(await session.files.readBackup(id));
		expect(parseBackup(id, files)).toMatchObject({value: {plan: {format: 'helm-triage/backup/v1'}}});
		const newer = files.map(({name, content}) => ({name, content: content.replace('backup/v1', 'backup/v2')}));
		expect(parseBackup(id, newer)).toMatchObject({problem: {code: 'input-unreadable', hint: wording()}});
		expect(parseJournal(readFileSync(journal, 'utf8').replaceAll('journal/v1', 'journal/v2'))).toEqual({
			entries: [],
			unreadable: 5,
		});
	});
});

describe('a rollback whose helm-triage process was killed', () => {
	const exitedPid = spawnSync(process.execPath, ['--version']).pid;

	const simulateKilledRun = (
		output: string,
		{records = deployed, pid = exitedPid, helmPid = exitedPid, host = os.hostname()} = {},
	) => {
		const fixture = setUp(records);
		const time = new Date().toISOString();
		const entry = {
			time,
			host,
			pid,
			server: fixture.session.location.server,
			release: 'shop/web',
			action: 'rollback',
			digest: 'a',
			result: 'started',
		};
		writeFileSync(
			fixture.journal,
			[
				{...entry, reason: 'from 2 to 1'},
				{...entry, step: 'run'},
			]
				.map(line => `${JSON.stringify(line)}\n`)
				.join(''),
		);
		writeFileSync(
			path.join(fixture.logs, `${time.replaceAll(/[\-:]|\.\d+/gv, '')}-0-p${pid}-${helmPid}.raw`),
			output,
		);
		return {
			...fixture,
			results: () => parseJournal(readFileSync(fixture.journal, 'utf8')).entries.map(({result}) => result),
		};
	};

	const findings = async (session: Session) =>
		unwrapResult(
			await drainSteps(triageAndWatchLock(session, {namespace: 'shop', name: 'web', watchFor: 0}, signal)),
		).triage.findings;

	it.each([
		['failed', 'Error: cluster unreachable\n', 'warning', wording()],
		['succeeded', 'Rollback was a success! Happy Helming!\n', 'info', wording()],
		['interrupted', '', 'warning', wording()],
	])('journals the recovered result once as %s', async (result, output, severity, meaning) => {
		const {session, results} = simulateKilledRun(output);
		const first = await findings(session);
		expect(first[0]).toMatchObject({row: 'unattended-action', severity, meaning});
		expect(await findings(session)).toEqual(first);
		expect(results()).toEqual(['started', 'started', 'recovered', result]);
	});

	it('redacts secrets in the Helm log and the journal', async () => {
		const {session, logs, journal} = simulateKilledRun('Error: cannot reach postgres://app:hunter2secret@db/app\n');
		await findings(session);
		expect(readdirSync(logs)).toEqual([expect.stringMatching(/\.log$/v)]);
		for (const file of [journal, path.join(logs, readdirSync(logs)[0]!)]) {
			expect(readFileSync(file, 'utf8')).toContain('cannot reach');
			expect(readFileSync(file, 'utf8')).not.toContain('hunter2secret');
		}
	});

	it('clears the finding after the next deploy', async () => {
		const fixture = simulateKilledRun('Error: cluster unreachable\n');
		writeAs(fixture, 'Helm', {...stuckRevisions[1]!, status: 'superseded'});
		writeAs(fixture, 'Helm', {...stuckRevisions[2]!, status: 'deployed'});
		expect(await findings(fixture.session)).toEqual([]);
	});

	it('does not update the journal in a dry run or read-only session', async () => {
		const fixture = simulateKilledRun('Error: cluster unreachable\n');
		await getRollbackPlan(fixture, {to: 1});
		expect(await findings({...fixture.session, readOnly: true})).toContainEqual(
			expect.objectContaining({row: 'unattended-action'}),
		);
		expect(fixture.results()).toEqual(['started', 'started']);
	});

	it.each([
		['helm-triage is running', {pid: process.ppid}],
		['Helm is running', {helmPid: process.ppid}],
		['it ran on another machine', {host: 'other.example.test'}],
	])('leaves the journal entry open if %s', async (_, options) => {
		const {session, results} = simulateKilledRun('', options);
		await findings(session);
		expect(results()).toEqual(['started', 'started']);
	});

	it.each(['pending-rollback', 'uninstalling', 'deployed'])(
		'blocks plans despite --client-dead while Helm runs and the release is %s',
		async status => {
			const fixture = simulateKilledRun('', {
				helmPid: process.ppid,
				records: [deployed[0]!, {...stuckRevisions[1]!, status}],
			});
			const session = {...fixture.session, clientDead: 'my ssh died'};
			const {reasons} = await getRollbackPlan({...fixture, session}, {to: 1});
			expect(reasons[0]).toMatchObject({code: 'lock-not-stale', acknowledge: null});
			expect(reasons[0]!.message).toContain(`process ${process.ppid}`);
			const found = await findings(session);
			expect(found[0]!.title).toContain(`process ${process.ppid}`);
			expect(found.filter(({severity}) => severity !== 'info')).toEqual([]);
		},
	);
});
