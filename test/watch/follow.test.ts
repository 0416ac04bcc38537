import {expect, it} from 'vitest';
import type {Scenario} from '../../source/offline/scenario.ts';
import type {Session} from '../../source/session/types.ts';
import {forwardProgress} from '../../source/shared/progress.ts';
import {ok, type AppError} from '../../source/shared/result.ts';
import {concludeInterruptedWatch, concludeWatch, formatConclusionMarkdown} from '../../source/watch/conclusion.ts';
import {ReleaseFollower} from '../../source/watch/follow.ts';
import {HookLogs} from '../../source/watch/hook-logs.ts';
import {buildTestHistory} from '../actions/plan/release.ts';
import {openSlowCrash, slowCrashRelease} from '../support/slow-crash.ts';
import {wording} from '../support/wording.ts';

const {signal} = new AbortController();

/** Follows the slow crash as if revision 2 had just been deployed, or another recording from its install. */
const startFollowing = async (
	changes: Partial<Session> = {},
	recording?: string,
	edit?: (scenario: Scenario) => Scenario,
) => {
	const incident = await openSlowCrash(changes, recording, edit);
	const server = {error: null as AppError | null, revisions: recording === undefined ? 1 : 0};
	const session: Session = {
		...incident.session,
		store: {
			...incident.session.store,
			async *list(scope) {
				const listed = yield* forwardProgress(incident.session.store.list(scope, signal));
				if (server.error !== null || !listed.ok) {
					return server.error === null ? listed : {ok: false, problem: server.error};
				}

				const objects = listed.value.objects.filter(
					({labels}) => Number(labels['version']) <= server.revisions,
				);
				return ok({...listed.value, objects});
			},
		},
	};
	const lines: string[] = [];
	const follower = new ReleaseFollower(session, {
		release: recording === undefined ? slowCrashRelease : {namespace: 'payments', name: 'shop'},
		keepsSnapshot: recording !== undefined,
		report(text) {
			lines.push(text);
		},
	});
	await follower.readBaseline(false, signal);
	server.revisions = 2;
	return {
		...incident,
		session,
		server,
		follower,
		/** Returns what the next samples report. */
		async advance() {
			const end = session.clock.now() + 3000;
			await follower.follow(() => session.clock.now() >= end, signal);
			return lines.splice(0).join('\n');
		},
		conclude: async () => concludeWatch(session, follower, true, signal),
	};
};

it('reports the cause once, and keeps it when the release is uninstalled', async () => {
	const {advance, conclude, server, deniedKinds} = await startFollowing();
	expect(await advance()).toMatch(/Revision 2: deployed.*Cause: .*invalid batch size 10k/sv);
	expect(await advance()).not.toContain('Cause');
	server.revisions = 0;
	deniedKinds.add('Pod');
	await advance();
	const {captured} = await conclude();
	expect(captured[0]?.title).toMatchInlineSnapshot(`"Diagnosis of revision 2 from before the uninstall"`);
	expect(captured[0]?.lines.join('\n')).toContain('invalid batch size 10k');
});

it('has the evidence in the captured diagnosis and in the summary', async () => {
	const {advance, conclude, session} = await startFollowing();
	expect(await advance()).toMatch(/Failing: .*Timeline: .*10 → 10k/sv);
	const markdown = formatConclusionMarkdown('Deploy', await conclude(), session.redactor.text);
	expect(markdown).toEqual(wording('#### Failing', '#### Timeline', '10 → 10k'));
});

it('keeps the state, log and snapshot of a pod that Helm removes before it counts as failing', async () => {
	const {advance, conclude, server, follower} = await startFollowing({}, 'noisy-workloads', scenario => ({
		...scenario,
		objects: scenario.objects.filter(({name}) => !name.startsWith('startup-crashes-')),
	}));
	expect(await advance()).not.toContain('Cause');
	await follower.snapshot;
	server.revisions = 0;
	await advance();
	expect(await conclude()).toMatchObject({
		state: wording('payments/shop'),
		isEvidenceGone: true,
		captured: [
			{title: wording('slow-start-994db56c8-v57n5', 'Deployment/slow-start')},
			{lines: ['Loading the model']},
		],
	});
	expect(JSON.stringify(await follower.snapshot)).toContain('Loading the model');
});

