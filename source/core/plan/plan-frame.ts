import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {History, ReleaseReference} from '../ledger/types.ts';
import {computePlanDigest} from './digest.ts';
import {isProtectedTarget, type ProtectionConfig} from './protected.ts';
import {getPlanVerdict} from './reasons.ts';
import type {PinnedRecord, Plan, PlanAction, PlannedObject, PlanStep, PlanBlocker} from './types.ts';

/** The cluster, release history and session mode that a plan is built for. */
export type PlanContext = {
	readonly history: History;
	readonly cluster: ClusterIdentity;
	readonly protection: ProtectionConfig;
	readonly backend: 'cluster' | 'folder' | 'demo';
	readonly readOnly: boolean;
};

type PlanContents = {readonly reasons: readonly PlanBlocker[]; readonly steps: readonly PlanStep[]; readonly objects: readonly PlannedObject[]};

/** The fields common to the plans of all actions. */
type BasePlan = Pick<Plan, 'release' | 'cluster' | 'digest' | 'verdict' | 'reasons' | 'steps' | 'objects' | 'protectedContext' | 'where' | 'records' | 'unavailable'>;

/** Returns `CONTEXT › NAMESPACE › RELEASE` for the plan heading and confirmation prompt. */
const formatPlanTarget = ({context, server, namespace}: ClusterIdentity, release: string): string => [context ?? server ?? 'no context', namespace, release].join(' › ');

/** Captures each release record's UID and resourceVersion so that execution can detect a stale plan. */
export const pinRecords = (history: History): readonly PinnedRecord[] => history.revisions.map(({record: {object}, revision}) => ({
	name: object.name,
	uid: object.uid,
	resourceVersion: object.resourceVersion,
	revision,
}));

/** Returns why this session cannot execute any plan, or null if it can. */
const findSessionRestriction = ({readOnly, backend}: PlanContext): PlanBlocker | null => {
	const reason = {object: null, acknowledge: null, acknowledged: false};
	if (backend === 'folder') {
		return {...reason, code: 'folder', message: 'This release was loaded from files, so the plan can only be previewed.'};
	}

	return readOnly ? {...reason, code: 'read-only', message: 'This session is read-only, so the plan can only be previewed.'} : null;
};

/**
 * Builds the safety fields that every action needs: digest, pinned records, verdict and required confirmations.
 * The verdict is `stop` while any blocker is unacknowledged. Session limits (read-only, offline) go in `unavailable`,
 * because they do not depend on the action.
 */
export const buildBasePlan = <A extends PlanAction>(action: A, release: ReleaseReference, planContext: PlanContext, {reasons, steps, objects}: PlanContents): BasePlan & {readonly action: A} => {
	const {history, cluster, protection} = planContext;
	const records = pinRecords(history);
	return {
		action,
		release,
		cluster,
		digest: computePlanDigest({
			action,
			cluster,
			records,
			steps,
			objects,
		}),
		verdict: getPlanVerdict(reasons),
		reasons,
		steps,
		objects,
		protectedContext: isProtectedTarget(protection, cluster),
		where: formatPlanTarget(cluster, release.name),
		records,
		unavailable: findSessionRestriction(planContext),
	};
};
