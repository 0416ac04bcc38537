/** Replays what `test/node/pods.test.ts` recorded from real containers. */
import {describe, expect, it} from 'vitest';
import {listReleaseContainers} from '../../source/health/release-pods.ts';
import {collectHealthFacts} from '../../source/health/releases/collect.ts';
import {buildHealthIndex, getReleaseHealth} from '../../source/health/releases/evaluate.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import type {Scenario} from '../../source/offline/scenario.ts';
import {takeSnapshot} from '../../source/report/snapshot/collect.ts';
import {listReleases} from '../../source/session/list-releases.ts';
import type {Session} from '../../source/session/types.ts';
import {fail} from '../../source/shared/result.ts';
import {triageRelease} from '../../source/triage/pipeline.ts';
import {getHealthVerdict} from '../../source/triage/render/view.ts';
import {readLog} from '../../source/tui/runtime/logs.ts';
import {runCli} from '../cli/host.ts';
import {
	exitingPrograms,
	externalSecret,
	failingWorkloads,
	getHeadlines,
	noisyWorkloads,
	toHeadlineMatchers,
	unreadyAfterCrashes,
} from '../support/real-workloads.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';
import {valueOf} from './value-of.ts';

const {signal} = new AbortController();
const shop = {namespace: 'payments', name: 'shop'};
const run = async (recording: string, ...line: string[]) =>
	runCli([...line, `--from=fixtures/real/${recording}`, '--namespace=payments']);

async function open(recording: string, edit?: (scenario: Scenario) => Scenario): Promise<Session> {
	const {session} = await demoSession({}, edit, `../real/${recording}`);
	return session;
}

const withCluster = (session: Session, changes: Partial<Cluster>): Session => ({
	...session,
	cluster: {...session.cluster!, ...changes},
});

async function listUnchecked(session: Session): Promise<string> {
	const {triage} = await valueOf(triageRelease(session, {...shop, live: true}, signal));
	return triage.unknown.map(({what}) => what).join('\n');
}

describe('triage', () => {
	it.each([
		['exiting-programs', exitingPrograms],
		['failing-workloads', failingWorkloads],
		['unready-after-crashes', unreadyAfterCrashes],
	])('names the cause for each of the %s', async (recording, workloads) => {
		const {stdout} = await run(recording, 'triage', 'shop', '-o', 'json');
		expect(getHeadlines(stdout)).toMatchObject(toHeadlineMatchers(workloads));
	});

	it('exits 3, but is not certain, while containers that crashed twice are still not ready', async () => {
		const {code, stdout} = await run('unready-after-crashes', 'triage', 'shop', '-o', 'json');
		const {findings} = JSON.parse(stdout) as {findings: Array<{confidence: string}>};
		expect(code).toBe(3);
		expect(findings.map(({confidence}) => confidence)).toEqual(['likely', 'likely', 'likely']);
	});

	it(`exits 0 for ${noisyWorkloads.length} healthy but noisy workloads`, async () => {
		const {code, stdout} = await run('noisy-workloads', 'triage', 'shop', '-o', 'json');
		expect(code).toBe(0);
		expect(Object.keys(getHeadlines(stdout)).toSorted()).toEqual([
			'rare-500',
			'slow-start',
			'startup-crashes',
			'startup-retries',
		]);
	});

	it('shows errors that a pod already logged two days ago as information', async () => {
		const session = await open('failing-workloads', scenario => ({
			...scenario,
			logs: scenario.logs.map(log => ({
				...log,
				lines: [
					...log.lines.slice(-40).map(line => line.replace('-11-02T', '-10-31T')),
					...log.lines.slice(-40),
				],
			})),
		}));
		const {triage} = await valueOf(triageRelease(session, {...shop, live: true}, signal));
		const severities = Object.fromEntries(
			triage.findings.map(({cause, severity}) => [cause?.resource.name ?? '', severity]),
		);
		// The gateway fails every request, which is an outage however old it is.
		expect(severities).toMatchObject({worker: 'info', gateway: 'critical'});
	});

	it.each([
		['forbidden', wording('pods/log')],
		['interrupted', wording('5s')],
	] as const)('lists a log read that was %s as not checked', async (code, expected) => {
		const session = withCluster(await open('noisy-workloads'), {log: async () => fail(code, 'No log.')});
		expect(await listUnchecked(session)).toEqual(expected);
		const {triage} = await valueOf(triageRelease(session, {...shop, live: true}, signal));
		expect(triage.hasUnreadWorkloads).toBe(true);
		expect(triage.observed.status).not.toBe('working');
		expect(getHealthVerdict(triage)).toMatchSnapshot();
	});
});

