/** Decides whether an application works, by using it. Nothing here comes from the diagnosis. */
import {readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {setTimeout} from 'node:timers/promises';
import type {CoreV1Event, V1CronJob, V1Job, V1Pod, V1StatefulSet} from '@kubernetes/client-node';
import type {Trial} from '../../test/cluster/harness/trial.ts';
import {getCollectionUrl, type Api} from '../../test/node/harness/api.ts';
import {eventually, workload} from '../../test/node/harness/applications.ts';
import type {Application} from './applications.ts';

/** `stuck` means that requests succeed, but Helm failed or the new pods never replaced the old ones. */
export type Judgement = {readonly state: 'working' | 'stuck' | 'failing'; readonly detail: string};

export type Judge = (application: Application, namespace: string, isInstall?: boolean) => Promise<Judgement>;

const pollMs = 3000;
/** Long enough for a liveness probe to end a container. */
const minWorkingMs = 20_000;
/** An application is broken if it still fails this long after its pods last made progress. */
const minBrokenMs = 35_000;
/** A single request can time out on a busy node. */
const minFailuresInARow = 3;
const maxWaitMs = 240_000;

const programsFolder = path.join(import.meta.dirname, 'programs');

/** Stands in for the applications' images, so it belongs to no release and is never mutated. */
export const programs = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name: 'programs'},
	data: Object.fromEntries(
		readdirSync(programsFolder)
			.filter(file => file.endsWith('.py'))
			.map(file => [file, readFileSync(path.join(programsFolder, file), 'utf8')]),
	),
};

const isRolledOut = ({metadata, spec, status}: V1StatefulSet): boolean =>
	status?.observedGeneration === metadata!.generation &&
	[status?.replicas, status?.updatedReplicas, status?.readyReplicas].every((count = 0) => count === spec!.replicas);

const listContainers = ({status}: V1Pod) => [
	...(status?.initContainerStatuses ?? []),
	...(status?.containerStatuses ?? []),
];

/** On a busy node, a pod that nothing complains about may simply not have had its turn. */
async function isWaitingForNode(api: Api, namespace: string, pods: readonly V1Pod[]): Promise<boolean> {
	const pending = pods.filter(({status}) => status?.phase === 'Pending');
	const events = pending.length === 0 ? [] : await api.list<CoreV1Event>('events', namespace);
	return (
		pods.some(({metadata}) => metadata!.deletionTimestamp !== undefined) ||
		pending.some(
			({metadata}) =>
				!events.some(({type, involvedObject}) => type === 'Warning' && involvedObject.uid === metadata!.uid),
		)
	);
}

/** Does what `kubectl create job --from` does. Returns why the Job failed, or null. */
async function runCronJob(api: Api, namespace: string): Promise<string | null> {
	const [cronJob] = await api.list<V1CronJob>('cronjobs', namespace);
	if (cronJob === undefined) {
		return 'no CronJob';
	}

	const {name: owner, uid} = cronJob.metadata!;
	const name = `${owner}-${Date.now() % 1e8}`;
	const job = {
		apiVersion: 'batch/v1',
		kind: 'Job',
		metadata: {
			name,
			annotations: {'cronjob.kubernetes.io/instantiate': 'manual'},
			ownerReferences: [{apiVersion: 'batch/v1', kind: 'CronJob', name: owner, uid, controller: true}],
		},
		spec: cronJob.spec.jobTemplate.spec,
	};
	await api.create(job, namespace);
	for (let deadline = Date.now() + minBrokenMs; Date.now() < deadline;) {
		await setTimeout(pollMs);
		const jobs = await api.list<V1Job>('jobs', namespace);
		const {status} = jobs.find(({metadata}) => metadata!.name === name)!;
		if ((status?.succeeded ?? status?.failed) !== undefined) {
			return status?.succeeded === undefined ? 'the Job failed' : null;
		}

		if (await isWaitingForNode(api, namespace, await api.list<V1Pod>('pods', namespace))) {
			deadline = Date.now() + minBrokenMs;
		}
	}

	return 'the Job did not finish';
}

