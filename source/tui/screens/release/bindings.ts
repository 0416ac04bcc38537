import {optionToActionRequest} from '../../../actions/arguments.ts';
import {listActions} from '../../../actions/registry.ts';
import {formatNeeds} from '../../../triage/prerequisites.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import {uiVocabulary} from '../../keys/vocabulary.ts';
import {releaseTabs, type ReleaseTab} from '../../state/intent.ts';
import {getDriftBindings} from './drift.ts';
import {getLiveBindings} from './live/update.ts';
import {getComparedRevisions, getPreviousRevisionNumber} from './navigation.ts';
import {getRecordBindings} from './record/update.ts';
import {
	getLoadedRevisions,
	getLockedRevision,
	getSelectedFinding,
	getSelectedRevision,
	isWatchingLock,
	type ReleaseState,
} from './state.ts';
import {
	findSuggestedAction,
	getSelectedOption,
	getSelectedTriageLine,
	isLockQuestion,
	type TriageLine,
} from './triage/lines.ts';
import {openBlamedChange} from './triage/update.ts';

const tabBindings: readonly Binding[] = [
	bind('next-tab'),
	bind('previous-tab'),
	...releaseTabs.map(tab => bind(`tab-${tab}`)),
	...(['manifest', 'hooks', 'metadata', 'order'] as const).map(part => bind(`part-${part}`)),
];

const getLoadingReason = ({opened}: ReleaseState): string | null =>
	opened.value === null ? `the release ${opened.busy ? 'is still loading' : 'could not be loaded'}` : null;

/** Rollback and undo are bound separately, with their own hints and labels. */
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

function bindLockOverride(state: ReleaseState): Binding {
	const verdict = state.opened.value?.triage.verdict ?? 'none';
	const repeated = state.clientDeadOverride === null ? null : 'you already confirmed this';
	return bind('client-dead', {
		hint: isLockQuestion(state) || (verdict !== 'none' && verdict !== 'stale'),
		unavailable: getLockedRevision(state) === null ? 'the latest revision is not pending' : repeated,
	});
}

/** Skipping the watch keeps the preliminary diagnosis. */
const bindSkipWatch = (state: ReleaseState): Binding =>
	bind('skip-watch', {hint: true, unavailable: isWatchingLock(state) ? null : 'no watch is in progress'});

/** Binds Enter for the selected line of the Triage tab. */
const bindTriageEnter = (line: TriageLine | null): Binding => {
	switch (line?.kind) {
		case undefined: {
			return bind('open', {unavailable: 'nothing is selected'});
		}

		case 'upstream': {
			return bind('open', {hint: true, label: 'open this release'});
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
					: `this option requires ${formatNeeds(line.option.needs, uiVocabulary)}`;
			return bind('open', {
				hint: 'preview',
				label: 'preview the plan for this option',
				unavailable: hasPlan ? null : unavailable,
			});
		}
	}
};

/** While the release loads, the key is queued. */
function getNoDiffReason(state: ReleaseState): string | null {
	const isLoading = state.opened.value === null && state.opened.busy;
	return isLoading ? null : (getLoadingReason(state) ?? 'the history has no older revision');
}

function getTriageBindings(state: ReleaseState): readonly Binding[] {
	const finding = getSelectedFinding(state);
	const option = getSelectedOption(state);
	const singleItemReason =
		(state.opened.value?.triage.findings.length ?? 0) > 1 ? null : 'there are no other findings';
	const noFindingReason = finding === null ? 'there are no findings' : null;
	const noDiffReason = openBlamedChange(state) === null ? getNoDiffReason(state) : null;
	const noCommandReason = (option?.command ?? null) === null ? 'there is no command to copy' : null;
	return [
		bindTriageEnter(getSelectedTriageLine(state)),
		bindSkipWatch(state),
		bind('diff', {hint: true, label: 'show the blamed or latest change', unavailable: noDiffReason}),
		bind('logs', {hint: true}),
		bind('fold', {
			hint: 'all evidence',
			label: 'show all evidence and options',
			unavailable: getLoadingReason(state),
		}),
		bind('runbook', {hint: true, unavailable: noFindingReason}),
		bind('input', {hint: finding === null || finding.isNote === true ? 'paste an error' : false}),
		bind('copy', {hint: true, unavailable: noCommandReason}),
		bindLockOverride(state),
		bind('upstream', {unavailable: finding?.upstream ? null : 'no other release causes this finding'}),
		bind('next', {label: 'next finding', unavailable: singleItemReason}),
		bind('previous', {label: 'previous finding', unavailable: singleItemReason}),
		bind('evidence', {label: 'open the release record', unavailable: noFindingReason}),
	];
}

function bindDiff(state: ReleaseState): Binding {
	const previous = getPreviousRevisionNumber(state);
	return previous === null
		? bind('diff', {unavailable: getNoDiffReason(state)})
		: bind('diff', {label: `compare with revision ${previous}`});
}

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
		bindRollback(state, state.history.cursor === 0 ? true : 'roll back here'),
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
		bindDiff(state),
		bind('actions', {hint: true}),
		bind('events', {hint: state.tab === 'decision'}),
		bind('report', {hint: state.tab === 'decision'}),
		bindRollback(state, false),
		...getActionBindings(state),
		bind('undo', {label: 'list and restore backups of this release'}),
		bind('reload'),
		...tabBindings,
		bind('back', {hint: true}),
	].filter(({verb}, index, all) => all.findIndex(other => other.verb === verb) === index);
