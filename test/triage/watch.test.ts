import {describe, expect, it} from 'vitest';
import type {StoredObject} from '../../source/kubernetes/object-metadata.ts';
import type {Cluster, ListQuery} from '../../source/kubernetes/types.ts';
import type {Session} from '../../source/session/types.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import type {TaskUpdate} from '../../source/shared/progress.ts';
import {fail, ok, type Result} from '../../source/shared/result.ts';
import type {TriagedRelease} from '../../source/triage/pipeline.ts';
import {triageAndWatchLock, type TriageWatchQuery} from '../../source/triage/watch-lock.ts';
import {simulateWrite} from '../support/builders/rewritten.ts';
import {drain} from '../support/builders/session.ts';
import {demoSession} from '../support/ui/demo-session.ts';
import {wording} from '../support/wording.ts';

const query: TriageWatchQuery = {namespace: 'payments', name: 'api', live: true, watchFor: 3};

/** Creates a demo session whose clock calls `onSleep` instead of waiting. */
const createWatchSession = async (
	onSleep: (second: number) => void = () => undefined,
	changes: Partial<Session> = {},
): Promise<{readonly session: Session; readonly slept: number[]}> => {
	const {session} = await demoSession(changes);
	const slept: number[] = [];
	return {
		slept,
		session: {
			...session,
			clock: {
				now: session.clock.now,
				async sleep(milliseconds) {
					slept.push(milliseconds);
					onSleep(slept.length);
				},
			},
		},
	};
};

const run = async (session: Session, over: Partial<TriageWatchQuery> = {}, signal = new AbortController().signal) =>
	drain(triageAndWatchLock(session, {...query, ...over}, signal));

const getFirstRuleId = (result: Result<TriagedRelease>): string | undefined =>
	result.ok ? result.value.triage.findings[0]?.row : result.problem.code;
const getWatchProgress = (steps: ReadonlyArray<TaskUpdate<TriagedRelease>>): readonly string[] =>
	steps.flatMap(step => (step.kind === 'progress' && step.what.startsWith('watching') ? [step.what] : []));

/** Overrides methods of the session's cluster. */
const over = (session: Session, cluster: Partial<Cluster>): Session => ({
	...session,
	cluster: {...session.cluster!, ...cluster},
});

describe('watching a lock', () => {
	it('diagnoses before and after the watch and counts down each second', async () => {
		const {session, slept} = await createWatchSession();
		const {steps, result} = await run(session);
		expect(slept).toEqual([1000, 1000, 1000]);
		expect(getWatchProgress(steps)).toMatchInlineSnapshot(`
			[
			  "watching for Helm activity, 3 s left",
			  "watching for Helm activity, 2 s left",
			  "watching for Helm activity, 1 s left",
			]
		`);
		const partial = steps.filter(step => step.kind === 'partial');
		expect(partial.map(({value}) => value.triage.verdict)).toEqual(['stale']);
		expect(getFirstRuleId(result)).toBe('stale-upgrade-lock');
		expect(result.ok && result.value.triage.findings[0]?.evidence.map(({what}) => what).join('\n')).toEqual(
			wording(),
		);
		expect(result).toMatchObject({value: {triage: {findings: [{confidence: 'likely'}]}}});
	});

	it.each([
		['helm', 'held', 'operation-in-progress'],
		['kubectl-edit', 'held', 'operation-in-progress'],
		['kube-controller-manager', 'stale', 'stale-upgrade-lock'],
	])('treats a ConfigMap write by %s as a %s lock', async (manager, verdict, row) => {
		const state = {written: false};
		const {session} = await createWatchSession(second => {
			state.written ||= second === 2;
		});
		const {result} = await run(
			over(session, {
				async read(targets, signal) {
					const answers = await session.cluster!.read(targets, signal);
					return answers.map((answer, index) =>
						state.written &&
						targets[index]!.kind === 'ConfigMap' &&
						answer.ok &&
						answer.value.found === 'here'
							? ok({
									found: 'here',
									value: simulateWrite(answer.value.value, {
										manager,
										operation: 'Update',
										time: '2026-11-02T03:14:00Z',
									}),
								} as const)
							: answer,
					);
				},
			}),
		);
		expect(result).toMatchObject({ok: true, value: {triage: {verdict}}});
		expect(getFirstRuleId(result)).toBe(row);
	});

	it('reports no lock when the pending record disappears', async () => {
		const state = {written: false};
		const {session} = await createWatchSession(() => {
			state.written = true;
		});
		const finish = (object: StoredObject): StoredObject =>
			object.labels['version'] === '2' && object.name.includes('.api.')
				? {...object, resourceVersion: '999999', uid: null, origin: 'finished'}
				: object;
		const {result} = await run({
			...session,
			store: {
				...session.store,
				async *list(scope, signal) {
					const listed = yield* session.store.list(scope, signal);
					return listed.ok && state.written
						? ok({
								...listed.value,
								objects: listed.value.objects
									.filter(({labels}) => labels['version'] !== '2')
									.map(object => finish(object)),
							})
						: listed;
				},
			},
		});
		expect(result).toMatchObject({ok: true, value: {triage: {verdict: 'none', lock: null}}});
	});

	it('stops immediately when interrupted', async () => {
		const controller = new AbortController();
		const {session, slept} = await createWatchSession(() => {
			controller.abort();
		});
		const {steps, result} = await run(session, {watchFor: 60}, controller.signal);
		expect(slept).toHaveLength(1);
		expect(steps.some(({kind}) => kind === 'partial')).toBe(true);
		expect(result).toMatchObject({ok: false, problem: {code: 'interrupted'}});
	});

	it('skips the watch without a duration, a lock or a live cluster', async () => {
		const {session, slept} = await createWatchSession();
		await run(session, {watchFor: 0});
		await run(session, {namespace: 'shop', name: 'web'});
		await run({...session, backend: 'folder'});
		expect(slept).toEqual([]);
	});
});

