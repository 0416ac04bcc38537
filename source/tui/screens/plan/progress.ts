import type {ActionOutcome} from '../../../actions/action.ts';
import type {ActionPhase, BaseOutcome} from '../../../actions/execute/helm-outcome.ts';
import {createInitialGroupOutcome, describeMemberOutcome} from '../../../actions/group/outcome.ts';
import type {GroupPlan, MemberState} from '../../../actions/group/types.ts';
import type {Plan} from '../../../actions/plan/types.ts';
import {describeHelmRun, describeRequest, getGroupSupport} from '../../../actions/registry.ts';
import {
	describeWatch,
	findRunningMember,
	isGroupOutcome,
	isWatching,
	listResultSentences,
	measureProgress,
} from '../../../actions/view/progress.ts';
import {parseLogEntries} from '../../../health/logs/entries.ts';
import {explainExit} from '../../../health/logs/errors.ts';
import type {History, Revision} from '../../../release/history/types.ts';
import {capitalize} from '../../../shared/format.ts';
import {formatDuration} from '../../../shared/time.ts';
import {estimateServerTime, type ScreenContext} from '../../state/environment.ts';
import {tonesByGlyph, withTone, type Glyph, type TonedText} from '../../state/model.ts';
import {buildTable, type TableModel} from '../../state/table.ts';
import {getResourceIcon, podColumns} from '../release/live/columns.ts';
import {formatWarnings, toLogModel, type DetailModel} from '../release/live/select.ts';
import {findFailingPod, getSelectedPod, listRunPods} from './pods.ts';
import {
	getReleaseOutcome,
	isRunSuccessful,
	runsHelm,
	type FlowState,
	type GroupState,
	type PlanState,
} from './state.ts';

type StatusLine = {readonly glyph: Glyph | null; readonly label?: string; readonly text: string};

export type RunModel = DetailModel & {
	readonly kind: 'run';
	readonly glyph: Glyph;
	readonly title: string;
	readonly took: string;
	readonly phases: readonly StatusLine[];
	/** The releases of a group, followed by the progress or the verdict. */
	readonly statuses: readonly StatusLine[];
	/** Why a new pod is failing: a headline and its evidence. */
	readonly cause: readonly string[];
	readonly pods: TableModel | null;
	/** The last lines of Helm's output. */
	readonly output: readonly string[];
	readonly outputTitle: string;
	readonly factsTitle: string;
	/** The result, or why the run did not start. */
	readonly facts: readonly string[];
	readonly hint: string | null;
	readonly histories: ReadonlyArray<{readonly before: string; readonly after: string; readonly fresh: boolean}>;
	readonly foot: string | null;
};

type RunContext = Pick<ScreenContext, 'now' | 'height'>;

type RunStatus = 'running' | 'failed' | 'done';

const statusGlyphs = {running: 'progress', failed: 'broken', done: 'fine'} as const;
const verdictGlyphs = {
	recovered: 'fine',
	'as-planned': 'attention',
	'not-recovered': 'broken',
	'not-confirmed': 'attention',
} as const;
const memberGlyphs: Readonly<Record<MemberState, Glyph | null>> = {
	...statusGlyphs,
	waiting: null,
	skipped: 'fine',
	moved: 'broken',
	blocked: 'attention',
	'not-run': 'attention',
};

function findFailedPhase(outcome: ActionOutcome): ActionPhase {
	if (outcome.phase !== 'done' || outcome.watch !== null) {
		return outcome.phase === 'done' ? 'watch' : outcome.phase;
	}

	return 'output' in outcome ? (outcome.exitCode === 0 ? 'check' : 'run') : 'write';
}

function selectPhases(plan: Plan, outcome: ActionOutcome | null, status: RunStatus): readonly StatusLine[] {
	const {watch = null} = outcome ?? {};
	const current = outcome === null ? 'verify' : status === 'failed' ? findFailedPhase(outcome) : outcome.phase;
	const skipped = watch?.skipped ? ' skipped' : '';
	const phases = [
		{id: 'verify', text: 'verify that the plan is still current'},
		{id: 'backup', text: 'back up'},
		{id: 'run', text: describeHelmRun(plan).step, short: 'Helm', applies: runsHelm(plan)},
		{id: 'write', text: 'apply the changes', applies: !runsHelm(plan)},
		{id: 'check', text: 'check the result'},
		{
			id: 'watch',
			text: 'watch for concurrent writes',
			short: `watch${skipped}`,
			applies: plan.steps.some(({id}) => id === 'watch'),
		},
	].filter(({applies = true}) => applies);
	const currentIndex = [...phases.map(({id}) => id), current].indexOf(current);
	return phases.map(({id, text, short = id}, index) => ({
		glyph: index > currentIndex ? null : statusGlyphs[index === currentIndex ? status : 'done'],
		text: status === 'running' && index === currentIndex ? text : short,
	}));
}

