import {belongsToRelease} from '../../core/ledger/belongs-to.ts';
import {parseRecordName} from '../../core/object/record-name.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {diffClusterIdentity, diffPinnedRecords} from '../../core/plan/moved.ts';
import type {ObservedRecord} from '../../core/plan/strangers.ts';
import type {Plan} from '../../core/plan/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {drainSteps, forwardProgress} from '../progress.ts';

const parseStoredRevisionNumber = ({labels, name}: StoredObject): number | null => {
	const label = Number(labels['version']);
	return Number.isSafeInteger(label) && label > 0 ? label : parseRecordName(name)?.revision ?? null;
};

/** Reads the current metadata of the release's records in one request. */
export const readCurrentRecordStates = async ({store}: Session, {release, cluster}: Plan, signal: AbortSignal): Promise<Result<readonly ObservedRecord[]>> => {
	const listed = await drainSteps(forwardProgress(store.list({namespace: release.namespace ?? cluster.namespace, name: release.name}, signal)));
	return listed.ok
		? ok(listed.value.objects.filter(object => object.driver === release.driver && belongsToRelease(object, release.name)).map(object => ({
			name: object.name,
			uid: object.uid,
			resourceVersion: object.resourceVersion,
			revision: parseStoredRevisionNumber(object),
			status: object.labels['status'] ?? null,
		})))
		: listed;
};

export const failStalePlan = (changes: readonly string[]): {readonly ok: false; readonly problem: {readonly code: 'moved'; readonly message: string; readonly hint: string}} => ({
	ok: false,
	problem: {
		code: 'moved',
		message: `The plan is out of date: ${changes.join(' ')}`,
		hint: 'Nothing was run. Plan the action again and review the new plan.',
	},
});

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
