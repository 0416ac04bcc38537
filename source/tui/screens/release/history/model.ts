import {describeText} from '../../../../core/ledger/description.ts';
import type {Revision} from '../../../../core/ledger/types.ts';
import {actEnd, type Act} from '../../../../core/report/acts.ts';
import {ago, duration} from '../../../../core/text/times.ts';
import type {Verb} from '../../../keys/table.ts';
import {drawMachine, machineUse, pathLines, type PathLine} from '../../../state/machine.ts';
import {toned, type Tone, type Toned} from '../../../state/model.ts';
import {ask, next, type Outcome} from '../../../state/outcome.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {serverNow} from '../../../state/server-clock.ts';
import type {Surroundings} from '../../../state/surroundings.ts';
import {choose, openDiff, openPlan, openTab, revisionBefore} from '../choose.ts';
import {chosenRevision, historyRows, machineFrom, revisionsOf, type ReleaseState} from '../state.ts';

/** An action from the local journal, displayed between the revisions. */
export type ActModel = {
	readonly kind: 'act';
	readonly action: string;
	readonly when: string;
	readonly took: string;
	readonly what: string;
	readonly tone: Tone;
};

const millisecondsOf = (time: string | null): number | null => {
	const parsed = time === null ? NaN : Date.parse(time);
	return Number.isNaN(parsed) ? null : parsed;
};

const toneOf = ({result, ended}: Act): Tone => {
	if (ended === null) {
		return 'attention';
	}

	return ['failed', 'late write'].includes(result ?? '') ? 'bad' : 'plain';
};

/** `now` must be the local time, because journal timestamps use the local clock. */
const actModel = (act: Act, now: number): ActModel => {
	const began = millisecondsOf(act.began);
	const ended = millisecondsOf(act.ended);
	return {
		kind: 'act',
		action: act.action,
		when: ago(began, now, 'sentence'),
		took: duration(began === null || ended === null ? null : (ended - began) / 1000),
		what: [actEnd(act), act.person === null ? null : `by ${act.person}`, act.about].filter(part => part !== null && part !== '').join(', '),
		tone: toneOf(act),
	};
};

/**
 * Returns the creation times, clamped to descending order. A revision without a timestamp takes that of the next newer
 * one.
 */
const writtenAt = (revisions: ReadonlyArray<{readonly created: string | null}>): readonly number[] => {
	let above = Infinity;
	return revisions.map(({created}) => {
		above = Math.min(above, millisecondsOf(created) ?? above);
		return above;
	});
};

/** Returns the actions that ended at or after `since` and before `before`, newest first. */
const actsBetween = (acts: readonly Act[], {before, since}: {readonly before: number; readonly since: number}): readonly Act[] => acts.filter(({ended, began}) => {
	const at = millisecondsOf(ended ?? began) ?? -Infinity;
	return at < before && at >= since;
}).toReversed();

type Next = Outcome<ReleaseState>;

/** Toggles the mark on the selected revision. If another revision is already marked, opens their diff. */
const mark = (state: ReleaseState): Next => {
	const chosen = chosenRevision(state)?.revision ?? null;
	if (chosen === null || chosen === state.marked) {
		return next({...state, marked: null});
	}

	const diff = state.marked === null ? null : openDiff(state, state.marked, chosen);
	return diff === null
		? {state: {...state, marked: chosen}, effects: [], intents: [{kind: 'flash', tone: 'said', text: `Marked revision ${chosen}. Mark another revision to compare them.`}]}
		: ask({...state, marked: null}, diff);
};

const diffWithBefore = (state: ReleaseState): Next => {
	const [chosen, before] = [chosenRevision(state)?.revision ?? null, revisionBefore(state)];
	const diff = chosen === null || before === null ? null : openDiff(state, before, chosen);
	return diff === null ? next(state) : ask(state, diff);
};

