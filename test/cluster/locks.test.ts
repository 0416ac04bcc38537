/** Triage of pending releases whose Helm process was killed or is still running. */
import {afterAll, beforeAll, describe, expect, it} from 'vitest';
import type {Session} from '../../source/session/types.ts';
import type {Triage} from '../../source/triage/types.ts';
import {triageAndWatchLock} from '../../source/triage/watch-lock.ts';
import {valueOf} from '../scenarios/value-of.ts';
import {openClusterSession} from './harness/session.ts';
import {startTrial} from './harness/start-trial.ts';
import {apply, chart, majors, recordStatus, until, type Trial} from './harness/trial.ts';
import {killedInHook, killedInstall, killedRollback, killedUpgrade, lockIncidents} from './incidents/locks.ts';
import {operationIncidents} from './incidents/operations.ts';

const {signal} = new AbortController();

/** Long enough for any lock in these tests to count as stale. */
const halfHourMs = 30 * 60 * 1000;

type TriageOptions = {
	/** Advances the server clock by half an hour. */
	readonly old?: boolean;
	/** How long to watch the lock, in seconds. */
	readonly watchFor?: number;
	/** Runs while the lock is being watched. */
	readonly meanwhile?: () => Promise<void>;
};

const advanceServerTime = (session: Session, milliseconds: number): Session => ({
	...session,
	store: {
		...session.store,
		async *list(scope, abortSignal) {
			const listed = yield* session.store.list(scope, abortSignal);
			return listed.ok
				? {
						ok: true,
						value: {
							...listed.value,
							serverTime:
								listed.value.serverTime === null ? null : listed.value.serverTime + milliseconds,
						},
					}
				: listed;
		},
	},
});

const runTriage = async (
	trial: Trial,
	name: string,
	{old = false, watchFor = 0, meanwhile}: TriageOptions = {},
): Promise<Triage> => {
	const session = await openClusterSession(trial.kubeconfig, {namespace: trial.namespace});
	const {clock} = session;
	let happened = meanwhile === undefined;
	const watching: Session = {
		...session,
		clock: {
			now: clock.now,
			async sleep(milliseconds, abortSignal) {
				if (!happened) {
					happened = true;
					await meanwhile?.();
				}

				await clock.sleep(milliseconds, abortSignal);
			},
		},
	};
	const {triage} = await valueOf(
		triageAndWatchLock(
			old ? advanceServerTime(watching, halfHourMs) : watching,
			{namespace: trial.namespace, name, live: true, watchFor},
			signal,
		),
	);
	// A starting pod is listed beside a held lock once it has logged something, which depends on timing.
	const findings = triage.findings.filter(({cause}, index) => index === 0 || cause?.code !== 'pod-starting');
	return {...triage, findings};
};

const formatEvidence = ({findings}: Triage): string => findings[0]?.evidence.map(({what}) => what).join('\n') ?? '';

const jobExists = async (trial: Trial, name: string): Promise<boolean> => {
	const {exitCode} = await trial.kubectl(['get', 'job', name], {mayFail: true});
	return exitCode === 0;
};

/** Marks the running pod of a Job as succeeded. */
const finishJob = async (trial: Trial, name: string): Promise<void> => {
	const findRunningPod = async (): Promise<string> => {
		const {stdout} = await trial.kubectl([
			'get',
			'pods',
			`--selector=job-name=${name}`,
			'--field-selector=status.phase=Running',
			'-o',
			'name',
		]);
		return stdout.trim();
	};

	await until(`the pod of ${name} to run`, async () => (await findRunningPod()) !== '');
	await trial.kubectl([
		'patch',
		await findRunningPod(),
		'--subresource=status',
		'--type=merge',
		'-p',
		'{"status":{"phase":"Succeeded"}}',
	]);
};