type Observation = {readonly namespace: string; readonly request: () => Promise<string>; readonly isInstall: boolean};

async function observe(api: Api, {namespace, request, isInstall}: Observation): Promise<Judgement> {
	const started = Date.now();
	const milestones = new Set<string>();
	let [lastProgress, lastFailure] = [started, started];
	let failure: Judgement = {state: 'stuck', detail: 'the rollout did not finish'};
	let [restarts, failuresInARow] = [0, 0];
	while (Date.now() - started < maxWaitMs) {
		await setTimeout(pollMs);
		const [pods, deployments, statefulSets] = await Promise.all([
			api.list<V1Pod>('pods', namespace),
			api.list<V1StatefulSet>('deployments', namespace),
			api.list<V1StatefulSet>('statefulsets', namespace),
		]);
		const isComplete = [...deployments, ...statefulSets].every(item => isRolledOut(item));
		const answer = isInstall && !isComplete ? 'not ready' : await request();
		const previous = {milestones: milestones.size, restarts};
		restarts = pods.flatMap(pod => listContainers(pod)).reduce((sum, {restartCount}) => sum + restartCount, 0);
		for (const pod of pods) {
			milestones.add(`${pod.metadata!.uid} ${listContainers(pod).filter(({ready}) => ready).length}`);
		}

		if (milestones.size > previous.milestones || (await isWaitingForNode(api, namespace, pods))) {
			lastProgress = Date.now();
		}

		const isFailing = answer !== 'ok' || !isComplete || (!isInstall && restarts > previous.restarts);
		failuresInARow = isFailing ? failuresInARow + 1 : 0;
		if (isFailing) {
			lastFailure = Date.now();
			failure =
				answer === 'ok'
					? {state: 'stuck', detail: isComplete ? 'containers restart' : 'the rollout did not finish'}
					: {state: 'failing', detail: answer};
			if (!isInstall && failuresInARow >= minFailuresInARow && Date.now() - lastProgress > minBrokenMs) {
				break;
			}
		} else if (Date.now() - lastFailure > (isInstall ? 2 * pollMs : minWorkingMs)) {
			return {state: 'working', detail: ''};
		}
	}

	return failure;
}

/** Starts the client pod in the namespace of `trial`. */
export async function startJudge(api: Api, trial: Trial): Promise<Judge> {
	const client = workload('judge', {
		port: 8080,
		container: {
			command: ['python3', '-S', '/app/judge.py'],
			readinessProbe: {tcpSocket: {port: 8080}},
			resources: {requests: {cpu: '100m'}},
			volumeMounts: [{name: 'programs', mountPath: '/app'}],
		},
		pod: {volumes: [{name: 'programs', configMap: {name: 'programs'}}]},
	});
	for (const resource of [programs, ...client]) {
		await api.create(resource as {kind: string}, trial.namespace);
	}

	const url = `${getCollectionUrl('services', trial.namespace)}/judge:8080/proxy`;
	await eventually('the judge', async () => api.send('GET', `${url}/shop/${trial.namespace}`).then(({ok}) => ok));
	return async ({name, releases}, namespace, isInstall = false) => {
		const request = async (): Promise<string> => {
			const {ok, body} = await api.send('GET', `${url}/${name}/${namespace}`);
			if (!ok) {
				throw new Error(`The judge did not answer: ${body}`);
			}

			return body;
		};

		const judgement = await observe(api, {namespace, request, isInstall});
		const hasJob = !isInstall && releases[name]!.some(({kind}) => kind === 'CronJob');
		const error = hasJob && judgement.state === 'working' ? await runCronJob(api, namespace) : null;
		return error === null ? judgement : {state: 'failing', detail: error};
	};
}
