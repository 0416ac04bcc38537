import {bind, navigationBindings, type Binding} from '../../keys/binding.ts';
import {hasStarted, getToggleBindings} from '../plan/flow.ts';
import {getGroupBlockers, getSelectedGroupLine, findGroupBlockerToAcknowledge, getGroupBusyReason, getGroupRunDisabledReason, type GroupState} from './state.ts';

const getGroupRunBindings = (state: GroupState): readonly Binding[] => {
	const {busy, problem} = state.run;
	const busyReason = getGroupBusyReason(state);
	return [
		...busy ? [bind('stop', {hint: state.stopping ? false : 'stop', label: 'stop before the next release'})] : [],
		bind('reload', {hint: busy ? false : (problem === null ? 'replan' : 'resume'), label: 'replan the remaining releases', unavailable: busyReason}),
		bind('back', {hint: !busy, unavailable: busyReason}),
	];
};

export const getGroupBindings = (state: GroupState): readonly Binding[] => {
	if (hasStarted(state)) {
		return getGroupRunBindings(state);
	}

	const disabledReason = getGroupRunDisabledReason(state);
	const blocker = findGroupBlockerToAcknowledge(state);
	const line = getSelectedGroupLine(state);
	const busy = state.plan.busy ? 'planning is in progress' : null;
	return [
		...navigationBindings,
		bind('run', {hint: disabledReason === null, label: 'run the plan (asks for the release count and location)', unavailable: disabledReason}),
		bind('open', {hint: 'open plan', label: 'open the plan for the selected release', unavailable: line === null || line.kind === 'note' || line.member.plan === null ? 'select a release that has a plan' : null}),
		bind('acknowledge', {hint: blocker !== null, unavailable: blocker === null ? 'select a blocker that can be acknowledged' : null}),
		...getToggleBindings(state, getGroupBlockers(state)),
		bind('dependents', {hint: state.withDependents ? 'without dependents' : true, label: state.withDependents ? 'exclude dependent releases' : undefined, unavailable: busy}),
		bind('reload', {hint: 'replan', label: 'refresh the plan'}),
		bind('back', {hint: true}),
	];
};
