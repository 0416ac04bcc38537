import {describeWatch, type ActionOutcome} from '../../../actions/action.ts';
import type {ActionPhase} from '../../../actions/execute/helm-outcome.ts';
import type {Plan} from '../../../actions/plan/types.ts';
import {describeHelmRun, describeRequest} from '../../../actions/registry.ts';
import type {History, Revision} from '../../../release/history/types.ts';
import {formatDuration} from '../../../shared/time.ts';
import type {ScreenContext} from '../../state/environment.ts';
import type {Glyph, Tone} from '../../state/model.ts';
import {runsHelm, type PlanState} from './update.ts';

type PhaseModel = {readonly glyph: Glyph | null; readonly tone: Tone; readonly text: string; readonly short: string};

export type RunModel = {
	readonly kind: 'run';
	readonly glyph: Glyph;
	readonly tone: Tone;
	readonly title: string;
	readonly took: string;
	readonly ended: boolean;
	readonly phases: readonly PhaseModel[];
	/** A group lists its releases instead of phases. */
	readonly members: ReadonlyArray<{
		readonly glyph: Glyph | null;
		readonly tone: Tone;
		readonly release: string;
		readonly text: string;
	}>;
	/** The last lines of Helm's output. */
	readonly output: readonly string[];
	readonly outputTitle: string;
	/**
	 * The heading for `facts`, which describe the result or why the run did not start. `facts` is empty until the run
	 * ends.
	 */
	readonly factsTitle: string;
	readonly facts: readonly string[];
	/** The suggested next step after a failure. */
	readonly hint: string | null;
	/** The release history before and after the action. Empty until the action finishes. */
	readonly histories: ReadonlyArray<{readonly before: string; readonly after: string; readonly fresh: boolean}>;
	readonly foot: string | null;
	/** Ready pods while the action runs, then whether the problem is gone. */
	readonly health?: {readonly glyph: Glyph; readonly tone: Tone; readonly text: string} | null;
};

const listRunPhases = (plan: Plan | null): readonly ActionPhase[] => [
	'verify',
	'backup',
	runsHelm(plan) ? 'run' : 'write',
	'check',
	'watch',
	'observe',
	'done',
];

const isHelmOutcome = (outcome: ActionOutcome): outcome is Extract<ActionOutcome, {readonly output: unknown}> =>
	'output' in outcome;

const phaseLabels: Readonly<Record<ActionPhase, {readonly text: string; readonly short: string}>> = {
	verify: {text: 'verify that the plan is still current', short: 'verify'},
	backup: {text: 'back up the release records', short: 'backup'},
	run: {text: 'run Helm', short: 'Helm'},
	write: {text: 'apply the changes', short: 'write'},
	check: {text: 'check the result', short: 'check'},
	watch: {text: 'watch for concurrent writes', short: 'watch'},
	observe: {text: 'watch the release recover', short: 'observe'},
	done: {text: 'done', short: 'done'},
};

const formatPhaseDetail = (name: ActionPhase, outcome: ActionOutcome | null): string => {
	if (name === 'backup' && outcome !== null && outcome.backup !== null) {
		return `: ${outcome.backup}`;
	}

	const watch = name === 'watch' ? (outcome?.watch ?? null) : null;
	if (watch === null) {
		return '';
	}

	return watch.skipped ? ' (skipped)' : `: ${watch.passed} of ${watch.total} s`;
};

type RunStatus = {readonly ended: boolean; readonly failed: boolean};

const findFailedPhase = (outcome: ActionOutcome | null): ActionPhase => {
	if (outcome === null) {
		return 'verify';
	}

	if (outcome.phase !== 'done') {
		return outcome.phase;
	}

	if (!isHelmOutcome(outcome)) {
		return outcome.watch === null ? 'write' : 'watch';
	}

	return outcome.exitCode === 0 ? (outcome.watch === null ? 'check' : 'watch') : 'run';
};

const selectPhases = (
	plan: Plan | null,
	outcome: ActionOutcome | null,
	{ended, failed}: RunStatus,
): readonly PhaseModel[] => {
	const order = listRunPhases(plan);
	const phase = failed ? findFailedPhase(outcome) : (outcome?.phase ?? 'verify');
	const currentIndex = order.indexOf(phase);
	const hasWatchStep = plan?.steps.some(({id}) => id === 'watch') === true;
	return order
		.filter(name => name !== 'done' && (name !== 'observe' || phase === name) && (name !== 'watch' || hasWatchStep))
		.map((name): PhaseModel => {
			const index = order.indexOf(name);
			const {text, short} =
				name === 'run' && plan !== null
					? {...phaseLabels[name], text: describeHelmRun(plan).step}
					: phaseLabels[name];
			const labels = {
				text: `${text}${formatPhaseDetail(name, outcome)}`,
				short: `${short}${name === 'watch' && outcome?.watch?.skipped === true ? ' skipped' : ''}`,
			};
			if (index < currentIndex) {
				return {glyph: 'fine', tone: 'fine', ...labels};
			}

			if (index > currentIndex) {
				return {glyph: null, tone: 'quiet', ...labels};
			}

			return ended
				? {glyph: failed ? 'broken' : 'fine', tone: failed ? 'bad' : 'fine', ...labels}
				: {glyph: 'progress', tone: 'progress', ...labels};
		});
};

