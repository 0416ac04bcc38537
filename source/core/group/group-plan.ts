import {createHash} from 'node:crypto';
import {contextToConfirm} from '../plan/context-to-confirm.ts';
import {ownersToName} from '../plan/owners-to-name.ts';
import {verdictOf} from '../plan/reasons.ts';
import {placeWords} from './place.ts';
import type {GroupMember, GroupPlan} from './types.ts';

export const leftIn = ({members}: Pick<GroupPlan, 'members'>): readonly GroupMember[] => members.filter(({skip}) => skip === null);

/**
 * Hashes the order, dependencies and plan digests of the members with SHA-256. The plans of skipped members are
 * excluded.
 */
const groupDigest = ({action, members}: Pick<GroupPlan, 'action' | 'members'>): string => createHash('sha256').update(JSON.stringify([
	action,
	members.map(({release, after, skip, plan}) => [release, after, skip === null, skip === null ? plan?.digest ?? null : null]),
])).digest('hex');

type GroupFacts = Pick<GroupPlan, 'action' | 'members' | 'notes' | 'resumes'> & {
	/** The kube context name, or the server address if there is no context. */
	readonly place: string;
};

/**
 * Combines the plans of several releases into one digest, verdict and confirmation. `members` must be in execution
 * order.
 */
export const groupPlanOf = ({action, members, notes, resumes, place}: GroupFacts): GroupPlan => {
	const left = leftIn({members});
	const plans = left.flatMap(({plan}) => plan ?? []);
	const guarded = plans.find(({protectedContext}) => protectedContext);
	const confirm = placeWords(left.map(({release}) => release));
	return {
		action,
		members,
		digest: groupDigest({action, members}),
		verdict: verdictOf(left.flatMap(({reasons}) => reasons)),
		where: `${place} › ${left.length === 0 ? 'nothing left to do' : confirm}`,
		confirm,
		context: guarded === undefined ? null : contextToConfirm(guarded),
		owners: [...new Set(plans.flatMap(plan => ownersToName(plan)))],
		notes,
		unavailable: plans.map(({unavailable}) => unavailable).find(reason => reason !== null) ?? null,
		resumes,
	};
};
