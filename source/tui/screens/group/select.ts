import {getGroupSupport} from '../../../actions/registry.ts';
import {describeMemberPlan} from '../../../core/group/ending.ts';
import {leftIn} from '../../../core/group/group-plan.ts';
import type {GroupMember, GroupPlan} from '../../../core/group/types.ts';
import {joinAnd} from '../../../core/ledger/words.ts';
import {standingReasons} from '../../../core/plan/reasons.ts';
import {tellPlanned} from '../../../core/plan/tell-objects.ts';
import {counted} from '../../../core/text/plural.ts';
import type {Tone} from '../../state/model.ts';
import {goVerdict, rehearsedModel, saidOfRehearsal, stopWords, type Verdict} from '../../state/rehearsed.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {hasStarted} from '../plan/flow.ts';
import type {PlanLineModel, PlanModel, PlannedModel} from '../plan/select.ts';
import {selectGroupRun} from './run/select.ts';
import {groupLines, type GroupLine, type GroupState} from './state.ts';

export type GroupModel = Pick<PlanModel, 'body'> & {readonly kind: 'group'};

const verdictOf = ({skip, reasons}: GroupMember): {readonly verdict: string; readonly tone: Tone} => {
	if (skip !== null) {
		return {verdict: 'skipped', tone: 'quiet'};
	}

	return standingReasons({reasons}).length > 0 ? {verdict: 'blocked', tone: 'bad'} : {verdict: 'go', tone: 'fine'};
};

const lineModel = (line: GroupLine, plan: GroupPlan, current: boolean): PlanLineModel => {
	switch (line.kind) {
		case 'member': {
			const {member, number} = line;
			const {verdict, tone} = verdictOf(member);
			return {
				kind: 'member', number: String(number), release: member.release, deed: describeMemberPlan(member, plan), verdict, tone, after: member.after.length === 0 ? '' : `after ${joinAnd(member.after)}`, current,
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

const detailOf = (line: GroupLine | undefined): readonly string[] => {
	switch (line?.kind) {
		case 'member': {
			const {release, skip, plan, named} = line.member;
			const taken = named ? [] : ['Included because it depends on a marked release.'];
			return skip === null
				? [...taken, ...plan === null ? [] : [`${release}: ${tellPlanned(plan.objects)}. Press Enter to open its plan.`]]
				: [...taken, `${release} is skipped: ${skip}.`];
		}

		case 'reason': {
			return [stopWords(line.reason)];
		}

		case 'note':
		case undefined: {
			return [];
		}
	}
};

const headOf = (plan: GroupPlan): Verdict => {
	const left = leftIn(plan);
	if (left.length === 0) {
		return {glyph: 'fine', tone: 'fine', text: 'nothing left to do'};
	}

	if (plan.verdict === 'stop') {
		const stopped = left.filter(({reasons}) => standingReasons({reasons}).length > 0).length;
		return {glyph: 'broken', tone: 'bad', text: `STOP, ${stopped} of ${counted(left.length, 'release')} blocked`};
	}

	return goVerdict(left.flatMap(({reasons}) => reasons).length, plan.unavailable);
};

const selectPlanned = (state: GroupState, plan: GroupPlan, {now}: Surroundings): PlannedModel => {
	const lines = groupLines(plan);
	const cursor = Math.min(state.cursor, Math.max(lines.length - 1, 0));
	return {
		...rehearsedModel(state.plan, plan.digest, headOf(plan), now),
		where: `${plan.where}: ${getGroupSupport(plan.action).verb.base}`,
		counts: null,
		lines: lines.map((line, index) => lineModel(line, plan, index === cursor)),
		detail: [...plan.unavailable === null ? [] : [plan.unavailable.message], ...detailOf(lines[cursor])],
	};
};

const bodyOf = (state: GroupState, surroundings: Surroundings): GroupModel['body'] => {
	const {plan} = state;
	if (hasStarted(state)) {
		return selectGroupRun(state, surroundings);
	}

	return plan.problem !== null || plan.value === null ? saidOfRehearsal(plan) : selectPlanned(state, plan.value, surroundings);
};

export const selectGroup = (state: GroupState, surroundings: Surroundings): GroupModel => ({kind: 'group', body: bodyOf(state, surroundings)});