const formatRevisionStatus = ({revision, status, decodeError}: Revision): string =>
	`${revision ?? '·'} ${decodeError === null ? (status ?? '·') : 'unreadable'}`;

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

const progressBarWidth = 20;

/** The progress while an action runs, then what was observed. */
export function selectHealth(
	outcome: Pick<BaseOutcome, 'phase' | 'pods' | 'observing' | 'watch' | 'recheck'> | null,
): readonly StatusLine[] {
	if (outcome?.recheck !== undefined) {
		const {verdict, summary, observations, next} = outcome.recheck;
		const details = [...observations, ...(next === null ? [] : [`Next: ${next}`])];
		return [{glyph: verdictGlyphs[verdict], text: summary}, ...details.map(text => ({glyph: null, text}))];
	}

	// The pods were last counted while Helm was running.
	const isCountStale = outcome?.phase === 'check' && 'output' in outcome;
	const progress = outcome === null || isCountStale ? null : measureProgress(outcome);
	if (progress === null) {
		return [];
	}

	const {what, done, total} = progress;
	const bar = '█'.repeat(Math.floor((done / (total ?? 1)) * progressBarWidth)).padEnd(progressBarWidth, '─');
	return [{glyph: 'progress', text: total === null ? what : `[${bar}] ${done}/${total} ${what}`}];
}

const isHelmRunning = (outcome: ActionOutcome | null | undefined): boolean => outcome?.phase === 'run';

const maxListedPods = 50;

/** Says why a new pod is failing, without waiting for Helm to time out. */
function selectCause(state: FlowState, isWaiting: boolean): readonly string[] {
	const pod = findFailingPod(state);
	if (pod === undefined) {
		return [];
	}

	const lines = (state.pods.logOf === pod.name ? state.pods.log.value : null) ?? [];
	const exit = explainExit(parseLogEntries(lines));
	// The last words of a container that is still on its first run explain nothing.
	const isCause = exit !== null && (exit.isError || (pod.restarts ?? 0) > 0);
	return [
		`New pod ${pod.name} is failing (${pod.label})${isWaiting ? ', so Helm is unlikely to succeed' : ''}.`,
		...pod.details,
		...(isCause ? [exit.entry.message] : []),
	];
}

function selectPods(state: FlowState, {now, height}: RunContext): DetailModel & Pick<RunModel, 'pods'> {
	const {tree, log, logOf} = state.pods;
	const selected = getSelectedPod(state);
	const problems = tree.problem === null ? [] : [`Could not read the pods: ${tree.problem.message}`];
	if (selected === undefined || isRunSuccessful(state)) {
		return {pods: null, details: [], events: [], log: null};
	}

	const serverTime = estimateServerTime({time: tree.value?.now ?? null, floor: false, at: tree.at ?? now}, now);
	const pods = listRunPods(state);
	const listed = pods.slice(
		Math.max(pods.indexOf(selected) - maxListedPods, 0),
		pods.indexOf(selected) + maxListedPods,
	);
	return {
		pods: buildTable(
			podColumns,
			listed.map(node => ({node, label: node.name, now: serverTime})),
			({node}) => ({...getResourceIcon(node), selected: node === selected}),
		),
		details: [...problems, ...(selected === findFailingPod(state) ? [] : selected.details)],
		events: formatWarnings(selected, serverTime),
		log: selected.log !== null && logOf === selected.log.pod ? toLogModel(selected.log, log, height) : null,
	};
}

type RunContent = Partial<RunModel> &
	Pick<RunModel, 'title' | 'statuses' | 'foot'> & {readonly outcomes: readonly ActionOutcome[]};

