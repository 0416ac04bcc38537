import {findOwner} from '../../graph/owners.ts';
import {getUid, isPodReady, isTerminating} from '../../kubernetes/fields.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {countRolledOutPods, getDesiredPods, isObserved, isPodOutdated} from '../../kubernetes/workloads.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {Session} from '../../session/types.ts';
import {lookupField} from '../../shared/field-path.ts';
import {isJsonEqual, type Mapping} from '../../shared/json.ts';
import {ok, type AppError, type Result} from '../../shared/result.ts';
import {readLiveResource, listWorkloadPods} from '../plan/facts.ts';
import {writeWithJournal} from './audit.ts';
import type {Plan, PlannedObject} from '../plan/types.ts';
import type {PodProgress} from '../recovery/types.ts';
import {listPodInputs} from '../apply/config-readers.ts';
import {isPodStuck} from '../apply/pods.ts';
import {writeResource} from './write.ts';
import {isPodDeletion} from '../plan/pod-steps.ts';

export const hasControllers = async ({backend, cluster}: Session): Promise<boolean> =>
	backend === 'cluster' || (await cluster?.simulatesRollouts?.()) === true;

/** Counts the ready, up-to-date pods of the plan's rollouts. Null if there are none or they cannot be read. */
export const readPodProgress = async (
	session: Session,
	{rollouts = []}: Plan,
	signal: AbortSignal,
): Promise<PodProgress | null> => {
	const progress = {ready: 0, total: 0};
	for (const {workload, strategy} of rollouts) {
		const live = await readLiveResource(session, workload, signal);
		if (!live.ok || live.value === null) {
			return null;
		}

		// A deletion does not change the workload's generation, so its status may still count the deleted pod.
		const pods = strategy === 'delete' ? await listWorkloadPods(session.cluster!, live.value, signal) : null;
		progress.ready += Math.min(
			countRolledOutPods(live.value),
			pods?.ok === true ? pods.value.filter(pod => isPodReady(pod)).length : Infinity,
		);
		progress.total += getDesiredPods(live.value);
	}

	return progress.total === 0 ? null : progress;
};

/** Helm writes a resource in one request, so one changed field shows that it was applied. */
const isApplied = ({fields, live: before}: PlannedObject, live: Mapping): boolean => {
	const changed = fields.filter(({outcome}) => outcome === 'restored');
	return (
		changed.length === 0 ||
		changed.some(
			({path}) => !isJsonEqual(lookupField(live, path)?.value ?? null, lookupField(before, path)?.value ?? null),
		)
	);
};

/** Returns the workload once Helm has applied it and its configuration, and its controller has caught up. */
const readRestoredWorkload = async (
	session: Session,
	{objects}: Plan,
	workload: PlannedObject,
	signal: AbortSignal,
): Promise<Mapping | null> => {
	const inputs = await Promise.all(
		listPodInputs(workload, objects).map(async object => {
			const live = await readLiveResource(session, getLiveObjectName(object.live), signal);
			return live.ok && live.value !== null && isApplied(object, live.value) ? live.value : null;
		}),
	);
	return !inputs.includes(null) && isObserved(inputs[0]!) ? inputs[0]! : null;
};

type PodStepResult = {readonly isWritten: boolean; readonly message: string};

/** Deletes a stuck pod or restarts a workload. Returns null if the step has to wait for Helm. */
export async function attemptPodStep(
	session: Session,
	plan: Plan,
	patch: ObjectPatch,
	signal: AbortSignal,
): Promise<Result<PodStepResult> | null> {
	const label = `${patch.target.kind}/${patch.target.name}`;
	const read = await readLiveResource(session, patch.target, signal);
	if (!read.ok) {
		return null;
	}

	const live = read.value;
	if (live === null || getUid(live) !== patch.target.uid || isTerminating(live)) {
		return ok({isWritten: false, message: `${label} was already deleted or replaced.`});
	}

	const isDeletion = isPodDeletion(patch);
	// A recreated workload has another UID than in the plan.
	const owner = isDeletion ? findOwner(live)?.to : patch.target;
	const address = owner && formatResourceAddress(owner);
	const planned = plan.objects.find(object => object.address === address);
	const workload = planned === undefined ? null : await readRestoredWorkload(session, plan, planned, signal);
	if (workload === null) {
		return null;
	}

	const hasRecovered = isDeletion && !isPodStuck(live, {now: session.clock.now()});
	if (isDeletion && (hasRecovered || !isPodOutdated(live, workload))) {
		const reason = hasRecovered ? 'became ready' : 'already has the restored template';
		return ok({isWritten: false, message: `${label} was not deleted: it ${reason}.`});
	}

	const written = await writeWithJournal(session, plan, {object: patch.object, reason: patch.operation}, async () =>
		writeResource(session, patch, isDeletion ? live : workload),
	);
	if (!written.ok) {
		return written.problem.code === 'moved' ? null : written;
	}

	return ok({isWritten: true, message: `${isDeletion ? 'Deleted' : 'Restarted'} ${label}.`});
}

export const describeSkippedPodStep = (
	{operation, target: {kind, name}}: ObjectPatch,
	problem: AppError | null,
): string =>
	`${kind}/${name} was not ${operation === 'delete' ? 'deleted' : 'restarted'}: ` +
	(problem?.message ?? "Helm's change to the workload could not be confirmed.");