/** Returns null if the History tab does not handle the command. */
export const onHistory = (state: ReleaseState, verb: Verb, surroundings: Surroundings): Next | null => {
	const moved = moveCursor(state.history, verb, revisionsOf(state).length, historyRows(surroundings));
	if (moved !== null) {
		return choose({...state, history: moved}, moved.cursor, surroundings);
	}

	switch (verb) {
		case 'open': {
			return openTab(state, 'record');
		}

		case 'mark': {
			return mark(state);
		}

		case 'diff': {
			return diffWithBefore(state);
		}

		case 'machine': {
			return state.opened.value === null ? next(state) : ask(state, {kind: 'machine', use: machineUse(state.opened.value.history)});
		}

		case 'rollback': {
			// Roll back to the selected revision, or to the recommended one if the latest is selected.
			return ask(state, openPlan(state, {kind: 'rollback', to: state.history.cursor === 0 ? null : chosenRevision(state)?.revision ?? null, force: false}));
		}

		default: {
			return null;
		}
	}
};

type Rail = 'newest' | 'between' | 'oldest' | 'rollback' | 'only';

export type RevisionModel = {
	readonly kind: 'revision';
	readonly revision: string;
	readonly rail: string;
	readonly status: string;
	readonly tone: Tone;
	readonly when: string;
	readonly took: string;
	readonly chart: string;
	readonly app: string;
	readonly writer: string;
	readonly what: string;
	readonly current: boolean;
	/** Whether the revision is marked for comparison. */
	readonly marked: boolean;
};

type GapModel = {readonly kind: 'gap'; readonly text: string};

export type HistoryModel = {
	readonly kind: 'history';
	readonly rows: ReadonlyArray<RevisionModel | GapModel | ActModel>;
	/** The index of the selected revision in `rows`. */
	readonly focus: number;
	/** The full description of the selected revision. */
	readonly detail: string | null;
	readonly summary: readonly Toned[];
	readonly anomalies: readonly string[];
	/** The state diagram, or null if the terminal is too narrow. */
	readonly machine: {readonly drawing: ReadonlyArray<readonly Toned[]>; readonly paths: readonly PathLine[]} | null;
};

const tones: Readonly<Record<string, Tone>> = {
	deployed: 'fine', failed: 'bad', 'pending-install': 'bad', 'pending-upgrade': 'bad', 'pending-rollback': 'bad', uninstalling: 'bad', uninstalled: 'gone', superseded: 'quiet',
};

const rails: Readonly<Record<Rail, string>> = {
	newest: '┬', between: '┼', oldest: '┴', rollback: '╪', only: '─',
};

const railOf = ({description, record}: Revision, index: number, count: number): Rail => {
	const {kind} = describeText(description);
	if (kind === 'rollback-to' || kind === 'rollback-failed' || (record.decoded?.release?.rollbackRevision ?? null) !== null) {
		return 'rollback';
	}

	if (count === 1) {
		return 'only';
	}

	return index === 0 ? 'newest' : (index === count - 1 ? 'oldest' : 'between');
};

const oneLine = (text: string): string => text.replace(/^(?:Release|Upgrade|Rollback) "[^"]*" failed: /v, '').trim();

const whatOf = ({scar, fault, description, mismatches}: Revision): string => {
	if (scar !== null) {
		return `interrupted, unlocked by revision ${scar.releasedBy}`;
	}

	if (fault !== null) {
		return fault.message;
	}

	const said = oneLine(description ?? '');
	return mismatches.length === 0 ? said : [`${mismatches.map(({field}) => field).join(' and ')} differs from its label`, said].filter(part => part !== '').join(' · ');
};

type Standing = {readonly index: number; readonly count: number; readonly now: number | null; readonly current: boolean; readonly marked: number | null};

const revisionModel = (revision: Revision, {index, count, now, current, marked}: Standing): RevisionModel => {
	const status = revision.fault === null ? revision.status ?? '·' : 'unreadable';
	const created = revision.created === null ? NaN : Date.parse(revision.created);
	const pendingScar = revision.scar !== null;
	return {
		kind: 'revision',
		revision: revision.revision === null ? '·' : String(revision.revision),
		rail: rails[railOf(revision, index, count)],
		status,
		tone: revision.fault === null ? (pendingScar ? 'quiet' : tones[status] ?? 'plain') : 'odd',
		when: now === null || Number.isNaN(created) ? '·' : ago(created, now, 'sentence'),
		took: duration(revision.took),
		chart: revision.chart === null ? '·' : `${revision.chart}${revision.chartVersion === null ? '' : `-${revision.chartVersion}`}`,
		app: revision.appVersion ?? '·',
		writer: revision.writer ?? '·',
		what: whatOf(revision),
		current,
		marked: marked !== null && revision.revision === marked,
	};
};