it('scans the logs of ready pods only with --logs', async () => {
	const plain = await run('failing-workloads', 'scan', '-o', 'json');
	const withLogs = await run('failing-workloads', 'scan', '-o', 'json', '--logs');
	expect([plain, withLogs].map(({stdout}) => stdout.includes('log-errors'))).toEqual([false, true]);
});

describe('the release list', () => {
	async function getHealth(session: Session, check: boolean) {
		const {rows, listing} = await valueOf(listReleases(session, {namespace: 'payments', check}, signal));
		const facts = await collectHealthFacts(session, 'payments', signal);
		return getReleaseHealth(buildHealthIndex(facts, listing.serverTime!), rows[0]!);
	}

	const keepWorkloads =
		(isKept: (name: string) => boolean) =>
		(scenario: Scenario): Scenario => ({
			...scenario,
			objects: scenario.objects.filter(
				({kind, name}) => (kind !== 'Deployment' && kind !== 'Job') || isKept(name),
			),
		});

	it.each([
		['failing-workloads', 'between-crashes', 'CrashLoopBackOff'],
		['failing-workloads', 'liveness', wording('CrashLoopBackOff', 'liveness')],
		['failing-workloads', 'readiness', wording('readiness')],
		['unready-after-crashes', 'readiness-probe', 'CrashLoopBackOff'],
		['exiting-programs', 'nginx', wording('Job/nginx', 'BackoffLimitExceeded')],
		['noisy-workloads', 'slow-start', wording()],
		['noisy-workloads', 'startup-crashes', null],
	])('shows the problem of %s/%s', async (recording, workload, problem) => {
		const session = await open(
			recording,
			keepWorkloads(name => name === workload),
		);
		expect(await getHealth(session, false)).toMatchObject({problem});
	});

	it('shows a deleted Deployment, and does not verify the release before reading its record', async () => {
		const session = await open(
			'noisy-workloads',
			keepWorkloads(name => name !== 'prometheus'),
		);
		expect(await getHealth(session, false)).toMatchObject({isVerified: false});
		expect(await getHealth(session, true)).toMatchObject({
			status: 'down',
			problem: wording('Deployment/prometheus'),
		});
	});
});

describe('a logged value of a Secret outside the release', () => {
	function expectHidden(text: string): void {
		expect(text).toContain('Could not sign in with');
		expect(text).not.toContain(externalSecret);
	}

	it.each(['triage shop', 'scan', 'report shop', 'drift shop'])('is hidden by %s', async line => {
		const {stdout} = await run('failing-workloads', ...line.split(' '), '-o', 'json');
		expectHidden(stdout);
	});

	it('is left out of a snapshot, which gives the same findings', async () => {
		const snapshot = await valueOf(takeSnapshot(await open('failing-workloads'), shop, signal));
		expectHidden(JSON.stringify(snapshot));
		expect(snapshot.warnings).toEqual([]);
	});

	it('is hidden in the log viewer', async () => {
		const session = await open('failing-workloads');
		const {items} = await valueOf(listReleaseContainers(session, shop, signal));
		const source = {...items.find(({container}) => container === 'leaky')!, previous: false};
		expectHidden(String(await valueOf(readLog(session, {source, follow: false}, signal))));
	});

	it('comes with a warning if the Secret cannot be read', async () => {
		const allowed = await open('failing-workloads');
		const session = withCluster(allowed, {
			read: async targets =>
				targets[0]?.name === 'external'
					? [fail('forbidden', 'Denied.')]
					: allowed.cluster!.read(targets, signal),
		});
		const warning = 'logs may show values of Secret/external: no permission to get secrets';
		const {notChecked} = await valueOf(listReleaseContainers(session, shop, signal));
		const {warnings} = await valueOf(takeSnapshot(session, shop, signal));
		expect(await listUnchecked(session)).toContain(warning);
		expect(notChecked).toContain(warning);
		expect(warnings).toEqual(wording());
	});
});
