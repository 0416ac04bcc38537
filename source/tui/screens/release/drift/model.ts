import {tellCounts} from '../../../../core/drift/tell.ts';
import type {Verb} from '../../../keys/table.ts';
import {toChange} from '../../../state/changes.ts';
import type {DriftText, EffectEvent} from '../../../state/effect.ts';
import {follow, notLoaded} from '../../../state/loading.ts';
import {ask, next, type Outcome} from '../../../state/outcome.ts';
import {textRoom} from '../../../state/pane-rows.ts';
import type {Surroundings} from '../../../state/surroundings.ts';
import {said, type SaidModel, type TextModel} from '../../../state/text-model.ts';
import {readOn, selectPane, showLine, withLines} from '../../../state/text-pane.ts';
import {toldTones} from '../../../state/told-tones.ts';
import {chosenRevision, type DriftTabName, type ObjectsText, type ReleaseState} from '../state.ts';
import {blockAtCursor, driftLines} from './lines.ts';

type Next = Outcome<ReleaseState>;

const withView = (state: ReleaseState, tab: DriftTabName, view: ObjectsText): ReleaseState => ({...state, comparison: {...state.comparison, [tab]: view}});

/** Rebuilds the lines of a tab. `keep` preserves the scroll position. */
const filled = (state: ReleaseState, tab: DriftTabName, view: ObjectsText, keep: boolean): ReleaseState => {
	const {value} = state.comparison.text;
	if (value === null) {
		return state;
	}

	const lines = driftLines(value, tab, view);
	return withView(state, tab, {...view, lines, pane: withLines(view.pane, lines.map(({text}) => text), {keep})});
};

/**
 * Starts a drift check if the revision or method changed, or if `force` is set. When the latest revision is selected,
 * the check uses the deployed revision.
 */
export const compare = (state: ReleaseState, again = false): Next => {
	const history = state.opened.value?.history ?? null;
	if (history === null) {
		return next(state);
	}

	const {comparison} = state;
	const revision = state.history.cursor === 0 ? null : chosenRevision(state)?.revision ?? null;
	const of = `${revision ?? 'deployed'} ${comparison.server ? 'server' : 'local'}`;
	if (comparison.of === of && !again) {
		return next(state);
	}

	const text = comparison.of === of ? comparison.text : notLoaded;
	return next({...state, comparison: {...comparison, of, text}}, [{
		use: 'read-drift', key: 'drift', mode: 'latest', input: {history, revision, server: comparison.server},
	}]);
};

/** Keeps the cursor on the same line, or moves it to the resource heading if that line was collapsed. */
const refold = (state: ReleaseState, tab: DriftTabName, view: ObjectsText, surroundings: Surroundings): ReleaseState => {
	const {pane: {cursor}, lines} = state.comparison[tab];
	const before = lines[cursor ?? 0];
	const folded = filled(state, tab, view, true);
	const after = folded.comparison[tab];
	const inBlock = after.lines.flatMap((line, index) => line.block === (before?.block ?? null) ? [index] : []);
	const at = inBlock.find(index => after.lines[index]!.text === before?.text) ?? inBlock[0] ?? 0;
	return withView(folded, tab, {...after, pane: showLine(after.pane, at, textRoom(surroundings))});
};

const fold = (state: ReleaseState, tab: DriftTabName, surroundings: Surroundings): ReleaseState => {
	const view = state.comparison[tab];
	const address = blockAtCursor(state, tab)?.address ?? null;
	const turned = view.turned.filter(other => other !== address);
	return address === null ? state : refold(state, tab, {...view, turned: turned.length < view.turned.length ? turned : [...turned, address]}, surroundings);
};

const openObject = (state: ReleaseState, tab: DriftTabName): Next => {
	const {value} = state.comparison.text;
	const object = value?.objects[blockAtCursor(state, tab)?.object ?? -1];
	return value === null || object === undefined
		? next(state)
		: ask(state, {
			kind: 'open-object', release: state.release, revision: value.release.revision, object,
		});
};

/** Returns null if the Drift and Live tabs do not handle the command. */
export const onDrift = (state: ReleaseState, tab: DriftTabName, verb: Verb, surroundings: Surroundings): Next | null => {
	const {comparison} = state;
	const view = comparison[tab];
	const room = textRoom(surroundings);
	switch (verb) {
		case 'next':
		case 'previous': {
			const {pane, intents} = toChange(view.pane, view.lines, {verb, what: tab === 'drift' ? 'difference' : 'unhealthy resource', room});
			return pane === null ? ask(state, ...intents) : next(withView(state, tab, {...view, pane}));
		}

		case 'fold': {
			return next(fold(state, tab, surroundings));
		}

		case 'all': {
			return next(refold(state, tab, {...view, all: !view.all, turned: []}, surroundings));
		}

		case 'open':
		case 'yaml': {
			return openObject(state, tab);
		}

		case 'server': {
			return compare({...state, comparison: {...comparison, server: !comparison.server}});
		}

		case 'reload': {
			return compare(state, true);
		}

		default: {
			const pane = readOn(view.pane, verb, room);
			return pane === null ? null : next(withView(state, tab, {...view, pane}));
		}
	}
};

export const onCompared = (state: ReleaseState, event: Extract<EffectEvent, {use: 'read-drift'}>, now: number): ReleaseState => {
	const {comparison} = state;
	const text = follow(comparison.text, event.report, now);
	const read = {...state, comparison: {...comparison, text}};
	if (text.value === comparison.text.value) {
		return read;
	}

	const keep = comparison.text.value !== null;
	const drift = filled(read, 'drift', comparison.drift, keep);
	return filled(drift, 'live', comparison.live, keep);
};

const titleOf = ({release, server, summary, ready}: DriftText, tab: DriftTabName): string => tab === 'live'
	? ready
	: `Live vs. revision ${release.revision ?? '·'}${server ? ' (server-side)' : ''}: ${tellCounts(summary)}`;

export const selectDrift = (state: ReleaseState, tab: DriftTabName, surroundings: Surroundings): TextModel | SaidModel => {
	const {value, problem, progress, busy} = state.comparison.text;
	if (value === null) {
		return problem === null ? said(`Checking live resources: ${progress?.what ?? 'starting'} …`) : said(problem.message, 'bad', problem.hint);
	}

	const room = textRoom(surroundings);
	const {pane, lines} = state.comparison[tab];
	const model = selectPane(pane, room);
	return {
		kind: 'text',
		title: titleOf(value, tab),
		where: busy ? 'loading …' : model.where,
		aside: tab === 'drift' && value.summary.changes > 0 ? '- stored  + live' : null,
		pane: model,
		tones: lines.slice(model.top, model.top + room.height).map(({role}) => toldTones[role]),
	};
};
