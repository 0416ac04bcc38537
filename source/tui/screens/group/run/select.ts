import {getGroupSupport} from '../../../../actions/registry.ts';
import {describeMemberOutcome} from '../../../../core/group/ending.ts';
import {getRemainingMembers} from '../../../../core/group/group-plan.ts';
import {createInitialGroupOutcome} from '../../../../core/group/outcome.ts';
import {formatGroupScope} from '../../../../core/group/place.ts';
import type {GroupOutcome, MemberOutcome, MemberState} from '../../../../core/group/types.ts';
import {capitalizeSentence} from '../../../../core/plan/capitalised.ts';
import {formatDuration} from '../../../../core/text/times.ts';
import type {Glyph, Tone} from '../../../state/model.ts';
import type {ScreenContext} from '../../../state/surroundings.ts';
import {getRunStatusStyle, type RunModel} from '../../plan/run/select.ts';
import type {GroupState} from '../state.ts';

const memberStateStyles: Readonly<Record<MemberState, {readonly glyph: Glyph | null; readonly tone: Tone}>> = {
	waiting: {glyph: null, tone: 'quiet'},
	running: {glyph: 'progress', tone: 'progress'},
	done: {glyph: 'fine', tone: 'fine'},
	skipped: {glyph: 'fine', tone: 'quiet'},
	failed: {glyph: 'broken', tone: 'bad'},
	moved: {glyph: 'broken', tone: 'bad'},
	blocked: {glyph: 'attention', tone: 'attention'},
	'not-run': {glyph: 'attention', tone: 'attention'},
};

const formatMemberPhase = ({outcome}: MemberOutcome): string => {
	const {watch, phase} = outcome ?? {watch: null, phase: null};
	if (phase === 'watch' && watch !== null) {
		return `, watching its records (${watch.total - watch.passed} s left)`;
	}

	return phase === 'check' ? ', verifying' : '';
};

const formatGroupRunTitle = ({plan, members}: GroupOutcome, {ended, failed}: {readonly ended: boolean; readonly failed: boolean}): string => {
	const scopeLabel = formatGroupScope(getRemainingMembers(plan).map(({release}) => release));
	const {verb} = getGroupSupport(plan.action);
	if (!ended) {
		return `${capitalizeSentence(verb.progressive)} ${scopeLabel}`;
	}

	const doneCount = members.filter(({state}) => state === 'done').length;
	return failed ? `${capitalizeSentence(verb.past)} ${doneCount} of ${scopeLabel}` : `${capitalizeSentence(verb.past)} ${scopeLabel}`;
};

const formatGroupRunFooter = (stopping: boolean, ended: boolean): string | null => {
	if (ended) {
		return null;
	}

	return stopping ? 'Stopping after the current release finishes.' : 'Press ctrl-c to stop after the current release finishes.';
};

export const selectGroupRun = (state: GroupState, {now, height}: ScreenContext): RunModel => {
	const {run, plan} = state;
	const outcome = run.value ?? createInitialGroupOutcome(plan.value!);
	const ended = !run.busy && (run.at !== null || run.problem !== null);
	const failed = run.problem !== null;
	const latestMember = outcome.members.find(({state: memberState}) => memberState === 'running') ?? outcome.members.findLast(({outcome: memberOutcome}) => memberOutcome !== null);
	const neverRan = failed && run.value === null;
	return {
		kind: 'run',
		...getRunStatusStyle({ended, failed}),
		ended,
		phases: [],
		factsTitle: '',
		facts: [],
		histories: [],
		title: neverRan ? run.problem.message : formatGroupRunTitle(outcome, {ended, failed}),
		took: formatDuration(((run.at ?? now) - (state.startedAt ?? now)) / 1000),
		members: outcome.members.map(member => ({...memberStateStyles[member.state], release: member.release, text: `${describeMemberOutcome(member, outcome.plan.action)}${member.state === 'running' ? formatMemberPhase(member) : ''}`})),
		output: latestMember?.outcome?.output.lines.slice(-height) ?? [],
		outputTitle: latestMember === undefined ? 'Helm output' : `Helm output for ${latestMember.release}`,
		hint: ended ? run.problem?.hint ?? null : null,
		foot: formatGroupRunFooter(state.stopping, ended),
	};
};
