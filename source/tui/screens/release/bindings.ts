import {listActions} from '../../../actions/registry.ts';
import {bind, moving, type Binding} from '../../keys/binding.ts';
import type {Tab} from '../../state/intent.ts';
import {revisionBefore} from './choose.ts';
import {decisionAtCursor, findingOf, goalInHand, goalOf, optionInHand, type DecisionLine} from './decision/lines.ts';
import {blockAtCursor, blocksOf, isUnfolded} from './drift/lines.ts';
import {chosenRevision, isDriftTab, isPartTab, isWatching, revisionsOf, type DriftTabName, type ReleaseState} from './state.ts';

const tabKeys: readonly Binding[] = [
	bind('next-tab'), bind('previous-tab'), bind('tab-decision'), bind('tab-history'), bind('tab-drift'), bind('tab-live'), bind('tab-values'), bind('tab-manifest'), bind('tab-hooks'), bind('tab-record'),
];

const unread = ({opened}: ReleaseState): string | null => opened.value === null ? 'the release is still loading' : null;

/** Rollback and undo are left out: each tab binds them with its own hints. */
const actionBindings = (state: ReleaseState): readonly Binding[] => listActions().filter(({name}) => name !== 'rollback' && name !== 'undo').map(action => {
	const {opens} = action.key;
	const notSuggested = opens.kind === 'suggestion' && goalInHand(state, action.name) === null ? opens.unavailable : null;
	return bind(action, {unavailable: opens.kind === 'screen' ? null : unread(state) ?? notSuggested});
});

const rollback = (state: ReleaseState, hint: boolean | string): Binding => bind('rollback', {hint, unavailable: unread(state)});

const clientDead = (state: ReleaseState): Binding => {
	const lock = state.opened.value?.triage.lock ?? null;
	return bind('client-dead', {
		hint: (lock !== null && lock.verdict !== 'none' && lock.verdict !== 'stale'),
		unavailable: lock === null ? 'the latest revision is not pending' : (state.word === null ? null : 'you already confirmed this'),
	});
};

/** Skipping the watch keeps the preliminary diagnosis. */
const skipWatch = (state: ReleaseState): Binding => {
	const watched = isWatching(state);
	return bind('skip-watch', {hint: watched ? 'skip' : false, unavailable: watched ? null : 'no watch is in progress'});
};

/** Binds Enter for the selected line of the Triage tab. */
const openKey = (line: DecisionLine | null, release: ReleaseState['release']): Binding => {
	switch (line?.kind) {
		case undefined: {
			return bind('open', {unavailable: 'nothing is selected'});
		}

		case 'evidence': {
			const {seen: isSeen} = line.evidence;
			return bind('open', {hint: isSeen ? 'record' : false, label: 'open the release record with this evidence', unavailable: isSeen ? null : 'this item has no evidence to open'});
		}

		case 'finding': {
			return bind('open', {hint: 'finding', label: 'open this finding'});
		}

		case 'option': {
			const isPlanned = goalOf(line.option, release) !== null;
			const unavailable = line.option.needs === null ? 'this option is manual; press y to copy its command, if any' : `this option requires ${line.option.needs}`;
			return bind('open', {hint: isPlanned ? 'preview' : false, label: 'preview the plan for this option', unavailable: isPlanned ? null : unavailable});
		}
	}
};

const decisionKeys = (state: ReleaseState): readonly Binding[] => {
	const line = decisionAtCursor(state);
	const finding = findingOf(state);
	const option = optionInHand(state);
	const command = option?.command ?? null;
	const alone = (state.opened.value?.triage.findings.length ?? 0) > 1 ? null : 'there are no other findings';
	const unfound = finding === null ? 'there are no findings' : null;
	return [
		openKey(line, state.release),
		bind('copy', {hint: command !== null, unavailable: command === null ? option?.needs ?? 'there is no command to copy' : null}),
		bind('next', {hint: alone === null ? 'next finding' : false, label: 'next finding', unavailable: alone}),
		bind('previous', {label: 'previous finding', unavailable: alone}),
		clientDead(state),
		skipWatch(state),
		bind('evidence', {hint: unfound === null, unavailable: unfound}),
		bind('runbook', {hint: unfound === null, unavailable: unfound}),
		rollback(state, option?.id !== 'rollback'),
	];
};

const undo = (hint: boolean): Binding => bind('undo', {hint, label: 'list and restore backups of this release'});

