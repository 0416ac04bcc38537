import {bind, moving, type Binding} from '../../keys/binding.ts';
import {hasStarted, toggleBindings} from '../plan/flow.ts';
import {blockersOf, lineAtCursor, reasonInHand, whyNotLeave, whyNotRun, type GroupState} from './state.ts';

const runKeys = (state: GroupState): readonly Binding[] => {
	const {busy, problem} = state.run;
	const waiting = whyNotLeave(state);
	return [
		...busy ? [bind('stop', {hint: state.stopping ? false : 'stop', label: 'stop before the next release'})] : [],
		bind('reload', {hint: busy ? false : (problem === null ? 'replan' : 'resume'), label: 'replan the remaining releases', unavailable: waiting}),
		bind('back', {hint: !busy, unavailable: waiting}),
	];
};

export const groupBindings = (state: GroupState): readonly Binding[] => {
	if (hasStarted(state)) {
		return runKeys(state);
	}

	const why = whyNotRun(state);
	const reason = reasonInHand(state);
	const line = lineAtCursor(state);
	const busy = state.plan.busy ? 'planning is in progress' : null;
	return [
		...moving,
		bind('run', {hint: why === null, label: 'run the plan (asks for the release count and location)', unavailable: why}),
		bind('open', {hint: 'open plan', label: 'open the plan for the selected release', unavailable: line === null || line.kind === 'note' || line.member.plan === null ? 'select a release that has a plan' : null}),
		bind('acknowledge', {hint: reason !== null, unavailable: reason === null ? 'select a blocker that can be acknowledged' : null}),
		...toggleBindings(state, blockersOf(state)),
		bind('dependents', {hint: state.withDependents ? 'without dependents' : true, label: state.withDependents ? 'exclude dependent releases' : undefined, unavailable: busy}),
		bind('reload', {hint: 'replan', label: 'refresh the plan'}),
		bind('back', {hint: true}),
	];
};
