import {isRolloutKind} from '../../kubernetes/workloads.ts';
import {listKnownKinds} from '../../manifest/address.ts';
import {resolveManifestObjects} from '../../manifest/objects.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import type {History} from '../../release/history/types.ts';
import {loadHistory} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {isMapping, type Mapping} from '../../shared/json.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Action} from '../action.ts';
import {createWriteExecutor} from '../execute/writes.ts';
import {createCheckStep, createHistoryBackupStep, getOwningRelease} from '../plan/build.ts';
import {isDiagnosed, openPlanningSession, listWorkloadPods} from '../plan/facts.ts';
import type {Plan, PlanTarget} from '../plan/types.ts';
import {buildWritePlan, type WritePlanContext} from '../plan/writes.ts';
import {findStoredRevision} from '../preflight/apply-facts.ts';
import {planWrites} from '../writes/collect.ts';
import {planPodDeletions, planRestarts, type LiveWorkload} from './plan.ts';

type PodRequest<Kind = 'delete-pod' | 'restart'> = {readonly kind: Kind; readonly targets: readonly string[]};

/** Reads the workloads of the latest and the deployed revision, except those that another release has taken over. */
const readWorkloads = async (
	session: Session,
	history: History,
	namespace: string,
	signal: AbortSignal,
): Promise<Result<readonly LiveWorkload[]>> => {
	const {cluster, redactor, documents} = openPlanningSession(session);
	if (cluster === null) {
		return fail('read-only', 'This action needs live resources.', 'Run it against a cluster, without --from.');
	}

	const manifests = await Promise.all(
		[history.helmView.last, history.helmView.deployed].map(async revision =>
			documents(findStoredRevision(history, revision)?.record.decoded?.release?.manifest ?? '', signal),
		),
	);
	const objects = manifests.flatMap(manifest =>
		resolveManifestObjects(manifest, namespace, listKnownKinds(manifest, null)),
	);
	const unique = new Map(objects.filter(object => isRolloutKind(object)).map(object => [object.address, object]));
	const owned: Mapping[] = [];
	for (const response of await cluster.read(unique.values().toArray(), signal)) {
		if (!response.ok) {
			return response;
		}

		const live = response.value.found === 'here' ? response.value.value : null;
		if (
			isMapping(live) &&
			[null, `${namespace}/${history.release.name}`].includes(getOwningRelease(live, {namespace}))
		) {
			redactor.learnJson(live);
			owned.push(live);
		}
	}

	// Triage has listed all pods of the namespace already.
	const lists = await Promise.all(
		owned.map(async live => listWorkloadPods(cluster, live, signal, {usesSelector: !isDiagnosed(session)})),
	);
	return (
		lists.find(pods => !pods.ok) ??
		ok(lists.map((pods, index) => ({live: owned[index]!, pods: pods.ok ? pods.value : []})))
	);
};

/** A lock does not block these actions: a running Helm may be waiting for the very pod that is stuck. */
async function* planPodAction(
	session: Session,
	{kind, targets, namespace, name, acknowledge}: PodRequest & PlanTarget,
	signal: AbortSignal,
): AsyncTask<Plan> {
	const loaded = isDiagnosed(session)
		? ok(session.diagnosed)
		: yield* forwardProgress(loadHistory(session, {namespace, name}, signal));
	if (!loaded.ok) {
		return loaded;
	}

	const {history} = loaded.value;
	yield createProgressStep('reading workloads and pods');
	const workloads = await readWorkloads(
		session,
		history,
		getTargetNamespace(history.release) ?? session.location.namespace,
		signal,
	);
	if (!workloads.ok) {
		return workloads;
	}

	const changes =
		kind === 'restart'
			? planRestarts(workloads.value, targets, session.clock.now())
			: planPodDeletions(workloads.value, targets);
	if (!changes.ok) {
		return changes;
	}

	const {steps, blockers, warnings, rollouts} = changes.value;
	const check = {
		...createCheckStep('wait for the new pods, then triage again', 'all writes have completed'),
		effect: 'reads the workloads until their pods are ready',
	};
	const build = (context: WritePlanContext): Plan => ({
		...buildWritePlan(kind, context, {
			from: history.helmView.last,
			steps: [createHistoryBackupStep(history), ...steps, check],
			blockers,
			notes: [],
			warnings,
		}),
		rollouts,
	});
	return planWrites(session, {history, acknowledge}, build, signal);
}

const waitNote =
	'Then watches the new pods for up to two minutes to confirm recovery. --watch-for DURATION changes the limit.';

export const deletePod: Action<PodRequest<'delete-pod'>> = {
	name: 'delete-pod',
	summary: 'Delete a stuck or outdated pod so that it is recreated',
	usage: ['delete-pod NAME POD…'],
	examples: ['delete-pod shop/db db-0'],
	notes: [
		'The pod must belong to a Deployment, StatefulSet or DaemonSet of the release. ' +
			'Deleting a ready pod is blocked unless all other pods of its workload stay ready ' +
			'and its PodDisruptionBudget allows it.',
		waitNote,
	],
	flags: [],
	maxPositionals: Infinity,
	key: {key: 'P', label: 'plan deleting a pod', hint: 'delete pod', opens: {kind: 'row', target: 'pod'}},
	parse: ({positionals}) =>
		positionals.length === 0
			? fail('usage', 'delete-pod needs the name of a pod.', 'Example: helm-triage delete-pod shop/db db-0')
			: ok({kind: 'delete-pod', targets: positionals}),
	plan: planPodAction,
	execute: createWriteExecutor(planPodAction),
	describe({targets}) {
		const pods = joinWithAnd(targets);
		return {label: `delete ${pods}`, running: `Deleting ${pods}`, done: `Deleted ${pods}`};
	},
	describePlan: () => ({title: 'Delete pods', confirm: 'delete the pods'}),
};

export const restart: Action<PodRequest<'restart'>> = {
	name: 'restart',
	summary: 'Restart the pods of a workload',
	usage: ['restart NAME KIND/WORKLOAD…'],
	examples: ['restart shop/web deployment/web'],
	notes: [
		'Works like `kubectl rollout restart` on a Deployment, StatefulSet or DaemonSet of the release. ' +
			'The plan is blocked if no pod would be replaced, for example with the OnDelete update strategy.',
		waitNote,
	],
	flags: [],
	maxPositionals: Infinity,
	key: {key: 'T', label: 'plan restarting a workload', hint: 'restart', opens: {kind: 'row', target: 'workload'}},
	parse: ({positionals}) =>
		positionals.length === 0
			? fail('usage', 'restart needs a workload.', 'Example: helm-triage restart shop/web deployment/web')
			: ok({kind: 'restart', targets: positionals}),
	plan: planPodAction,
	execute: createWriteExecutor(planPodAction),
	describe({targets}) {
		const workloads = joinWithAnd(targets);
		return {label: `restart ${workloads}`, running: `Restarting ${workloads}`, done: `Restarted ${workloads}`};
	},
	describePlan: () => ({title: 'Restart workloads', confirm: 'restart them'}),
};
