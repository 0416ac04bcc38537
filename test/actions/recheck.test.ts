import {describe, expect, it} from 'vitest';
import {diagnoseRelease} from '../../source/actions/diagnose.ts';
import {executeAction} from '../../source/actions/recheck.ts';
import {planAction} from '../../source/actions/registry.ts';
import type {Scenario} from '../../source/offline/scenario.ts';
import {recommendRevision} from '../../source/release/history/rollback-target.ts';
import {createReleaseReport} from '../../source/report/collect.ts';
import {markFailingRevisions} from '../../source/session/failing-revisions.ts';
import {loadHistory} from '../../source/session/load-history.ts';
import {asMapping} from '../../source/shared/json.ts';
import {drainSteps} from '../../source/shared/progress.ts';
import {openSlowCrash, slowCrashRelease} from '../support/slow-crash.ts';
import {wording} from '../support/wording.ts';
import {recordTaskRun} from './rollback/setup.ts';
import {unwrapResult} from './writes/setup.ts';

type Incident = Awaited<ReturnType<typeof openSlowCrash>>;

const forever = 1e6;
const {signal} = new AbortController();

const restartPods = async (
	incident: Incident,
	lifetimeSeconds: number,
	{startSeconds, onObserve}: {startSeconds?: number; onObserve?: (stop: AbortController) => void} = {},
) => {
	const stop = new AbortController();
	const request = {kind: 'restart', targets: ['deployment/web']};
	const plan = unwrapResult(
		await drainSteps(planAction(incident.session, request, {...slowCrashRelease, acknowledge: []}, signal)),
	);
	const {result, partials} = await recordTaskRun(
		executeAction(incident.session, request, plan, stop.signal),
		({phase}) => {
			if (phase === 'check') {
				incident.replacePod(lifetimeSeconds, startSeconds);
			} else if (phase === 'observe') {
				onObserve?.(stop);
			}
		},
	);
	return {...unwrapResult(result).recheck!, partials};
};

/** The container has just restarted, and the kubelet no longer reports how the last run ended. */
const removeLastState = (scenario: Scenario): Scenario => {
	const timeAgo = (seconds: number) => new Date(scenario.serverTime - seconds * 1000).toISOString();
	const status = {
		phase: 'Running',
		startTime: timeAgo(54),
		conditions: [{type: 'Ready', status: 'True'}],
		containerStatuses: [
			{name: 'web', ready: true, restartCount: 2, state: {running: {startedAt: timeAgo(2)}}, lastState: {}},
		],
	};
	return {
		...scenario,
		objects: scenario.objects.map(object =>
			object.kind === 'Pod' ? {...object, value: {...asMapping(object.value), status}} : object,
		),
	};
};

const readHistory = async ({session}: Incident) =>
	unwrapResult(await drainSteps(loadHistory(session, slowCrashRelease, signal))).history;

describe('the watch after an action', () => {
	it('confirms recovery only after the new container has outlived the old one', async () => {
		const incident = await openSlowCrash();
		const recheck = await restartPods(incident, forever);
		expect(recheck).toMatchObject({verdict: 'recovered', status: 'resolved', next: null});
		expect(recheck.watchedSeconds).toBeGreaterThanOrEqual(30);
		expect(recheck.watchedSeconds).toBeLessThan(40);
		expect(recheck.partials.at(-1)?.observing?.uptime?.workload).toBe('Deployment/web');
		expect(incident.memory.files.journalled.at(-1)).toMatchObject({
			action: 'recheck',
			verdict: 'recovered',
			details: [expect.stringMatching(/1\/1 pods ready, running for 3\ds/v)],
		});
	});

	it.each([3, 20, 28])('reports a container that exits again after %i seconds', async seconds => {
		const recheck = await restartPods(await openSlowCrash(), seconds);
		expect(recheck).toMatchObject({verdict: 'not-recovered', status: 'remains'});
		expect(recheck.observations[0]).toContain('restarts');
		expect(recheck.watchedSeconds).toBeLessThan(120);
	});

	it.each([
		['remains', 20],
		['resolved', forever],
	])('reports "%s" if the last run is no longer recorded and the next lasts %i seconds', async (status, seconds) => {
		const recheck = await restartPods(await openSlowCrash({}, 'slow-crash', removeLastState), seconds);
		expect(recheck.status).toBe(status);
		expect(recheck.watchedSeconds).toBeGreaterThanOrEqual(30);
	});

	it.each([
		['recovered', 70],
		['not-recovered', forever],
	])('reports "%s" if the new container crashes twice and is ready after %i seconds', async (verdict, seconds) => {
		const recheck = await restartPods(await openSlowCrash(), 2, {startSeconds: seconds});
		expect(recheck.verdict).toBe(verdict);
		expect(recheck.watchedSeconds).toBeGreaterThanOrEqual(70);
	});

	it.each([0, 15])('confirms nothing within a limit of %i seconds', async watchFor => {
		const incident = await openSlowCrash({watchFor});
		expect(await restartPods(incident, forever)).toMatchObject({
			verdict: 'not-confirmed',
			status: 'pending',
			watchedSeconds: watchFor,
		});
		const report = unwrapResult(await drainSteps(createReleaseReport(incident.session, slowCrashRelease, signal)));
		expect(report.summary.status).toBe('unverified');
	});

	it('can be stopped', async () => {
		const recheck = await restartPods(await openSlowCrash(), forever, {
			onObserve(stop) {
				stop.abort();
			},
		});
		expect(recheck.verdict).toBe('not-confirmed');
		expect(recheck.observations.at(-1)).toEqual(wording('2s'));
	});

	it('confirms nothing if pods become unreadable', async () => {
		const incident = await openSlowCrash();
		const recheck = await restartPods(incident, forever, {
			onObserve() {
				incident.deniedKinds.add('Pod');
			},
		});
		expect(recheck).toMatchObject({verdict: 'not-confirmed', status: 'unknown'});
	});
});

describe('a revision that was seen failing', () => {
	it('is skipped as a rollback target, but not after a reinstall', async () => {
		const incident = await openSlowCrash();
		await restartPods(incident, 20);
		const history = await readHistory(incident);
		const [bad, good] = history.revisions;
		const next = {...good!, revision: 3, status: 'failed', completed: false};
		expect(recommendRevision({...history, revisions: [next, bad!, good!]})).toMatchObject({
			revision: 1,
			passedOver: [{revision: 2, why: expect.stringContaining('seen failing') as string}],
		});

		const reinstalled = await markFailingRevisions(incident.session, {
			...history,
			revisions: [{...good!, revision: 2}],
		});
		expect(reinstalled.revisions[0]).not.toHaveProperty('seenFailing');
	});

	it('is cleared once it recovers', async () => {
		const incident = await openSlowCrash();
		await restartPods(incident, forever);
		expect(incident.memory.files.journalled.filter(({action}) => action === 'observe')).toMatchObject([
			{result: 'failing'},
			{result: 'working'},
		]);
		const {revisions} = await readHistory(incident);
		expect(revisions[0]).not.toHaveProperty('seenFailing');
	});

	it.each([
		[false, 1],
		[true, 0],
	])('with readOnly %s, is journaled by triage %i times', async (readOnly, count) => {
		const {session, memory} = await openSlowCrash({readOnly});
		await drainSteps(diagnoseRelease(session, {...slowCrashRelease, live: true}, signal));
		await drainSteps(diagnoseRelease(session, {...slowCrashRelease, live: true}, signal));
		expect(memory.files.journalled).toHaveLength(count);
	});
});