describe.each(majors)('triage after Helm %i is killed', major => {
	let trial: Trial;

	beforeAll(async () => {
		trial = await startTrial();
	});

	afterAll(async () => {
		await trial.end();
	});

	it('recommends a rollback once a pending upgrade is stale', async () => {
		await killedUpgrade(trial, major, 'upgraded');
		expect(await recordStatus(trial, 'upgraded', 1)).toBe('deployed');
		expect(await recordStatus(trial, 'upgraded', 2)).toBe('pending-upgrade');

		const refused = await trial.helm(major, ['upgrade', 'upgraded', chart('web')], {mayFail: true});
		expect(refused.exitCode).toBe(1);
		expect(refused.stderr).toContain('another operation (install/upgrade/rollback) is in progress');

		const young = await runTriage(trial, 'upgraded');
		expect(young).toMatchObject({
			verdict: 'held',
			recommended: null,
			findings: [{row: 'operation-in-progress', severity: 'info', options: [{id: 'wait'}]}],
		});
		const old = await runTriage(trial, 'upgraded', {old: true, watchFor: 3});
		expect(old).toMatchObject({
			verdict: 'stale',
			recommended: {id: 'rollback', revision: 1, risk: 'low'},
			findings: [{row: 'stale-upgrade-lock', confidence: 'likely'}],
		});
		expect(formatEvidence(old)).toMatch(
			/4 of 4 resources already match revision 2[\s\S]*no changes to .* in 3 s[\s\S]*last updated a resource/v,
		);
		expect(old.match.map(({revision, status}) => [revision, status])).toEqual([
			[2, 'pending-upgrade'],
			[1, 'deployed'],
		]);
		expect(await runTriage(trial, 'upgraded', {old: true})).toMatchObject({lock: {revision: 2, verdict: 'stale'}});
	});

	it('recommends marking the revision failed if Helm was killed in a pre-upgrade hook', async () => {
		await killedInHook(trial, major, 'hooked');
		const old = await runTriage(trial, 'hooked', {old: true});
		expect(old).toMatchObject({
			verdict: 'stale',
			recommended: {id: 'mark-failed'},
			findings: [{row: 'stale-upgrade-lock'}],
		});
		expect(old.findings[0]?.options.find(({id}) => id === 'rollback')?.risk).toBe('high');
		expect(formatEvidence(old)).toMatch(/hook Job\/hooked-pre-upgrade is still running/v);
	});

	it('recommends marking a stale pending-install failed', async () => {
		await killedInstall(trial, major, 'installed');
		expect(await recordStatus(trial, 'installed', 1)).toBe('pending-install');
		expect(await runTriage(trial, 'installed')).toMatchObject({
			verdict: 'held',
			recommended: null,
			findings: [{row: 'operation-in-progress'}],
		});
		expect(await runTriage(trial, 'installed', {old: true})).toMatchObject({
			verdict: 'stale',
			recommended: {id: 'mark-failed', revision: 1},
			findings: [{row: 'first-install-stuck'}],
		});
	});

	it('recommends the deployed revision when a stale rollback has unready pods', async () => {
		await killedRollback(trial, major, 'rolled');
		expect(await recordStatus(trial, 'rolled', 2)).toBe('deployed');
		expect(await recordStatus(trial, 'rolled', 3)).toBe('pending-rollback');
		expect(await runTriage(trial, 'rolled')).toMatchObject({
			verdict: 'held',
			recommended: null,
			findings: [{row: 'operation-in-progress'}],
		});
		expect(await runTriage(trial, 'rolled', {old: true})).toMatchObject({
			verdict: 'stale',
			recommended: {id: 'rollback', revision: 2},
			findings: [{row: 'pending-rollback'}],
		});
	});

	it('treats the lock as held while a Helm pod runs, and as stale once that pod terminates', async () => {
		const state = {
			name: 'helm',
			ready: false,
			restartCount: 0,
			image: 'alpine/helm:4.3.1',
			imageID: '',
			lastState: {},
		};
		await apply(trial, {
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: {name: 'deployer', annotations: {fate: 'unready'}},
			spec: {
				restartPolicy: 'Never',
				containers: [
					{name: 'helm', image: state.image, command: ['helm', 'upgrade', 'deployed-by-pod', './chart']},
				],
			},
		});
		await until('the pod to run', async () => {
			const {stdout} = await trial.kubectl(['get', 'pod', 'deployer', '-o', 'jsonpath={.status.phase}']);
			return stdout === 'Running';
		});
		await killedUpgrade(trial, major, 'deployed-by-pod');
		const running = await runTriage(trial, 'deployed-by-pod', {old: true});
		expect(running).toMatchObject({verdict: 'held', recommended: null, findings: [{row: 'operation-in-progress'}]});
		expect(formatEvidence(running)).toContain(
			`pod ${trial.namespace}/deployer (a pod that runs Helm) targets this release`,
		);

		const {stdout: created} = await trial.kubectl([
			'get',
			'pod',
			'deployer',
			'-o',
			'jsonpath={.metadata.creationTimestamp}',
		]);
		const now = new Date().toISOString().replace(/\.\d+Z$/v, 'Z');
		await trial.kubectl([
			'patch',
			'pod',
			'deployer',
			'--subresource=status',
			'--type=merge',
			'-p',
			JSON.stringify({
				status: {
					phase: 'Failed',
					containerStatuses: [
						{
							...state,
							state: {
								terminated: {exitCode: 137, reason: 'OOMKilled', startedAt: created, finishedAt: now},
							},
						},
					],
				},
			}),
		]);
		const ended = await runTriage(trial, 'deployed-by-pod');
		expect(ended).toMatchObject({
			verdict: 'stale',
			recommended: {id: 'rollback', revision: 1},
			findings: [{row: 'stale-upgrade-lock', confidence: 'certain'}],
		});
	});
});