const formatRevisionStatus = ({revision, status, fault}: Revision): string =>
	`${revision ?? '·'} ${fault === null ? (status ?? '·') : 'unreadable'}`;

/** Indexes by storage object name, because two records can claim the same revision number. */
const indexRecordsByName = ({revisions}: History): ReadonlyMap<string, Revision> =>
	new Map(revisions.map(revision => [revision.record.object.name, revision]));

/** Pairs each record before the action with the same record after it, including added and deleted records. */
const compareHistories = ({before, after}: ActionOutcome): RunModel['histories'] => {
	if (after === null) {
		return [];
	}

	const [oldRecords, now] = [indexRecordsByName(before), indexRecordsByName(after)];
	const all = new Map([...oldRecords, ...now])
		.values()
		.toArray()
		.toSorted((a, b) => (b.revision ?? -1) - (a.revision ?? -1));
	return all.map(({record}) => {
		const {name} = record.object;
		const [oldRevision, newRevision] = [oldRecords.get(name), now.get(name)];
		const [oldLabel, newLabel] = [
			oldRevision === undefined ? '' : formatRevisionStatus(oldRevision),
			newRevision === undefined ? 'deleted' : formatRevisionStatus(newRevision),
		];
		return {before: oldLabel, after: newLabel, fresh: oldLabel !== newLabel};
	});
};

/** Whether the run failed before making any change. */
const failedBeforeStart = ({run: {problem, value}}: PlanState): boolean =>
	problem !== null && (value === null || value.phase === 'verify' || value.phase === 'backup');

const formatRunTitle = (state: PlanState, {ended, failed}: RunStatus): string => {
	const {
		release: {name},
		plan,
		actionRequest,
	} = state;
	const title = describeRequest(actionRequest, name, plan.value);
	if (!ended) {
		return title.running;
	}

	return failedBeforeStart(state) ? title.notStarted : failed ? title.failed : title.done;
};

const getRunStatus = ({run}: PlanState): RunStatus => ({
	ended: !run.busy && (run.at !== null || run.problem !== null || run.value !== null),
	failed: run.problem !== null,
});

const formatRunFooter = (plan: Plan | null, outcome: ActionOutcome | null, {ended}: RunStatus): string | null => {
	if (ended || plan === null) {
		return null;
	}

	if (outcome?.phase === 'watch') {
		return describeWatch(outcome);
	}

	if (outcome?.phase === 'observe') {
		return 'The changes are applied. Press ctrl-c to stop waiting for the pods.';
	}

	return runsHelm(plan)
		? `Interrupting Helm would leave the release ${describeHelmRun(plan).interruptedState}.`
		: null;
};

export const getRunStatusStyle = ({ended, failed}: RunStatus): {readonly glyph: Glyph; readonly tone: Tone} => {
	if (!ended) {
		return {glyph: 'progress', tone: 'progress'};
	}

	return failed ? {glyph: 'broken', tone: 'bad'} : {glyph: 'fine', tone: 'fine'};
};

const progressBarWidth = 20;

export const selectHealth = (
	{pods = null, recheck}: Pick<ActionOutcome, 'pods' | 'recheck'>,
	{ended}: Pick<RunStatus, 'ended'>,
): Required<RunModel>['health'] => {
	if (recheck !== undefined) {
		const tone = recheck.status === 'resolved' ? 'fine' : 'attention';
		return {glyph: tone, tone, text: recheck.summary};
	}

	if (pods === null || ended) {
		return null;
	}

	const bar = '█'.repeat(Math.floor((pods.ready / pods.total) * progressBarWidth)).padEnd(progressBarWidth, '─');
	return {glyph: 'progress', tone: 'progress', text: `[${bar}] ${pods.ready}/${pods.total} pods updated and ready`};
};

export const selectRun = (state: PlanState, {now, height}: ScreenContext): RunModel => {
	const {
		run,
		plan: {value: plan},
	} = state;
	const outcome = run.value;
	const status = getRunStatus(state);
	const {lines, total} = outcome !== null && isHelmOutcome(outcome) ? outcome.output : {lines: [], total: 0};
	const facts = outcome?.facts ?? [];
	return {
		kind: 'run',
		...getRunStatusStyle(status),
		title: formatRunTitle(state, status),
		took: formatDuration(((run.at ?? now) - (state.startedAt ?? now)) / 1000),
		ended: status.ended,
		phases: selectPhases(plan, outcome, status),
		members: [],
		health: outcome === null ? null : selectHealth(outcome, status),
		output: lines.slice(-height),
		outputTitle: total > lines.length ? `Helm output (end of ${total} lines)` : 'Helm output',
		factsTitle: failedBeforeStart(state) ? 'Cause' : 'Result',
		facts: facts.length === 0 && run.problem !== null ? run.problem.message.split('\n') : facts,
		hint: run.problem?.hint ?? null,
		histories: outcome === null ? [] : compareHistories(outcome),
		foot: formatRunFooter(plan, outcome, status),
	};
};
