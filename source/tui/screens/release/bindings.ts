import {optionToActionRequest} from '../../../actions/arguments.ts';
import {listActions} from '../../../actions/registry.ts';
import {formatNeeds} from '../../../triage/prerequisites.ts';
import {nameKeys} from '../../keys/name-keys.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import {uiVocabulary} from '../../keys/vocabulary.ts';
import {releaseTabs, type ReleaseTab} from '../../state/intent.ts';
import {getDriftBindings} from './drift.ts';
import {getLiveBindings} from './live/update.ts';
import {getComparedRevisions, getPreviousRevisionNumber} from './navigation.ts';
import {getRecordBindings} from './record/update.ts';
import {
	getLoadedRevisions,
	getSelectedFinding,
	getSelectedRevision,
	isWatchingLock,
	type ReleaseState,
} from './state.ts';
import {findSuggestedAction, getActiveOption, getSelectedTriageLine, type TriageLine} from './triage/model.ts';

const tabBindings: readonly Binding[] = [
	bind('next-tab'),
	bind('previous-tab'),
	...releaseTabs.map(tab => bind(`tab-${tab}`)),
	...(['manifest', 'hooks', 'metadata', 'order'] as const).map(part => bind(`part-${part}`)),
];

const getLoadingReason = ({opened}: ReleaseState): string | null =>
	opened.value === null ? `the release ${opened.busy ? 'is still loading' : 'could not be loaded'}` : null;

/** Rollback and undo are left out: each tab binds them with its own hints. */
const getActionBindings = (state: ReleaseState): readonly Binding[] =>
	listActions()
		.filter(({name}) => name !== 'rollback' && name !== 'undo')
		.map(action => {
			const {opens} = action.key;
			const notSuggested =
				opens.kind === 'suggestion' && findSuggestedAction(state, action.name) === null
					? opens.unavailable
					: null;
			return bind(action, {
				unavailable: opens.kind === 'screen' ? null : (getLoadingReason(state) ?? notSuggested),
			});
		});

const bindRollback = (state: ReleaseState, hint: boolean | string): Binding =>
	bind('rollback', {hint, unavailable: state.opened.busy ? null : getLoadingReason(state)});

const bindLockOverride = (state: ReleaseState): Binding => {
	const lock = state.opened.value?.triage.lock ?? null;
	return bind('client-dead', {
		hint: lock !== null && lock.verdict !== 'none' && lock.verdict !== 'stale',
		unavailable:
			lock === null
				? 'the latest revision is not pending'
				: state.clientDeadOverride === null
					? null
					: 'you already confirmed this',
	});
};

/** Skipping the watch keeps the preliminary diagnosis. */
const bindSkipWatch = (state: ReleaseState): Binding =>
	bind('skip-watch', {hint: true, unavailable: isWatchingLock(state) ? null : 'no watch is in progress'});

/** Binds Enter for the selected line of the Triage tab. */
const bindTriageEnter = (line: TriageLine | null): Binding => {
	switch (line?.kind) {
		case undefined: {
			return bind('open', {unavailable: 'nothing is selected'});
		}

		case 'evidence': {
			return bind('open', {
				hint: 'record',
				label: 'open the release record with this evidence',
				unavailable: line.evidence.seen ? null : 'this item has no evidence to open',
			});
		}

		case 'client-dead': {
			return bind('open', {hint: 'choose', label: 'confirm that the Helm client has stopped'});
		}

		case 'finding': {
			return bind('open', {hint: 'finding', label: 'open this finding'});
		}

		case 'option': {
			const hasPlan = optionToActionRequest(line.option) !== null;
			const unavailable =
				line.option.needs.length === 0
					? 'this option is manual; press y to copy its command, if any'
					: `this option requires ${nameKeys(formatNeeds(line.option.needs, uiVocabulary)!)}`;
			return bind('open', {
				hint: 'preview',
				label: 'preview the plan for this option',
				unavailable: hasPlan ? null : unavailable,
			});
		}
	}
};

