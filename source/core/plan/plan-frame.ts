import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {History, ReleaseReference} from '../ledger/types.ts';
import {planDigest} from './digest.ts';
import {isProtectedPlace, type Protection} from './protected.ts';
import {verdictOf} from './reasons.ts';
import type {PinnedRecord, Plan, PlanAction, PlannedObject, PlanStep, StopReason} from './types.ts';

/** The cluster, release history and session mode that a plan is built for. */
export type PlanSetting = {
	readonly history: History;
	readonly cluster: ClusterIdentity;
	readonly protection: Protection;
	readonly world: 'cluster' | 'folder' | 'demo';
	readonly readOnly: boolean;
};

type Deeds = {readonly reasons: readonly StopReason[]; readonly steps: readonly PlanStep[]; readonly objects: readonly PlannedObject[]};

/** The fields common to the plans of all actions. */
type Frame = Pick<Plan, 'release' | 'cluster' | 'digest' | 'verdict' | 'reasons' | 'steps' | 'objects' | 'protectedContext' | 'where' | 'records' | 'unavailable'>;

/** Returns `CONTEXT › NAMESPACE › RELEASE` for the plan heading and confirmation prompt. */
const whereOf = ({context, server, namespace}: ClusterIdentity, release: string): string => [context ?? server ?? 'no context', namespace, release].join(' › ');

/** Captures each release record's UID and resourceVersion so that execution can detect a stale plan. */
export const pinRecords = (history: History): readonly PinnedRecord[] => history.revisions.map(({record: {object}, revision}) => ({
	name: object.name,
	uid: object.uid,
	resourceVersion: object.resourceVersion,
	revision,
}));

/** Returns why this session cannot execute any plan, or null if it can. */
const unavailableIn = ({readOnly, world}: PlanSetting): StopReason | null => {
	const reason = {object: null, acknowledge: null, acknowledged: false};
	if (world === 'folder') {
		return {...reason, code: 'folder', message: 'This release was loaded from files, so the plan can only be previewed.'};
	}

	return readOnly ? {...reason, code: 'read-only', message: 'This session is read-only, so the plan can only be previewed.'} : null;
};

/**
 * Builds the safety fields that every action needs: digest, pinned records, verdict and required confirmations.
 * The verdict is `stop` while any blocker is unacknowledged. Session limits (read-only, offline) go in `unavailable`,
 * because they do not depend on the action.
 */
export const planFrame = <A extends PlanAction>(action: A, release: ReleaseReference, setting: PlanSetting, {reasons, steps, objects}: Deeds): Frame & {readonly action: A} => {
	const {history, cluster, protection} = setting;
	const records = pinRecords(history);
	return {
		action,
		release,
		cluster,
		digest: planDigest({
			action,
			cluster,
			records,
			steps,
			objects,
		}),
		verdict: verdictOf(reasons),
		reasons,
		steps,
		objects,
		protectedContext: isProtectedPlace(protection, cluster),
		where: whereOf(cluster, release.name),
		records,
		unavailable: unavailableIn(setting),
	};
};
