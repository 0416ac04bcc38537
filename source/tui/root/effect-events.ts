/** Routes the progress and results of effects to their screens, and repeats reads that failed. */
import {exitCodesByError, getErrorExitCode} from '../../shared/result.ts';
import {getScreen, type ScreenState} from '../screens/registry.ts';
import type {EffectEvent} from '../state/effect.ts';
import {chainUpdates, toUpdate, type RootUpdate} from './chain.ts';
import {sendToScreen} from './navigation.ts';
import {addListedNamespaces} from './pickers.ts';
import {getTopScreen, isOffline, listLayers, type RootState} from './state.ts';

function trackRunningEffects(state: RootState, owner: string, {use, report}: EffectEvent): RootState {
	if (report.kind === 'step' || report.kind === 'refused') {
		return state;
	}

	const others = state.running.filter(running => running.owner !== owner || running.use !== use);
	return report.kind === 'started'
		? {...state, running: [...others, {owner, use}]}
		: {...state, running: others, settledAt: owner === getTopScreen(state).id ? state.now : state.settledAt};
}

const storeHelmLookup = (state: RootState, {report}: Extract<EffectEvent, {use: 'find-helm'}>): RootState => {
	if (report.kind !== 'ended') {
		return state;
	}

	const {result} = report;
	return {...state, helm: result.ok ? {found: result.value, problem: null} : {found: null, problem: result.problem}};
};

const reloadScreen = (state: RootState, {id, state: screen}: RootState['screens'][number]): RootUpdate => {
	const release = getScreen(screen.kind).watches?.(screen);
	return release === undefined ? toUpdate(state) : sendToScreen(state, id, {kind: 'changed', release});
};

const failedReadRetryMs = 5000;
const incompleteReadRetryMs = 30_000;

/** A watch reports only changes, so nothing else would repeat a read that was throttled or denied. */
export const retryFailedReads = (state: RootState): RootUpdate => {
	const top = getTopScreen(state);
	const {header, needsRefresh} = getScreen(top.state.kind);
	const {busy = false, problem = null} = header(top.state, state.environment).loading ?? {};
	const waitedMs = state.now - state.settledAt;
	const isDue =
		problem !== null && getErrorExitCode(problem) === exitCodesByError.unreachable
			? waitedMs >= failedReadRetryMs
			: waitedMs >= incompleteReadRetryMs &&
				(problem?.code === 'forbidden' || needsRefresh?.(top.state) === true);
	return isDue && !busy && state.environment.backend === 'cluster' ? reloadScreen(state, top) : toUpdate(state);
};

export const handleEffectEvent = (
	previousState: RootState,
	now: number,
	owner: string,
	event: EffectEvent,
): RootUpdate => {
	const state = trackRunningEffects({...previousState, now}, owner, event);
	if (event.use === 'find-helm') {
		return toUpdate(storeHelmLookup(state, event));
	}

	if (event.use === 'list-namespaces') {
		return toUpdate({...state, modals: state.modals.map(modal => addListedNamespaces(modal, event.report))});
	}

	// The list shows the diagnosis of an open release too.
	const receivers = event.use === 'triage-release' ? [state.screens[0].id, owner] : [owner];
	const updated = chainUpdates(toUpdate(state), receivers, (current, id) =>
		sendToScreen(current, id, {kind: 'effect', event}),
	);
	if (isOffline(previousState) && !isOffline(updated.state)) {
		return chainUpdates(updated, updated.state.screens, reloadScreen);
	}

	const findOwnerState = (root: RootState): ScreenState | undefined =>
		listLayers(root).find(({id}) => id === owner)?.state;
	// Skip the re-render if a progress event changed nothing.
	const isUnchanged =
		event.report.kind === 'step' &&
		updated.commands.length === 0 &&
		findOwnerState(updated.state) === findOwnerState(previousState);
	return isUnchanged ? toUpdate(previousState) : updated;
};
