import {getGroupSupport} from '../../../actions/registry.ts';
import {describeMemberPlan} from '../../../core/group/ending.ts';
import {getRemainingMembers} from '../../../core/group/group-plan.ts';
import type {GroupMember, GroupPlan} from '../../../core/group/types.ts';
import {joinWithAnd} from '../../../core/ledger/words.ts';
import {getUnacknowledgedBlockers} from '../../../core/plan/reasons.ts';
import {summarizePlannedResources} from '../../../core/plan/tell-objects.ts';
import {formatCount} from '../../../core/text/plural.ts';
import type {Tone} from '../../state/model.ts';
import {buildGoVerdict, selectPlanSummary, selectPlanningNotice, getBlockerHint, type PreflightVerdictModel} from '../../state/rehearsed.ts';
import type {ScreenContext} from '../../state/surroundings.ts';
import {hasStarted} from '../plan/flow.ts';
import type {PlanLineModel, PlanModel, PlanPreviewModel} from '../plan/select.ts';
import {selectGroupRun} from './run/select.ts';
import {listGroupLines, type GroupLine, type GroupState} from './state.ts';

export type GroupModel = Pick<PlanModel, 'body'> & {readonly kind: 'group'};

const getMemberVerdict = ({skip, reasons}: GroupMember): {readonly verdict: string; readonly tone: Tone} => {
	if (skip !== null) {
		return {verdict: 'skipped', tone: 'quiet'};
	}

	return getUnacknowledgedBlockers({reasons}).length > 0 ? {verdict: 'blocked', tone: 'bad'} : {verdict: 'go', tone: 'fine'};
};

const toGroupLineModel = (line: GroupLine, plan: GroupPlan, current: boolean): PlanLineModel => {
	switch (line.kind) {
		case 'member': {
			const {member, number} = line;
			const {verdict, tone} = getMemberVerdict(member);
			return {
				kind: 'member', number: String(number), release: member.release, activity: describeMemberPlan(member, plan), verdict, tone, after: member.after.length === 0 ? '' : `after ${joinWithAnd(member.after)}`, current,
			};
		}

		case 'reason': {
			const {code, object, message, acknowledged} = line.reason;
			return {
				kind: 'member-reason', tone: acknowledged ? 'quiet' : 'bad', glyph: acknowledged ? 'attention' : 'broken', text: `${code}: ${object === null ? '' : `${object}: `}${message}${acknowledged ? ' (acknowledged)' : ''}`, current,
			};
		}

		case 'note': {
			return {kind: 'note', text: line.note, current};
		}
	}
};

const formatGroupLineDetails = (line: GroupLine | undefined): readonly string[] => {
	switch (line?.kind) {
		case 'member': {
			const {release, skip, plan, named} = line.member;
			const dependencyNote = named ? [] : ['Included because it depends on a marked release.'];
			return skip === null
				? [...dependencyNote, ...plan === null ? [] : [`${release}: ${summarizePlannedResources(plan.objects)}. Press Enter to open its plan.`]]
				: [...dependencyNote, `${release} is skipped: ${skip}.`];
		}

		case 'reason': {
			return [getBlockerHint(line.reason)];
		}

		case 'note':
		case undefined: {
			return [];
		}
	}
};

const getGroupVerdict = (plan: GroupPlan): PreflightVerdictModel => {
	const remaining = getRemainingMembers(plan);
	if (remaining.length === 0) {
		return {glyph: 'fine', tone: 'fine', text: 'nothing left to do'};
	}

	if (plan.verdict === 'stop') {
		const blockedCount = remaining.filter(({reasons}) => getUnacknowledgedBlockers({reasons}).length > 0).length;
		return {glyph: 'broken', tone: 'bad', text: `STOP, ${blockedCount} of ${formatCount(remaining.length, 'release')} blocked`};
	}

	return buildGoVerdict(remaining.flatMap(({reasons}) => reasons).length, plan.unavailable);
};

const selectGroupPreview = (state: GroupState, plan: GroupPlan, {now}: ScreenContext): PlanPreviewModel => {
	const lines = listGroupLines(plan);
	const cursor = Math.min(state.cursor, Math.max(lines.length - 1, 0));
	return {
		...selectPlanSummary(state.plan, plan.digest, getGroupVerdict(plan), now),
		where: `${plan.where}: ${getGroupSupport(plan.action).verb.base}`,
		counts: null,
		lines: lines.map((line, index) => toGroupLineModel(line, plan, index === cursor)),
		detail: [...plan.unavailable === null ? [] : [plan.unavailable.message], ...formatGroupLineDetails(lines[cursor])],
	};
};

const selectGroupBody = (state: GroupState, context: ScreenContext): GroupModel['body'] => {
	const {plan} = state;
	if (hasStarted(state)) {
		return selectGroupRun(state, context);
	}

	return plan.problem !== null || plan.value === null ? selectPlanningNotice(plan) : selectGroupPreview(state, plan.value, context);
};

export const selectGroup = (state: GroupState, context: ScreenContext): GroupModel => ({kind: 'group', body: selectGroupBody(state, context)});
