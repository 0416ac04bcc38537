import {createHash} from 'node:crypto';
import {getContextToConfirm} from '../plan/context-to-confirm.ts';
import {listOwnersToConfirm} from '../plan/owners-to-name.ts';
import {getPlanVerdict} from '../plan/reasons.ts';
import {formatGroupScope} from './place.ts';
import type {GroupMember, GroupPlan} from './types.ts';

export const getRemainingMembers = ({members}: Pick<GroupPlan, 'members'>): readonly GroupMember[] => members.filter(({skip}) => skip === null);

/**
 * Hashes the order, dependencies and plan digests of the members with SHA-256. The plans of skipped members are
 * excluded.
 */
const computeGroupDigest = ({action, members}: Pick<GroupPlan, 'action' | 'members'>): string => createHash('sha256').update(JSON.stringify([
	action,
	members.map(({release, after, skip, plan}) => [release, after, skip === null, skip === null ? plan?.digest ?? null : null]),
])).digest('hex');

type GroupPlanInput = Pick<GroupPlan, 'action' | 'members' | 'notes' | 'resumes'> & {
	/** The kube context name, or the server address if there is no context. */
	readonly location: string;
};

/**
 * Combines the plans of several releases into one digest, verdict and confirmation. `members` must be in execution
 * order.
 */
export const buildGroupPlan = ({action, members, notes, resumes, location}: GroupPlanInput): GroupPlan => {
	const remaining = getRemainingMembers({members});
	const plans = remaining.flatMap(({plan}) => plan ?? []);
	const protectedPlan = plans.find(({protectedContext}) => protectedContext);
	const confirm = formatGroupScope(remaining.map(({release}) => release));
	return {
		action,
		members,
		digest: computeGroupDigest({action, members}),
		verdict: getPlanVerdict(remaining.flatMap(({reasons}) => reasons)),
		where: `${location} › ${remaining.length === 0 ? 'nothing left to do' : confirm}`,
		confirm,
		context: protectedPlan === undefined ? null : getContextToConfirm(protectedPlan),
		owners: [...new Set(plans.flatMap(plan => listOwnersToConfirm(plan)))],
		notes,
		unavailable: plans.map(({unavailable}) => unavailable).find(reason => reason !== null) ?? null,
		resumes,
	};
};