function selectReleaseRun(state: PlanState, plan: Plan, status: RunStatus): RunContent {
	const outcome = getReleaseOutcome(state);
	const {problem} = state.run;
	const neverStarted = problem !== null && (outcome === null || outcome.phase === 'backup');
	const {running, done} = describeRequest(state.actionRequest, state.release.name, plan);
	const phases = selectPhases(plan, outcome, status);
	const facts = status === 'running' || outcome === null ? [] : listResultSentences(outcome);
	const warning =
		isHelmRunning(outcome) && runsHelm(plan)
			? `Interrupting Helm would leave the release ${describeHelmRun(plan).interruptedState}.`
			: null;
	return {
		outcomes: outcome === null ? [] : [outcome],
		title: {running, done, failed: `${running} ${neverStarted ? 'was not started' : 'did not succeed'}`}[status],
		phases,
		statuses: problem === null ? selectHealth(outcome) : [],
		factsTitle: neverStarted ? 'Cause' : 'Result',
		facts: facts.length === 0 && problem !== null ? problem.message.split('\n') : facts,
		histories: outcome === null ? [] : compareHistories(outcome),
		foot: outcome !== null && isWatching(outcome) ? describeWatch(outcome) : warning,
	};
}

function selectGroupRun({run, stopping}: GroupState, plan: GroupPlan, status: RunStatus): RunContent {
	const group = run.value !== null && isGroupOutcome(run.value) ? run.value : createInitialGroupOutcome(plan);
	const {progressive, past} = getGroupSupport(plan.action).verb;
	const doneCount = group.members.filter(({state}) => state === 'done').length;
	const verb = {running: progressive, failed: `${past} ${doneCount} of`, done: past}[status];
	const members = group.members.map(member => ({
		glyph: member.outcome?.recheck ? verdictGlyphs[member.outcome.recheck.verdict] : memberGlyphs[member.state],
		label: member.release,
		text: describeMemberOutcome(member, plan.action),
	}));
	return {
		outcomes: group.members.flatMap(({outcome}) => outcome ?? []),
		title: run.value === null && run.problem !== null ? run.problem.message : `${capitalize(verb)} ${plan.confirm}`,
		statuses: [...members, ...selectHealth(findRunningMember(group)?.outcome ?? null)],
		outputTitle: `Helm output for ${group.members.findLast(({outcome}) => outcome !== null)?.release}`,
		foot: `${stopping ? 'Stopping' : 'Press ctrl-c to stop'} after the current release finishes.`,
	};
}

export function selectRun(state: FlowState, context: RunContext): RunModel {
	const {run, plan, startedAt, endedAt} = state;
	const {now, height} = context;
	const isRunning = endedAt === null;
	const status = isRunning ? 'running' : run.problem === null ? 'done' : 'failed';
	const {outcomes, foot, ...content} =
		state.kind === 'group'
			? selectGroupRun(state, plan.value as GroupPlan, status)
			: selectReleaseRun(state, plan.value as Plan, status);
	const latest = outcomes.at(-1);
	const {lines, total} = latest !== undefined && 'output' in latest ? latest.output : {lines: [], total: 0};
	const isWaiting = isRunning && isHelmRunning(latest);
	const timeout = isWaiting && state.kind === 'plan' ? (latest?.plan.policy?.timeout.value ?? 0) : 0;
	return {
		kind: 'run',
		glyph: status === 'done' && !isRunSuccessful(state) ? 'attention' : statusGlyphs[status],
		took:
			formatDuration(((endedAt ?? now) - (startedAt ?? now)) / 1000) +
			(timeout > 0 ? `, timeout ${formatDuration(timeout)}` : ''),
		cause: isRunSuccessful(state) ? [] : selectCause(state, isWaiting),
		...selectPods(state, context),
		phases: [],
		factsTitle: '',
		facts: [],
		histories: [],
		output: lines.slice(-height),
		outputTitle: total > lines.length ? `Helm output (end of ${total} lines)` : 'Helm output',
		hint: run.problem?.hint ?? null,
		foot: isRunning ? foot : null,
		...content,
	};
}

/** One line for a run that the user has left. */
export function describeBackgroundRun(state: FlowState, now: number): TonedText {
	const {glyph, title, cause} = selectRun(state, {now, height: 1});
	const elapsed = state.endedAt === null ? `, ${formatDuration((now - (state.startedAt ?? now)) / 1000)}` : '';
	return cause.length === 0
		? withTone(`${title}${glyph === 'attention' ? ', but it is not seen to work' : elapsed}`, tonesByGlyph[glyph])
		: withTone(`${title}: a new pod is failing`, 'bad');
}