const getTriageBindings = (state: ReleaseState): readonly Binding[] => {
	const line = getSelectedTriageLine(state);
	const finding = getSelectedFinding(state);
	const option = getActiveOption(state);
	const command = option?.command ?? null;
	const singleItemReason =
		(state.opened.value?.triage.findings.length ?? 0) > 1 ? null : 'there are no other findings';
	const noFindingReason = finding === null ? 'there are no findings' : null;
	return [
		bindTriageEnter(line),
		bind('upstream', {hint: true, unavailable: finding?.upstream ? null : 'no other release causes this finding'}),
		bind('input', {hint: finding === null || finding.isNote === true ? 'paste a Helm error' : false}),
		bind('logs', {hint: true}),
		bindLockOverride(state),
		bindSkipWatch(state),
		bind('copy', {
			hint: true,
			unavailable:
				command === null
					? nameKeys(formatNeeds(option?.needs, uiVocabulary) ?? 'there is no command to copy')
					: null,
		}),
		bind('fold', {hint: 'details', label: 'show the whole finding', unavailable: noFindingReason}),
		bind('next', {label: 'next finding', unavailable: singleItemReason}),
		bind('previous', {label: 'previous finding', unavailable: singleItemReason}),

		bind('runbook', {hint: true, unavailable: noFindingReason}),
		bindRollback(state, option?.id !== 'rollback'),
		bind('evidence', {hint: true, unavailable: noFindingReason}),
	];
};

const bindUndo = (hint: boolean): Binding => bind('undo', {hint, label: 'list and restore backups of this release'});

function describeMarkKey(marked: number | null, selected: number | null): {hint: string; label: string} {
	if (marked === null) {
		return {hint: 'mark', label: 'mark this revision for comparison'};
	}

	return marked === selected
		? {hint: 'unmark', label: 'unmark this revision'}
		: {hint: `diff rev ${marked}`, label: `compare with revision ${marked}`};
}

const getHistoryBindings = (state: ReleaseState): readonly Binding[] => {
	const selectedRevision = getSelectedRevision(state)?.revision ?? null;
	const noRevisionReason = selectedRevision === null ? 'this release record has no revision number' : null;
	const singleItemReason = getLoadedRevisions(state).length < 2 ? 'there is only one revision' : null;
	const previousRevision = getPreviousRevisionNumber(state);
	return [
		bind('open', {
			hint: getComparedRevisions(state) === null ? 'record' : 'diff',
			label: 'open the diff, or the record of the oldest revision',
			unavailable: getSelectedRevision(state) === null ? 'no revision is selected' : null,
		}),
		bind('mark', {
			...describeMarkKey(state.marked, selectedRevision),
			unavailable: singleItemReason ?? noRevisionReason,
		}),
		bind('diff', {
			label:
				previousRevision === null
					? 'compare with the previous revision'
					: `compare with revision ${previousRevision}`,
			unavailable: noRevisionReason ?? (previousRevision === null ? 'the history has no older revision' : null),
		}),
		bindRollback(state, state.history.cursor === 0 ? true : 'roll back here'),
		bindUndo(state.acts.value?.some(({backupId}) => backupId !== null) === true),
		bind('machine', {hint: 'all states'}),
		bind('evidence', {hint: 'record', label: 'open the release record of this revision'}),
		bindLockOverride(state),
	];
};

const getRecordTabBindings = (state: ReleaseState): readonly Binding[] => {
	const unavailable = getLoadedRevisions(state).length < 2 ? 'there is only one revision' : null;
	return getSelectedRevision(state) === null
		? []
		: [
				...getRecordBindings(state.record),
				bind('previous', {hint: 'older', label: 'show the previous revision', unavailable}),
				bind('next', {hint: 'newer', label: 'show the next revision', unavailable}),
			];
};

const bindingsByTab: Readonly<Record<ReleaseTab, (state: ReleaseState) => readonly Binding[]>> = {
	decision: getTriageBindings,
	history: getHistoryBindings,
	live: getLiveBindings,
	drift: state => [...getDriftBindings(state), bindRollback(state, false)],
	record: getRecordTabBindings,
};

/** A tab's own binding of a command replaces the shared one. */
export const getReleaseBindings = (state: ReleaseState): readonly Binding[] =>
	[
		...navigationBindings,
		...bindingsByTab[state.tab](state),
		bind('logs', {hint: state.tab === 'record' && state.record.part === 'hooks'}),
		bind('events', {hint: state.tab === 'decision'}),
		bind('report', {hint: state.tab === 'decision'}),
		bindRollback(state, false),
		...getActionBindings(state),
		bindUndo(false),
		bind('reload'),
		...tabBindings,
		bind('back', {hint: true}),
	].filter(({verb}, index, all) => all.findIndex(other => other.verb === verb) === index);
