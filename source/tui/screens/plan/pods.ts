/** Follows the pods of the release that an action is changing. */
import {findRunningMember, isGroupOutcome} from '../../../actions/view/progress.ts';
import type {ResourceNode} from '../../../drift/resource-tree.ts';
import {chainComparisons} from '../../../shared/format.ts';
import type {EffectEvent, ReleaseName} from '../../state/effect.ts';
import {applyEffectReport, notLoaded} from '../../state/loading.ts';
import {nextState, type ScreenUpdate} from '../../state/screen.ts';
import {listPods} from '../release/live/state.ts';
import {initialPodsState, type FlowState, type PodsState} from './state.ts';

/** Helm reports progress every second, and each read lists the whole release. */
const minReadIntervalMs = 3000;

/** The server's clock has a resolution of one second, and its response takes time to arrive. */
const clockToleranceMs = 2000;

/** A group follows the release that is running, and afterward the last one that ran. */
export function getRunningRelease(state: FlowState): ReleaseName | null {
	if (state.kind === 'plan') {
		return state.release;
	}

	const {value} = state.run;
	const member = value !== null && isGroupOutcome(value) ? findRunningMember(value) : undefined;
	const release = member?.outcome?.plan.release;
	return release === undefined ? state.pods.release : {namespace: release.namespace, name: release.name};
}

/** Pods that were failing before the action started say nothing about its result. */
function isNewFailure(pod: ResourceNode, {pods: {tree}, startedAt}: FlowState): boolean {
	const {now = null, revision = null} = tree.value ?? {};
	return (
		pod.status === 'failed' &&
		(pod.revision ?? revision) === revision &&
		now !== null &&
		(pod.created ?? 0) >= now - ((tree.at ?? 0) - (startedAt ?? 0)) - clockToleranceMs
	);
}

/** Lists new failing pods first, then the newest. */
export const listRunPods = (state: FlowState): readonly ResourceNode[] =>
	listPods(state.pods).toSorted((a, b) =>
		chainComparisons(
			Number(isNewFailure(b, state)) - Number(isNewFailure(a, state)),
			(b.created ?? 0) - (a.created ?? 0),
		),
	);

export const findFailingPod = (state: FlowState): ResourceNode | undefined =>
	listRunPods(state).find(pod => isNewFailure(pod, state));

export function getSelectedPod(state: FlowState): ResourceNode | undefined {
	const pods = listRunPods(state);
	return pods.find(({id}) => id === state.pods.selected) ?? pods[0];
}

const withPods = (state: FlowState, changes: Partial<PodsState>): FlowState => ({
	...state,
	pods: {...state.pods, ...changes},
});

/** `isUrgent` is for a change that was seen, which must not be lost if it is the last one. */
export function refreshPods(state: FlowState, now: number, isUrgent: boolean): ScreenUpdate<FlowState> {
	const release = getRunningRelease(state);
	const isSame = release?.name === state.pods.release?.name && release?.namespace === state.pods.release?.namespace;
	const pods = isSame ? state.pods : initialPodsState;
	// The first reads of a run verify its plan, and must not be slowed down.
	if (
		release === null ||
		state.run.value === null ||
		pods.tree.busy ||
		(!isUrgent && now - pods.requestedAt < minReadIntervalMs)
	) {
		return nextState(isUrgent ? withPods(state, {isOutdated: true}) : state);
	}

	return nextState({...state, pods: {...pods, release, requestedAt: now, isOutdated: false}}, [
		{use: 'read-resources', input: release},
	]);
}

/** Selects a pod, or with null the first one, and reads its log. */
export function selectPod(state: FlowState, selected: string | null): ScreenUpdate<FlowState> {
	const source = getSelectedPod(withPods(state, {selected}))?.log ?? null;
	const log = source?.pod === state.pods.logOf ? state.pods.log : notLoaded;
	return nextState(
		withPods(state, {selected, log, logOf: source?.pod ?? null}),
		source === null ? [] : [{use: 'read-log', input: {source, follow: false, lines: 100}}],
	);
}

export function applyPodEffect(state: FlowState, event: EffectEvent, now: number): ScreenUpdate<FlowState> | undefined {
	if (event.report.kind === 'step' || state.startedAt === null) {
		return undefined;
	}

	if (event.use === 'read-log') {
		return nextState(withPods(state, {log: applyEffectReport(state.pods.log, event.report, now)}));
	}

	if (event.use !== 'read-resources') {
		return undefined;
	}

	const loaded = withPods(state, {tree: applyEffectReport(state.pods.tree, event.report, now)});
	if (event.report.kind !== 'ended') {
		return nextState(loaded);
	}

	const selected = selectPod(loaded, loaded.pods.selected);
	const refreshed = loaded.pods.isOutdated ? refreshPods(selected.state, now, true) : nextState(selected.state);
	return nextState(refreshed.state, [...selected.effects, ...refreshed.effects]);
}