it('concludes from what it has seen if it is interrupted', async () => {
	const {advance, follower} = await startFollowing();
	await advance();
	const {state, captured} = concludeInterruptedWatch(follower);
	expect(state).toEqual(wording('revision 2'));
	expect(JSON.stringify(captured)).toEqual(wording('10k'));
});

it('does not blame a deploy for a failure that was there before it', async () => {
	const {advance, conclude, server} = await startFollowing();
	server.revisions = 1;
	expect(await advance()).toBe('');
	expect(await conclude()).toMatchObject({captured: [], state: wording('payments/web')});
});

it.each(['unreachable', 'server-error'] as const)('reports one %s error and resumes', async code => {
	const {advance, conclude, server} = await startFollowing();
	server.error = {code, message: 'No answer.', hint: null};
	expect(await advance()).toEqual(wording());
	expect(await conclude()).toMatchObject({current: null, state: expect.stringContaining('unknown') as string});
	server.error = null;
	expect(await advance()).toMatch(/readable again.*Cause: /sv);
});

it('keeps the captured cause if the API server is gone at the end', async () => {
	const {advance, conclude, server} = await startFollowing();
	await advance();
	server.error = {code: 'unreachable', message: 'No answer.', hint: null};
	await advance();
	expect(JSON.stringify(await conclude())).toContain('invalid batch size 10k');
});

it.each(['Pod', 'Event'])('says that it may not list %ss', async kind => {
	const {advance, deniedKinds} = await startFollowing();
	deniedKinds.add(kind);
	expect(await advance()).toMatch(new RegExp(`Not checked: .*list ${kind}s`, 'iv'));
});

it('lists pods again when its watch expires', async () => {
	const versions: string[] = [];
	const {advance} = await startFollowing({
		watcher: {
			list: async () => ok({items: [], resourceVersion: String(versions.length)}),
			async watch(_, {resourceVersion}) {
				versions.push(resourceVersion);
				return ok('expired');
			},
		},
	});
	expect(await advance()).toContain('Cause: ');
	expect(versions.slice(0, 2)).toEqual(['0', '1']);
});

it('keeps the log and exit code of a deleted hook pod, and drops those of hooks that succeeded', async () => {
	const {session} = await openSlowCrash();
	const hooks = ['seed', 'migrate'].map(name => ({name, kind: 'Job', events: ['pre-install']}));
	const [revision] = buildTestHistory({revision: 1, status: 'pending-install', hooks}).revisions;
	const reported: string[] = [];
	const logs = new HookLogs();
	const observe = (job: string, state: object) => {
		const metadata = {name: `${job}-x`, uid: job, labels: {'job-name': job}, creationTimestamp: revision!.created};
		logs.observe(
			{metadata, spec: {containers: [{name: 'main'}]}, status: {containerStatuses: [{name: 'main', state}]}},
			revision,
		);
	};

	const pollOnce = async (lines: string[] | null) => {
		const stop = new AbortController();
		const polling = logs.poll(
			{...session, cluster: {...session.cluster, log: async () => ok(lines)}},
			text => {
				reported.push(text);
			},
			stop.signal,
		);
		stop.abort();
		await polling;
	};

	for (const job of ['seed', 'migrate', 'unrelated']) {
		observe(job, {running: {}});
	}

	await pollOnce(['no such table']);
	observe('seed', {terminated: {exitCode: 0}});
	observe('migrate', {terminated: {exitCode: 3}});
	await pollOnce(null);
	expect(reported).toMatchInlineSnapshot(`
		[
		  "Last log of hook pod migrate-x/main (exit code 3):
		  no such table",
		]
	`);
	expect(logs.describe()).toEqual([{title: wording('migrate-x/main'), lines: ['no such table']}]);
});