describe.each(majors)('triage while Helm %i is running', major => {
	let trial: Trial;

	beforeAll(async () => {
		trial = await startTrial();
	});

	afterAll(async () => {
		await trial.end();
	});

	it('never treats inactivity as proof that a waiting Helm has died', async () => {
		await trial.helm(major, ['install', 'waiting', chart('web'), '--wait', '--timeout=60s']);
		const running = trial.startHelm(major, [
			'upgrade',
			'waiting',
			chart('web'),
			'--set=fate=unready,mode=green',
			'--wait',
			'--timeout=5m',
		]);
		await until(
			'record 2 to be written',
			async () => (await recordStatus(trial, 'waiting', 2)) === 'pending-upgrade',
		);
		await until('the pods to be replaced', async () => {
			const {stdout} = await trial.kubectl([
				'get',
				'deployment',
				'waiting',
				'-o',
				'jsonpath={.spec.template.metadata.annotations.fate}',
			]);
			return stdout === 'unready';
		});
		const young = await runTriage(trial, 'waiting', {watchFor: 3});
		expect(young).toMatchObject({verdict: 'held', recommended: null, findings: [{row: 'operation-in-progress'}]});
		const old = await runTriage(trial, 'waiting', {old: true, watchFor: 3});
		expect(old).toMatchObject({verdict: 'stale', findings: [{row: 'stale-upgrade-lock', confidence: 'likely'}]});
		await running.kill('SIGKILL');
	});

	it('treats a lock of any age as held while Helm writes resources', async () => {
		await trial.helm(major, ['install', 'writing', chart('hooks'), '--timeout=60s']);
		const running = trial.startHelm(major, [
			'upgrade',
			'writing',
			chart('hooks'),
			'--set=mode=green,fates.pre-upgrade=unready,fates.post-upgrade=unready',
			'--timeout=5m',
		]);
		await until('the hook to run', async () => jobExists(trial, 'writing-pre-upgrade'));
		const held = await runTriage(trial, 'writing', {
			old: true,
			watchFor: 3,
			async meanwhile() {
				await finishJob(trial, 'writing-pre-upgrade');
				await until('the hook after the upgrade to run', async () => {
					const {stdout} = await trial.kubectl(
						['get', 'configmap', 'writing-config', '-o', 'jsonpath={.data.mode}'],
						{mayFail: true},
					);
					return stdout === 'green' && (await jobExists(trial, 'writing-post-upgrade'));
				});
			},
		});
		expect(held).toMatchObject({
			verdict: 'held',
			recommended: null,
			findings: [{row: 'operation-in-progress', confidence: 'certain'}],
		});
		expect(formatEvidence(held)).toMatch(/(?:helm|Helm) (?:updated|created) /v);

		await finishJob(trial, 'writing-post-upgrade');
		await running.ended;
		const finished = await runTriage(trial, 'writing', {watchFor: 3});
		expect(finished).toMatchObject({verdict: 'none', lock: null});
		expect(finished.findings.filter(({severity}) => severity !== 'info')).toEqual([]);
	});

	it('detects an upgrade that finished but could not update its record', async () => {
		await operationIncidents.find(({name}) => name === 'lost-final-write')!.make(trial, major);
		expect(await runTriage(trial, 'api', {old: true, watchFor: 3})).toMatchObject({
			verdict: 'final-write-lost',
			recommended: {id: 'complete', revision: 2},
			findings: [{row: 'final-write-lost', confidence: 'likely'}],
		});
		expect(await runTriage(trial, 'api')).toMatchObject({
			verdict: 'held',
			recommended: null,
			findings: [{row: 'operation-in-progress'}],
		});
	});
});

describe.each(majors)('rollback during a running Helm %i upgrade', major => {
	it('leaves two deployed revisions and no lock when the upgrade later succeeds', async () => {
		const trial = await startTrial();
		try {
			await lockIncidents.find(({name}) => name === 'two-clients')!.make(trial, major);
			expect(await runTriage(trial, 'api', {old: true})).toMatchObject({
				verdict: 'none',
				lock: null,
				findings: [{row: 'ledger-mismatch'}],
			});
		} finally {
			await trial.end();
		}
	});
});
