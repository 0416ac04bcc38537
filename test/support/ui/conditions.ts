/** States that a journey can wait for with `see` and `gone`, whatever text the screen uses for them. */
import {getTopModal, getTopScreen, type RootState} from '../../../source/tui/root/state.ts';
import {getPlanSummary, getReleaseOutcome, type FlowState} from '../../../source/tui/screens/plan/state.ts';
import {isWatchingLock} from '../../../source/tui/screens/release/state.ts';
import type {Finding, OptionId, Triage} from '../../../source/triage/types.ts';

export type Condition = {readonly name: string; readonly isMet: (state: RootState) => boolean};

const onPlan = (name: string, isMet: (flow: FlowState) => boolean): Condition => ({
	name,
	isMet(root) {
		const {state} = getTopScreen(root);
		return (state.kind === 'plan' || state.kind === 'group') && isMet(state);
	},
});

const onTriage = (name: string, isMet: (triage: Triage) => boolean): Condition => ({
	name,
	isMet(root) {
		const {state} = getTopScreen(root);
		const triage = state.kind === 'release' && state.tab === 'decision' ? state.opened.value?.triage : undefined;
		return triage !== undefined && isMet(triage);
	},
});

export const releaseList: Condition = {
	name: 'the loaded release list',
	isMet(root) {
		const {state} = getTopScreen(root);
		return state.kind === 'releases' && state.releases.value !== null;
	},
};

export const question: Condition = {name: 'a question', isMet: root => getTopModal(root)?.kind === 'ask'};

export const lockWatch: Condition = {
	name: 'the watch of a lock',
	isMet(root) {
		const {state} = getTopScreen(root);
		return state.kind === 'release' && isWatchingLock(state);
	},
};

export const workingRelease = onTriage(
	'a working release without findings',
	({observed, findings}) => observed.status === 'working' && findings.length === 0,
);

export const heldLock = onTriage('a held lock', ({verdict}) => verdict === 'held');

export const finding = (rule: Finding['row']): Condition =>
	onTriage(`finding ${rule}`, ({findings}) => findings.some(({row}) => row === rule));

export const option = (id: OptionId, revision?: number): Condition =>
	onTriage(`option ${id}`, ({findings}) =>
		findings
			.flatMap(({options}) => options)
			.some(offered => offered.id === id && (revision === undefined || offered.revision === revision)),
	);

/** A plan that has not run yet. `blockers` includes the acknowledged ones. */
export const planVerdict = (verdict: 'go' | 'stop', blockers?: number): Condition =>
	onPlan(`a plan with the verdict ${verdict}`, flow => {
		const summary = flow.plan.busy || flow.startedAt !== null ? null : getPlanSummary(flow);
		return summary?.verdict === verdict && (blockers === undefined || summary.blockers.length === blockers);
	});

export const runningHelm = onPlan('Helm running', flow => flow.run.busy && getReleaseOutcome(flow)?.phase === 'run');

export const finishedRun = onPlan('a finished run', ({endedAt, run}) => endedAt !== null && run.problem === null);

export const failedRun = onPlan(
	'a run that started and failed',
	flow => flow.run.problem !== null && (getReleaseOutcome(flow)?.phase ?? 'backup') !== 'backup',
);

export const recovery = onPlan(
	'a recovered release',
	flow => flow.endedAt !== null && getReleaseOutcome(flow)?.recheck?.verdict === 'recovered',
);
