import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import {belongsToRelease} from '../../release/history/identity.ts';
import {parseRecordName} from '../../release/record/storage-object.ts';
import type {Session} from '../../session/types.ts';
import {drainSteps, forwardProgress, type AsyncTask, type ProgressStep} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {pinRecord} from '../plan/build.ts';
import {failUnverifiedPlan, planAndRecordReadErrors} from '../plan/read-errors.ts';
import {formatBlockers} from '../plan/remedy.ts';
import {diffClusterIdentity, diffPinnedRecords, diffPlans} from '../plan/staleness.ts';
import {getAcknowledgedCodes, getUnacknowledgedBlockers, type Plan, type PlanTarget} from '../plan/types.ts';
import type {ObservedRecord} from './concurrent-writes.ts';

const parseStoredRevisionNumber = ({labels, name}: StoredObject): number | null => {
	const label = Number(labels['version']);
	return Number.isSafeInteger(label) && label > 0 ? label : (parseRecordName(name)?.revision ?? null);
};

export const toObservedRecord = (object: StoredObject, revision: number | null): ObservedRecord => ({
	...pinRecord(object, revision),
	status: object.labels['status'] ?? null,
});

export const readCurrentRecordStates = async (
	{store}: Session,
	{release, cluster}: Plan,
	signal: AbortSignal,
): Promise<Result<readonly ObservedRecord[]>> => {
	const listed = await drainSteps(
		forwardProgress(store.list({namespace: release.namespace ?? cluster.namespace, name: release.name}, signal)),
	);
	return listed.ok
		? ok(
				listed.value.objects
					.filter(object => object.driver === release.driver && belongsToRelease(object, release.name))
					.map(object => toObservedRecord(object, parseStoredRevisionNumber(object))),
			)
		: listed;
};

const replanHint = 'Nothing was run. Plan the action again and review the new plan.';

export const failStalePlan = (changes: readonly string[]): ReturnType<typeof fail> =>
	fail('moved', `The plan is out of date: ${changes.join(' ')}`, replanHint);

/**
 * Verifies that the cluster identity and release records are unchanged since planning. Errors: `moved` and read errors.
 */
export const verifyPlanIsCurrent = async (session: Session, plan: Plan, signal: AbortSignal): Promise<Result<null>> => {
	if (session.cluster === null) {
		return fail('read-only', 'This action requires a cluster connection.');
	}

	const identity = await session.cluster.identity(signal);
	if (!identity.ok) {
		return identity;
	}

	const clusterChanges = diffClusterIdentity(plan.cluster, identity.value);
	if (clusterChanges.length > 0) {
		return failStalePlan(clusterChanges);
	}

	const currentRecords = await readCurrentRecordStates(session, plan, signal);
	if (!currentRecords.ok) {
		return currentRecords;
	}

	const changes = diffPinnedRecords(plan.records, currentRecords.value);
	return changes.length === 0 ? ok(null) : failStalePlan(changes);
};

/** Rebuilds a confirmed plan from the current cluster state. */
export type Replan = (session: Session, target: PlanTarget) => AsyncTask<Plan>;

export type ConfirmedPlan<P extends Plan = Plan> = {readonly plan: P; readonly replan: Replan};

/**
 * Rebuilds the plan from the current cluster state, verifies that it matches the confirmed plan, and returns the new
 * one.
 * Errors: `moved`, `plan-stopped`, and planning errors.
 */
export async function* revalidatePlan(
	session: Session,
	{plan, replan}: ConfirmedPlan,
): AsyncGenerator<ProgressStep, Result<Plan>, void> {
	const {namespace, name} = plan.release;
	const target = {namespace, name, acknowledge: getAcknowledgedCodes(plan)};
	const fresh = yield* forwardProgress(planAndRecordReadErrors(session, observed => replan(observed, target)));
	if (!fresh.ok) {
		return fresh;
	}

	const {readError, digest, verdict, records} = fresh.value;
	const isDifferent = digest !== plan.digest || verdict === 'stop';
	if (isDifferent && readError !== undefined && diffPinnedRecords(plan.records, records).length === 0) {
		return failUnverifiedPlan(readError);
	}

	if (digest !== plan.digest) {
		const changes = diffPlans(plan, fresh.value);
		return failStalePlan(changes.length > 0 ? changes : ['the plan now has different steps.']);
	}

	const blockers = getUnacknowledgedBlockers(fresh.value);
	return blockers.length === 0
		? ok(fresh.value)
		: fail('plan-stopped', `The ${plan.action} is now blocked: ${formatBlockers(blockers)}`, replanHint);
}
