/** What both front ends need to know to confirm a plan, whether it is for one release or for a group. */
import {capitalize} from '../../shared/format.ts';
import {getRemainingMembers} from '../group/plan.ts';
import type {GroupPlan} from '../group/types.ts';
import {getContextToConfirm, listOwnersToConfirm} from '../plan/build.ts';
import type {Plan, PlanBlocker, PlannedField} from '../plan/types.ts';
import {getAction, getGroupSupport} from '../registry.ts';

/** `release` is set in a group. */
export type ListedBlocker = PlanBlocker & {readonly release: string | null};

export type PlanSummary = Pick<
	GroupPlan,
	'where' | 'digest' | 'verdict' | 'unavailable' | 'confirm' | 'context' | 'owners'
> & {
	readonly isGroup: boolean;
	/** Every release of a resumed group is already done. */
	readonly isEmpty: boolean;
	/** The releases that are still to be changed. */
	readonly releaseCount: number;
	readonly title: string;
	/** Completes the prompt "type … to". */
	readonly purpose: string;
	readonly blockers: readonly ListedBlocker[];
	readonly plans: readonly Plan[];
};

export const isGroupPlan = (plan: Plan | GroupPlan): plan is GroupPlan => 'members' in plan;

const rankBlocker = ({code, acknowledge, acknowledged}: PlanBlocker): number =>
	[code === 'refused' && !acknowledged, acknowledge === null, !acknowledged, true].indexOf(true);

/** A rejected write, such as to an immutable field, comes first, and what the user can override comes last. */
export const sortBlockers = (blockers: readonly PlanBlocker[]): readonly PlanBlocker[] =>
	blockers.toSorted((a, b) => rankBlocker(a) - rankBlocker(b));

export function summarizePlan(plan: Plan | GroupPlan, action: string): PlanSummary {
	if (isGroupPlan(plan)) {
		const members = getRemainingMembers(plan);
		const {verb} = getGroupSupport(action);
		return {
			...plan,
			isGroup: true,
			isEmpty: members.length === 0,
			releaseCount: members.length,
			title: `${capitalize(verb.base)} ${plan.confirm}`,
			purpose: verb.withPronoun,
			blockers: members.flatMap(({release, reasons}) => reasons.map(reason => ({...reason, release}))),
			plans: members.flatMap(member => member.plan ?? []),
		};
	}

	const {title, confirm: purpose} = getAction(action).describePlan(plan);
	return {
		...plan,
		isGroup: false,
		isEmpty: false,
		releaseCount: 1,
		title,
		purpose,
		confirm: plan.release.name,
		context: getContextToConfirm(plan),
		owners: listOwnersToConfirm(plan),
		blockers: sortBlockers(plan.reasons).map(reason => ({...reason, release: null})),
		plans: [plan],
	};
}

/** The value of `--acknowledge` that overrides a blocker. */
export const formatAcknowledgement = ({release, code}: ListedBlocker): string =>
	release === null ? code : `${release}:${code}`;

export const canAcknowledge = ({acknowledge, acknowledged}: PlanBlocker): boolean =>
	acknowledge !== null && !acknowledged;

/** Lists the fields that `--force-conflicts` takes from other field managers. */
export const listForcedFields = ({objects}: Plan): readonly PlannedField[] =>
	objects.flatMap(({fields}) => fields.filter(({taken}) => taken));
