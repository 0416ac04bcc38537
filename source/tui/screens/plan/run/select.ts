import {describeWatch, type ActionOutcome} from '../../../../actions/action.ts';
import {describeHelmRun, describeRequest} from '../../../../actions/registry.ts';
import type {History, Revision} from '../../../../core/ledger/types.ts';
import type {HelmPhase} from '../../../../core/plan/outcome.ts';
import type {Plan} from '../../../../core/plan/types.ts';
import type {WritePhase} from '../../../../core/plan/writes/outcome.ts';
import {duration} from '../../../../core/text/times.ts';
import type {Glyph, Tone} from '../../../state/model.ts';
import type {Surroundings} from '../../../state/surroundings.ts';
import {runsHelm, type PlanState} from '../state.ts';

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
	readonly members: ReadonlyArray<{readonly glyph: Glyph | null; readonly tone: Tone; readonly release: string; readonly text: string}>;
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
};

type Phase = HelmPhase | WritePhase;

const orderOf = (plan: Plan | null): readonly Phase[] => ['verify', 'backup', runsHelm(plan) ? 'run' : 'write', 'check', 'watch', 'done'];

const isHelms = (outcome: ActionOutcome): outcome is Extract<ActionOutcome, {readonly output: unknown}> => 'output' in outcome;

const words: Readonly<Record<Phase, {readonly text: string; readonly short: string}>> = {
	verify: {text: 'verify that the plan is still current', short: 'verify'},
	backup: {text: 'back up the release records', short: 'backup'},
	run: {text: 'run Helm', short: 'Helm'},
	write: {text: 'write the release records', short: 'write'},
	check: {text: 'check the release records', short: 'check'},
	watch: {text: 'watch for concurrent writes', short: 'watch'},
	done: {text: 'done', short: 'done'},
};

const asideOf = (name: Phase, outcome: ActionOutcome | null): string => {
	if (name === 'backup' && outcome !== null && outcome.backup !== null) {
		return `: ${outcome.backup}`;
	}

	const watch = name === 'watch' ? outcome?.watch ?? null : null;
	if (watch === null) {
		return '';
	}

	return watch.skipped ? ' (skipped)' : `: ${watch.passed} of ${watch.total} s`;
};

type End = {readonly ended: boolean; readonly failed: boolean};

const brokenPhase = (outcome: ActionOutcome | null): Phase => {
	if (outcome === null) {
		return 'verify';
	}

	if (outcome.phase !== 'done') {
		return outcome.phase;
	}

	if (!isHelms(outcome)) {
		return outcome.watch === null ? 'write' : 'watch';
	}

	return outcome.exitCode === 0 ? (outcome.watch === null ? 'check' : 'watch') : 'run';
};

const phasesOf = (plan: Plan | null, outcome: ActionOutcome | null, {ended, failed}: End): readonly PhaseModel[] => {
	const order = orderOf(plan);
	const phase = failed ? brokenPhase(outcome) : outcome?.phase ?? 'verify';
	const at = order.indexOf(phase);
	const watches = plan?.steps.some(({id}) => id === 'watch') === true;
	return order.filter(name => name !== 'done' && (name !== 'watch' || watches)).map((name): PhaseModel => {
		const index = order.indexOf(name);
		const {text, short} = name === 'run' && plan !== null ? {...words[name], text: describeHelmRun(plan).step} : words[name];
		const said = {text: `${text}${asideOf(name, outcome)}`, short: `${short}${name === 'watch' && outcome?.watch?.skipped === true ? ' skipped' : ''}`};
		if (index < at) {
			return {glyph: 'fine', tone: 'fine', ...said};
		}

		if (index > at) {
			return {glyph: null, tone: 'quiet', ...said};
		}

		return ended ? {glyph: failed ? 'broken' : 'fine', tone: failed ? 'bad' : 'fine', ...said} : {glyph: 'progress', tone: 'progress', ...said};
	});
};

const recordWords = ({revision, status, fault}: Revision): string => `${revision ?? '·'} ${fault === null ? status ?? '·' : 'unreadable'}`;

/** Indexes by storage object name, because two records can claim the same revision number. */
const recordsByName = ({revisions}: History): ReadonlyMap<string, Revision> => new Map(revisions.map(revision => [revision.record.object.name, revision]));

/** Pairs each record before the action with the same record after it, including added and deleted records. */
const historiesOf = ({before, after}: ActionOutcome): RunModel['histories'] => {
	if (after === null) {
		return [];
	}

	const [old, now] = [recordsByName(before), recordsByName(after)];
	const all = new Map([...old, ...now]).values().toArray().toSorted((one, other) => (other.revision ?? -1) - (one.revision ?? -1));
	return all.map(({record}) => {
		const {name} = record.object;
		const [was, is] = [old.get(name), now.get(name)];
		const [earlier, later] = [was === undefined ? '' : recordWords(was), is === undefined ? 'deleted' : recordWords(is)];
		return {before: earlier, after: later, fresh: earlier !== later};
	});
};

/** Whether the run failed before making any change. */
const neverRan = ({run: {problem, value}}: PlanState): boolean => problem !== null && (value === null || value.phase === 'verify' || value.phase === 'backup');

const titleOf = (state: PlanState, {ended, failed}: End): string => {
	const {release: {name}, plan, goal} = state;
	const title = describeRequest(goal, name, plan.value);
	if (!ended) {
		return title.running;
	}

	return neverRan(state) ? title.notStarted : (failed ? title.failed : title.done);
};

const endOf = ({run}: PlanState): End => ({
	ended: !run.busy && (run.at !== null || run.problem !== null || run.value !== null),
	failed: run.problem !== null,
});

const footOf = (plan: Plan | null, outcome: ActionOutcome | null, {ended}: End): string | null => {
	if (ended || plan === null) {
		return null;
	}

	if (outcome?.phase === 'watch') {
		return describeWatch(outcome);
	}

	return runsHelm(plan) ? `Interrupting Helm would leave the release ${describeHelmRun(plan).interruptedState}.` : null;
};

export const glyphOf = ({ended, failed}: End): {readonly glyph: Glyph; readonly tone: Tone} => {
	if (!ended) {
		return {glyph: 'progress', tone: 'progress'};
	}

	return failed ? {glyph: 'broken', tone: 'bad'} : {glyph: 'fine', tone: 'fine'};
};

export const selectRun = (state: PlanState, {now, height}: Surroundings): RunModel => {
	const {run, plan: {value: plan}} = state;
	const outcome = run.value;
	const end = endOf(state);
	const {lines, total} = outcome !== null && isHelms(outcome) ? outcome.output : {lines: [], total: 0};
	const facts = outcome?.facts ?? [];
	return {
		kind: 'run',
		...glyphOf(end),
		title: titleOf(state, end),
		took: duration(((run.at ?? now) - (state.startedAt ?? now)) / 1000),
		ended: end.ended,
		phases: phasesOf(plan, outcome, end),
		members: [],
		output: lines.slice(-height),
		outputTitle: total > lines.length ? `Helm output (end of ${total} lines)` : 'Helm output',
		factsTitle: neverRan(state) ? 'Cause' : 'Result',
		facts: facts.length === 0 && run.problem !== null ? run.problem.message.split('\n') : facts,
		hint: run.problem?.hint ?? null,
		histories: outcome === null ? [] : historiesOf(outcome),
		foot: footOf(plan, outcome, end),
	};
};
