import {getGroupSupport} from '../../../../actions/registry.ts';
import {memberWords} from '../../../../core/group/ending.ts';
import {leftIn} from '../../../../core/group/group-plan.ts';
import {groupBefore} from '../../../../core/group/outcome.ts';
import {placeWords} from '../../../../core/group/place.ts';
import type {GroupOutcome, MemberOutcome, MemberState} from '../../../../core/group/types.ts';
import {capitalised} from '../../../../core/plan/capitalised.ts';
import {duration} from '../../../../core/text/times.ts';
import type {Glyph, Tone} from '../../../state/model.ts';
import type {Surroundings} from '../../../state/surroundings.ts';
import {glyphOf, type RunModel} from '../../plan/run/select.ts';
import type {GroupState} from '../state.ts';

const marks: Readonly<Record<MemberState, {readonly glyph: Glyph | null; readonly tone: Tone}>> = {
	waiting: {glyph: null, tone: 'quiet'},
	running: {glyph: 'progress', tone: 'progress'},
	done: {glyph: 'fine', tone: 'fine'},
	skipped: {glyph: 'fine', tone: 'quiet'},
	failed: {glyph: 'broken', tone: 'bad'},
	moved: {glyph: 'broken', tone: 'bad'},
	blocked: {glyph: 'attention', tone: 'attention'},
	'not-run': {glyph: 'attention', tone: 'attention'},
};

const phaseWords = ({outcome}: MemberOutcome): string => {
	const {watch, phase} = outcome ?? {watch: null, phase: null};
	if (phase === 'watch' && watch !== null) {
		return `, watching its records (${watch.total - watch.passed} s left)`;
	}

	return phase === 'check' ? ', verifying' : '';
};

const titleOf = ({plan, members}: GroupOutcome, {ended, failed}: {readonly ended: boolean; readonly failed: boolean}): string => {
	const place = placeWords(leftIn(plan).map(({release}) => release));
	const {verb} = getGroupSupport(plan.action);
	if (!ended) {
		return `${capitalised(verb.progressive)} ${place}`;
	}

	const done = members.filter(({state}) => state === 'done').length;
	return failed ? `${capitalised(verb.past)} ${done} of ${place}` : `${capitalised(verb.past)} ${place}`;
};

const footOf = (stopping: boolean, ended: boolean): string | null => {
	if (ended) {
		return null;
	}

	return stopping ? 'Stopping after the current release finishes.' : 'Press ctrl-c to stop after the current release finishes.';
};

export const selectGroupRun = (state: GroupState, {now, height}: Surroundings): RunModel => {
	const {run, plan} = state;
	const outcome = run.value ?? groupBefore(plan.value!);
	const ended = !run.busy && (run.at !== null || run.problem !== null);
	const failed = run.problem !== null;
	const last = outcome.members.find(({state: of}) => of === 'running') ?? outcome.members.findLast(({outcome: own}) => own !== null);
	const neverRan = failed && run.value === null;
	return {
		kind: 'run',
		...glyphOf({ended, failed}),
		ended,
		phases: [],
		factsTitle: '',
		facts: [],
		histories: [],
		title: neverRan ? run.problem.message : titleOf(outcome, {ended, failed}),
		took: duration(((run.at ?? now) - (state.startedAt ?? now)) / 1000),
		members: outcome.members.map(member => ({...marks[member.state], release: member.release, text: `${memberWords(member, outcome.plan.action)}${member.state === 'running' ? phaseWords(member) : ''}`})),
		output: last?.outcome?.output.lines.slice(-height) ?? [],
		outputTitle: last === undefined ? 'Helm output' : `Helm output for ${last.release}`,
		hint: ended ? run.problem?.hint ?? null : null,
		foot: footOf(state.stopping, ended),
	};
};
