/** States that a journey can wait for with `see` and `gone`, whatever text the screen uses for them. */
import type {MemberState} from '../../../source/actions/group/types.ts';
import {isGroupOutcome, isWatching} from '../../../source/actions/view/progress.ts';
import type {StateName} from '../../../source/health/release-state.ts';
import {getErrorExitCode} from '../../../source/shared/result.ts';
import type {Evidence, Finding, OptionId, Triage} from '../../../source/triage/types.ts';
import type {ModalState} from '../../../source/tui/modals/registry.ts';
import {getTopModal, getTopScreen, isOffline, type RootState} from '../../../source/tui/root/state.ts';
import {getPlanSummary, getReleaseOutcome, type FlowState} from '../../../source/tui/screens/plan/state.ts';
import type {ScreenState} from '../../../source/tui/screens/registry.ts';
import type {RecordState} from '../../../source/tui/screens/release/record/state.ts';
import {getSelectedRevision, isWatchingLock, type ReleaseState} from '../../../source/tui/screens/release/state.ts';
import {getSelectedOption} from '../../../source/tui/screens/release/triage/lines.ts';
import {getEffectMode} from '../../../source/tui/state/effect.ts';
import type {ReleaseTab} from '../../../source/tui/state/intent.ts';

export type Condition = {
	readonly name: string;
	readonly isMet: (state: RootState, rows: readonly string[]) => boolean;
	/** Checks the screen once `see` has reached the state. */
	readonly onDrawn?: (state: RootState, rows: readonly string[]) => void;
};

const onPlan = (name: string, isMet: (flow: FlowState) => boolean): Condition => ({
	name,
	isMet(root) {
		const {state} = getTopScreen(root);
		return (state.kind === 'plan' || state.kind === 'group') && isMet(state);
	},
});

const onRelease = (name: string, isMet: (release: ReleaseState) => boolean): Condition => ({
	name,
	isMet(root) {
		const {state} = getTopScreen(root);
		return state.kind === 'release' && isMet(state);
	},
});

const onTriage = (name: string, isMet: (triage: Triage) => boolean): Condition =>
	onRelease(
		name,
		state => state.tab === 'decision' && state.opened.value !== null && isMet(state.opened.value.triage),
	);

export const releaseList: Condition = {
	name: 'the loaded release list',
	isMet(root) {
		const {state} = getTopScreen(root);
		return state.kind === 'releases' && state.releases.value !== null;
	},
};

export const emptyList: Condition = {
	name: 'a list without rows',
	isMet(root) {
		const {state} = getTopScreen(root);
		return state.kind === 'releases' && state.releases.value !== null && state.rows.length === 0;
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

export const anyPlan = onPlan('a plan', ({plan, startedAt}) => !plan.busy && plan.value !== null && startedAt === null);

export const failedPlanning = onPlan('a planning error', ({plan}) => plan.problem !== null);

export const stalePlan = onPlan(
	'a run that was refused as stale',
	({run}) => run.problem !== null && getErrorExitCode(run.problem) === 7,
);

export const resultWatch = onPlan(
	'the watch after an action',
	({run}) => run.busy && run.value !== null && isWatching(run.value),
);

export const stoppingRun = onPlan('a run that was asked to stop', ({stopping}) => stopping);

/** Exactly `count` releases of a group are in this state. */
export const groupMembers = (state: MemberState, count = 1): Condition =>
	onPlan(
		`${count} ${state} in the group`,
		({run: {value}}) =>
			value !== null &&
			isGroupOutcome(value) &&
			value.members.filter(member => member.state === state).length === count,
	);

/** Nothing is loading. An action may be running. */
export const idle: Condition = {
	name: 'the end of loading',
	isMet: ({running}) => running.every(effect => getEffectMode(effect) === 'exclusive'),
};

export const offline: Condition = {name: 'a lost connection', isMet: isOffline};

export const screen = (kind: ScreenState['kind']): Condition => ({
	name: `the loaded ${kind} screen`,
	isMet(root) {
		const {id, state} = getTopScreen(root);
		// A log is followed for as long as it is open.
		return state.kind === kind && (kind === 'logs' || !root.running.some(({owner}) => owner === id));
	},
});

export const modal = (kind: ModalState['kind']): Condition => ({
	name: `the ${kind} modal`,
	isMet: root => getTopModal(root)?.kind === kind,
});

export const question = modal('ask');

export const tab = (name: ReleaseTab): Condition =>
	onRelease(`the ${name} tab`, state => state.tab === name && state.opened.value !== null);

export const recordPart = (part: RecordState['part'], revision: number): Condition =>
	onRelease(
		`${part} of revision ${revision}`,
		state =>
			state.tab === 'record' &&
			state.record.request?.part === part &&
			!state.record.text.busy &&
			getSelectedRevision(state)?.revision === revision,
	);

export const selectedOption = (id: OptionId): Condition =>
	onRelease(`the cursor on ${id}`, state => getSelectedOption(state)?.id === id);

export const queuedRollback = onRelease('a queued rollback', ({queued}) => queued === 'rollback');

export const lockWatch = onRelease('the watch of a lock', isWatchingLock);

export const evidence = (kind: Evidence['kind']): Condition =>
	onTriage(`${kind} evidence`, ({findings}) =>
		findings.some(item => item.evidence.some(other => other.kind === kind)),
	);

export const releaseState = (name: StateName): Condition =>
	onTriage(`the state ${name}`, ({state}) => state.name === name);