describe('Helm client pods', () => {
	const pod = (namespace: string): JsonValue => ({
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: {namespace, name: 'deploy', creationTimestamp: '2026-11-02T02:00:00Z'},
		spec: {
			containers: [{name: 'helm', image: 'alpine/helm:4.3.1', command: ['helm', 'upgrade', 'api', './chart']}],
		},
		status: {phase: 'Running', startTime: '2026-11-02T02:00:00Z'},
	});

	const withPods = async (list: (query: ListQuery) => Result<readonly JsonValue[]> | null) => {
		const {session} = await createWatchSession();
		return run(
			over(session, {
				list: async (requested, signal) =>
					(requested.kind === 'Pod' && requested.labelSelector === null ? list(requested) : null) ??
					session.cluster!.list(requested, signal),
			}),
			{watchFor: 0},
		);
	};

	it('treats the lock as active when a runner pod targets the release', async () => {
		const {result} = await withPods(({namespace}) =>
			namespace === 'gitlab-runner' ? ok([pod('gitlab-runner')]) : null,
		);
		expect(result).toMatchObject({ok: true, value: {triage: {verdict: 'held'}}});
		expect(result.ok && result.value.triage.findings[0]?.evidence.map(({what}) => what).join('\n')).toEqual(
			wording('gitlab-runner/deploy'),
		);
	});

	it('continues without permission to list pods and reports it', async () => {
		const {result} = await withPods(({namespace}) =>
			namespace === 'payments' ? null : fail('forbidden', 'You may not list pods.'),
		);
		expect(result).toMatchObject({ok: true, value: {triage: {verdict: 'stale'}}});
		expect(result.ok && result.value.triage.unknown).toContainEqual({what: wording('pods'), verb: 'list pods'});
		const {result: none} = await withPods(() => fail('forbidden', 'You may not list pods.'));
		expect(none.ok && none.value.triage.unknown).toContainEqual({what: wording('pods'), verb: 'list pods'});
	});

	it('lists at most 500 pods and reports the truncation', async () => {
		const limits: Array<number | null> = [];
		const {result} = await withPods(({namespace, limit}) => {
			limits.push(...(namespace === 'payments' ? [] : [limit]));
			return namespace === 'jenkins' ? ok(Array.from({length: limit ?? 0}, () => pod('jenkins'))) : null;
		});
		expect(limits.every(limit => limit !== null && limit <= 500)).toBe(true);
		expect(result.ok && result.value.triage.unknown.map(({what}) => what).join('\n')).toEqual(wording('500'));
	});

	it('searches for runners only when the release is locked', async () => {
		const {session} = await createWatchSession();
		const requested: string[] = [];
		await run(
			over(session, {
				async list(listQuery, signal) {
					requested.push(`${listQuery.kind} ${listQuery.namespace ?? ''}`);
					return session.cluster!.list(listQuery, signal);
				},
			}),
			{namespace: 'shop', name: 'web'},
		);
		expect(requested).not.toContain('Pod gitlab-runner');
	});
});
