/** Replays a recorded container that is ready at once and exits after 20 seconds, with a clock that never blocks. */
import {getContainerStatuses, objectAt, textAt} from '../../source/kubernetes/fields.ts';
import type {Cluster} from '../../source/kubernetes/types.ts';
import type {Scenario} from '../../source/offline/scenario.ts';
import type {Session} from '../../source/session/types.ts';
import {isMapping, type ApiObject, type JsonValue} from '../../source/shared/json.ts';
import {fail, ok} from '../../source/shared/result.ts';
import {demoSession} from './ui/demo-session.ts';

export const slowCrashRelease = {namespace: 'payments', name: 'web'};

/** With `startSeconds`, the container crashes only twice, and its third run takes that long to become ready. */
type Replacement = {readonly at: number; readonly lifetimeSeconds: number; readonly startSeconds: number | undefined};

const replacePod = (pod: ApiObject, {at, lifetimeSeconds, startSeconds}: Replacement, now: number): ApiObject => {
	const ageSeconds = (now - at) / 1000;
	const restartCount = Math.min(Math.floor(ageSeconds / lifetimeSeconds), startSeconds === undefined ? Infinity : 2);
	const ready = startSeconds === undefined || ageSeconds >= 2 * lifetimeSeconds + startSeconds;
	const startOf = (run: number) => new Date(at + run * lifetimeSeconds * 1000).toISOString();
	const startedAt = startOf(restartCount);
	const terminated = {exitCode: 1, reason: 'Error', startedAt: startOf(restartCount - 1), finishedAt: startedAt};
	const [recorded] = getContainerStatuses(pod);
	const container = {
		...recorded,
		ready,
		started: true,
		restartCount,
		state: {running: {startedAt}},
		lastState: restartCount === 0 ? {} : {terminated},
	};
	return {
		...pod,
		metadata: {...objectAt(pod, 'metadata'), uid: 'replacement', creationTimestamp: startOf(0)},
		status: {
			phase: 'Running',
			conditions: [{type: 'Ready', status: ready ? 'True' : 'False'}],
			containerStatuses: [container],
		},
	};
};

const rolledOut = {replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1};

export const openSlowCrash = async (
	changes: Partial<Session> = {},
	recording = 'slow-crash',
	edit?: (scenario: Scenario) => Scenario,
) => {
	const {session, clock, memory} = await demoSession(
		{backend: 'cluster', watchFor: null, ...changes},
		edit,
		`../real/${recording}`,
	);
	const deniedKinds = new Set<string>();
	let replacement: Replacement | null = null;
	const rewrite = (value: JsonValue): JsonValue => {
		if (replacement === null || !isMapping(value)) {
			return value;
		}

		if (value['kind'] === 'Deployment') {
			return {
				...value,
				status: {
					...objectAt(value, 'status'),
					...rolledOut,
					observedGeneration: Number(textAt(value, 'metadata.generation')),
					conditions: [
						{type: 'Available', status: 'True'},
						{type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable'},
					],
				},
			};
		}

		return value['kind'] === 'Pod' ? (replacePod(value, replacement, memory.clock.now()) as JsonValue) : value;
	};

	const cluster: Cluster = {
		...memory.cluster,
		async list(query, signal) {
			const listed = deniedKinds.has(query.kind)
				? fail('forbidden', 'Denied.')
				: await memory.cluster.list(query, signal);
			return listed.ok ? ok(listed.value.map(value => rewrite(value))) : listed;
		},
		async read(targets, signal) {
			const results = await memory.cluster.read(targets, signal);
			return results.map(result =>
				result.ok && result.value.found === 'here'
					? ok({...result.value, value: rewrite(result.value.value)})
					: result,
			);
		},
	};
	return {
		session: {...session, cluster, clock: {...session.clock, sleep: clock.pass}} satisfies Session,
		memory,
		deniedKinds,
		/** From now on the Deployment has a new pod, whose container exits after this time. */
		replacePod(lifetimeSeconds: number, startSeconds?: number) {
			replacement ??= {at: memory.clock.now(), lifetimeSeconds, startSeconds};
		},
	};
};