const span = (low: number, high: number): string => low === high ? `revision ${low}` : `revisions ${low} to ${high}`;

/** Describes the revision numbers missing between two adjacent records. */
const gapBelow = (upper: number | null, lower: number | null): GapModel | null => {
	if (upper === null) {
		return null;
	}

	const from = (lower ?? 0) + 1;
	return from > upper - 1 ? null : {kind: 'gap', text: `${span(from, upper - 1)}: pruned or deleted`};
};

const summaryOf = (state: ReleaseState): readonly Toned[] => {
	const opened = state.opened.value!;
	const {history, triage: {target}} = opened;
	const good = history.revisions.find(({completed, status}) => completed === true && status === 'deployed')?.revision ?? target.revision;
	const count = history.anomalies.length;
	return [
		good === null ? toned('no successful revision', 'attention') : toned(`last good revision: ${good}`, 'fine'),
		...target.revision === null || target.revision === good ? [] : [toned(`rollback target: revision ${target.revision}`)],
		...state.marked === null ? [] : [toned(`* revision ${state.marked} marked`, 'accent')],
		count === 0 ? toned('no anomalies', 'quiet') : toned(count === 1 ? '1 anomaly' : `${count} anomalies`, 'attention'),
	];
};

const detailOf = ({revision, description, fault, completed}: Revision, passedOver: ReadonlyArray<{readonly revision: number; readonly why: string}>): string | null => {
	const why = passedOver.find(other => other.revision === revision)?.why ?? null;
	const said = fault === null ? (description ?? '') : fault.message;
	const parts = [said.trim(), ...why === null ? [] : [`not a rollback target: ${why}`], ...completed === null && why === null && fault === null && said !== '' ? ['unknown whether it completed'] : []].filter(part => part !== '');
	return parts.length === 0 ? null : `Revision ${revision ?? '·'}: ${parts.join(' · ')}`;
};

/** Returns null until the release has loaded. */
export const selectHistory = (state: ReleaseState, {size, now, height}: Surroundings): HistoryModel | null => {
	const opened = state.opened.value;
	if (opened === null) {
		return null;
	}

	const revisions = revisionsOf(state);
	const time = serverNow({time: opened.serverTime, floor: opened.serverTimeIsFloor, at: state.opened.at ?? now}, now);
	const cursor = Math.min(state.history.cursor, Math.max(revisions.length - 1, 0));
	// Build only the rows within one screen of the cursor, so that long histories stay fast.
	const from = Math.max(cursor - height, 0);
	const rows: Array<RevisionModel | GapModel | ActModel> = [];
	const acts = state.acts.value ?? [];
	const times = acts.length === 0 ? [] : writtenAt(revisions);
	const actRows = (before: number, since: number): readonly ActModel[] => actsBetween(acts, {before, since}).map(act => actModel(act, now));
	let focus = 0;
	for (const [offset, revision] of revisions.slice(from, cursor + height + 1).entries()) {
		const index = from + offset;
		rows.push(...actRows(times[index - 1] ?? Infinity, times[index] ?? Infinity));
		focus = index === cursor ? rows.length : focus;
		rows.push(revisionModel(revision, {
			index, count: revisions.length, now: time, current: index === cursor, marked: state.marked,
		}));
		const gap = gapBelow(revision.revision, revisions[index + 1]?.revision ?? null);
		if (gap !== null) {
			rows.push(gap);
		}
	}

	if (cursor + height + 1 >= revisions.length) {
		rows.push(...actRows(times.at(-1) ?? Infinity, -Infinity));
	}

	const current = revisions[cursor];
	const use = machineUse(opened.history);
	return {
		kind: 'history',
		rows,
		focus,
		detail: current === undefined ? null : detailOf(current, opened.triage.target.passedOver),
		summary: summaryOf(state),
		anomalies: [...opened.history.anomalies.map(({message}) => message), ...state.acts.problem === null ? [] : [`Cannot read the local journal: ${state.acts.problem.message}`]],
		machine: size.columns >= machineFrom ? {drawing: drawMachine(use), paths: pathLines(use).slice(0, height)} : null,
	};
};
