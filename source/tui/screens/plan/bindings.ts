import {bind, navigationBindings, type Binding} from '../../keys/binding.ts';
import {hasStarted, getToggleBindings} from './flow.ts';
import {getPlanBlockers, isApplyStep, getSelectedPlanLine, findBlockerToAcknowledge, runsHelm, getUndoBackupId, getPlanBusyReason, getRunDisabledReason, type PlanState} from './state.ts';

const hasCopyableCommand = ({plan}: PlanState): boolean => plan.value?.steps.some(({command}) => command !== null) === true;

const getRunBindings = (state: PlanState): readonly Binding[] => {
	const {busy, value} = state.run;
	const isWatching = busy && value?.phase === 'watch';
	const usesHelm = runsHelm(state.plan.value);
	const busyReason = getPlanBusyReason(state);
	const backupId = getUndoBackupId(state);
	return [
		bind('skip-watch', {hint: isWatching, unavailable: isWatching ? null : 'no watch is in progress'}),
		...busy ? [bind('stop', {hint: isWatching ? false : 'interrupt', label: isWatching ? 'stop watching the release records' : (usesHelm ? 'interrupt Helm' : 'cancel before the first write')})] : [],
		bind('reload', {hint: busy ? false : 'replan', label: 'refresh the plan', unavailable: busyReason}),
		bind('undo', {hint: backupId !== null, label: 'plan an undo of this action', unavailable: backupId === null ? (usesHelm ? 'Helm applied this change; use an upgrade or rollback instead' : 'there are no changes to undo') : null}),
		bind('back', {hint: !busy, unavailable: busyReason}),
	];
};

export const getPlanBindings = (state: PlanState): readonly Binding[] => {
	if (hasStarted(state)) {
		return [...navigationBindings, ...getRunBindings(state)];
	}

	const disabledReason = getRunDisabledReason(state);
	const blocker = findBlockerToAcknowledge(state);
	const isLocked = state.plan.value?.reasons.some(({code, acknowledged}) => code === 'lock-not-stale' && !acknowledged) === true;
	const line = getSelectedPlanLine(state);
	return [
		...navigationBindings,
		bind('run', {hint: disabledReason === null, unavailable: disabledReason}),
		bind('open', {label: 'run the plan from its main step', unavailable: line?.kind === 'step' && isApplyStep(line.step) ? disabledReason : 'select the step that applies the change'}),
		bind('acknowledge', {hint: blocker !== null, unavailable: blocker === null ? 'select a blocker that can be acknowledged' : null}),
		...getToggleBindings(state, getPlanBlockers(state)),
		bind('client-dead', {hint: isLocked, unavailable: isLocked ? null : 'the plan is not blocked by a pending operation'}),
		bind('copy', {hint: hasCopyableCommand(state), unavailable: hasCopyableCommand(state) ? null : 'there is no command to copy'}),
		bind('reload', {hint: 'replan', label: 'refresh the plan'}),
		bind('back', {hint: true}),
	];
};