const historyKeys = (state: ReleaseState): readonly Binding[] => {
	const chosen = chosenRevision(state)?.revision ?? null;
	const nameless = chosen === null ? 'this release record has no revision number' : null;
	const alone = revisionsOf(state).length < 2 ? 'there is only one revision' : null;
	const before = revisionBefore(state);
	return [
		bind('open', {hint: 'record', label: 'open the release record of this revision', unavailable: chosenRevision(state) === null ? 'no revision is selected' : null}),
		bind('mark', {
			hint: state.marked === null ? true : (state.marked === chosen ? 'unmark' : `diff rev ${state.marked}`),
			label: state.marked === null ? 'mark this revision for comparison' : (state.marked === chosen ? 'unmark this revision' : `compare with revision ${state.marked}`),
			unavailable: alone ?? nameless,
		}),
		bind('diff', {hint: before === null ? true : `diff rev ${before}`, label: before === null ? 'compare with the previous revision' : `compare with revision ${before}`, unavailable: nameless ?? (before === null ? 'the history has no older revision' : null)}),
		rollback(state, state.history.cursor === 0 ? true : 'roll back here'),
		undo(state.acts.value?.some(({backupId}) => backupId !== null) === true),
		bind('machine', {hint: true}),
		clientDead(state),
	];
};

const textKeys = (state: ReleaseState, tab: Tab): readonly Binding[] => {
	const alone = revisionsOf(state).length < 2 ? 'there is only one revision' : null;
	return [
		bind('filter', {hint: 'search', label: 'search the text'}),
		bind('next-match'),
		bind('previous-match'),
		bind('previous', {hint: 'older', label: 'show the previous revision', unavailable: alone}),
		bind('next', {hint: 'newer', label: 'show the next revision', unavailable: alone}),
		bind('wrap', {hint: true}),
		bind('left'),
		bind('right'),
		...tab === 'values' ? [bind('all', {hint: state.computed ? 'user values' : true, label: state.computed ? 'show user-supplied values only' : 'show computed values, including chart defaults'})] : [],
		rollback(state, false),
	];
};

const driftKeys = (state: ReleaseState, tab: DriftTabName): readonly Binding[] => {
	const {server} = state.comparison;
	const view = state.comparison[tab];
	const block = blockAtCursor(state, tab);
	const nowhere = block === null ? 'no resource is selected' : null;
	const empty = block?.hidden.length === 0 ? 'this resource has nothing to expand' : null;
	const isOpen = block !== null && isUnfolded(view, block);
	const difference = tab === 'drift' ? 'difference' : 'unhealthy resource';
	const folded = tab === 'drift' ? 'ignored differences' : 'ready pods';
	return [
		bind('next', {hint: 'next', label: `next ${difference}`}),
		bind('previous', {label: `previous ${difference}`}),
		bind('fold', {hint: isOpen ? 'collapse' : true, label: `${isOpen ? 'collapse' : 'expand'} ${folded} in this resource`, unavailable: nowhere ?? empty}),
		bind('all', {hint: view.all ? 'collapse all' : 'expand all', label: `${view.all ? 'collapse' : 'expand'} ${folded} in all resources`, unavailable: blocksOf(state, tab).some(({hidden}) => hidden.length > 0) ? null : 'there is nothing to expand'}),
		bind('yaml', {hint: true, unavailable: nowhere}),
		bind('open', {label: 'open the resource YAML', unavailable: nowhere}),
		bind('filter', {hint: 'search', label: 'search the text'}),
		bind('next-match'),
		bind('previous-match'),
		bind('server', {hint: server ? 'local diff' : true, label: server ? 'compare locally' : 'compare using a server-side dry run'}),
		bind('wrap', {hint: true}),
		bind('left'),
		bind('right'),
		rollback(state, false),
	];
};

export const releaseBindings = (state: ReleaseState): readonly Binding[] => [
	...moving,
	...state.tab === 'decision' ? decisionKeys(state) : [],
	...state.tab === 'history' ? historyKeys(state) : [],
	...isDriftTab(state.tab) ? driftKeys(state, state.tab) : [],
	...isPartTab(state.tab) || state.tab === 'record' ? textKeys(state, state.tab) : [],
	...actionBindings(state),
	...state.tab === 'history' ? [] : [undo(false)],
	bind('reload'),
	...tabKeys,
	bind('back', {hint: true}),
];
