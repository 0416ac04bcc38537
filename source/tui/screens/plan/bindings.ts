import {bind, moving, type Binding} from '../../keys/binding.ts';
import {hasStarted, toggleBindings} from './flow.ts';
import {blockersOf, isDeed, lineAtCursor, reasonInHand, runsHelm, undoOf, whyNotLeave, whyNotRun, type PlanState} from './state.ts';

const hasCommand = ({plan}: PlanState): boolean => plan.value?.steps.some(({command}) => command !== null) === true;

const runKeys = (state: PlanState): readonly Binding[] => {
	const {busy, value} = state.run;
	const watching = busy && value?.phase === 'watch';
	const isHelm = runsHelm(state.plan.value);
	const waiting = whyNotLeave(state);
	const undo = undoOf(state);
	return [
		bind('skip-watch', {hint: watching, unavailable: watching ? null : 'no watch is in progress'}),
		...busy ? [bind('stop', {hint: watching ? false : 'interrupt', label: watching ? 'stop watching the release records' : (isHelm ? 'interrupt Helm' : 'cancel before the first write')})] : [],
		bind('reload', {hint: busy ? false : 'replan', label: 'refresh the plan', unavailable: waiting}),
		bind('undo', {hint: undo !== null, label: 'plan an undo of this action', unavailable: undo === null ? (isHelm ? 'Helm applied this change; use an upgrade or rollback instead' : 'there are no changes to undo') : null}),
		bind('back', {hint: !busy, unavailable: waiting}),
	];
};

export const planBindings = (state: PlanState): readonly Binding[] => {
	if (hasStarted(state)) {
		return [...moving, ...runKeys(state)];
	}

	const why = whyNotRun(state);
	const reason = reasonInHand(state);
	const locked = state.plan.value?.reasons.some(({code, acknowledged}) => code === 'lock-not-stale' && !acknowledged) === true;
	const line = lineAtCursor(state);
	return [
		...moving,
		bind('run', {hint: why === null, unavailable: why}),
		bind('open', {label: 'run the plan from its main step', unavailable: line?.kind === 'step' && isDeed(line.step) ? why : 'select the step that applies the change'}),
		bind('acknowledge', {hint: reason !== null, unavailable: reason === null ? 'select a blocker that can be acknowledged' : null}),
		...toggleBindings(state, blockersOf(state)),
		bind('client-dead', {hint: locked, unavailable: locked ? null : 'the plan is not blocked by a pending operation'}),
		bind('copy', {hint: hasCommand(state), unavailable: hasCommand(state) ? null : 'there is no command to copy'}),
		bind('reload', {hint: 'replan', label: 'refresh the plan'}),
		bind('back', {hint: true}),
	];
};
