import {formatStateName, stateStyles} from '../../../health/release-state.ts';
import {parseTimestamp} from '../../../shared/time.ts';
import type {LogFacts, Triage} from '../../../triage/types.ts';
import type {LoadedRelease} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {releaseTabs, type ReleaseTab, listReleaseTabs} from '../../state/intent.ts';
import {statusIcons, tonesByStatus, withTone, type TonedText} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen, type TabLabel} from '../../state/screen.ts';
import {createLoadingNotice, createNotice, type NoticeModel, type TextModel} from '../../state/text-pane.ts';
import {getReleaseBindings} from './bindings.ts';
import {selectDrift} from './drift.ts';
import {selectHistory, type HistoryModel} from './history/model.ts';
import {selectLive, type LiveModel} from './live/select.ts';
import {selectRecord, type RecordModel} from './record/select.ts';
import {createReleaseState, getRecordSource, type ReleaseState} from './state.ts';
import {selectTriage, type TriageModel} from './triage/select.ts';
import {updateRelease} from './update.ts';

export type ReleaseModel = TriageModel | HistoryModel | LiveModel | TextModel | RecordModel | NoticeModel;

const tabLabels: Readonly<Record<ReleaseTab, string>> = {
	decision: 'Triage',
	history: 'History',
	live: 'Live',
	drift: 'Drift',
	record: 'Record',
};

const selectTabs = (state: ReleaseState): readonly TabLabel[] =>
	listReleaseTabs(state.release).map(tab => ({
		digit: String(releaseTabs.indexOf(tab) + 1),
		label: tabLabels[tab],
		current: tab === state.tab,
	}));

const selectorsByTab: Readonly<
	Record<ReleaseTab, (state: ReleaseState, context: ScreenContext) => ReleaseModel | null>
> = {
	decision: selectTriage,
	history: selectHistory,
	live: selectLive,
	drift: selectDrift,
	record(state, context) {
		const source = getRecordSource(state);
		return source === null
			? createNotice('This release has no release records.', 'attention')
			: selectRecord(state.record, source, context);
	},
};

export const selectRelease = (state: ReleaseState, context: ScreenContext): ReleaseModel =>
	(state.opened.value && selectorsByTab[state.tab](state, context)) ??
	createLoadingNotice(state.opened, `Loading release ${state.release.name}`);

/** Falls back to the data from the release list until the history has loaded. */
const selectReleaseTitle = ({release, opened, row}: ReleaseState): TonedText | null => {
	if (release.standIn !== undefined) {
		return release.standIn.type === 'application' ? withTone('Argo CD') : null;
	}

	const newest = opened.value?.history.revisions[0];
	const {revision = null, status: stored = null} = newest ?? row ?? {};
	const status = newest?.decodeError ? 'unreadable' : stored;
	return revision === null && status === null
		? null
		: withTone(
				`rev ${revision ?? '·'}${status === null ? '' : ` ${status}`}`,
				tonesByStatus[status ?? ''] ?? 'plain',
			);
};

function selectVerdict({state: {name}}: Triage): TonedText {
	const {glyph, tone} = stateStyles[name];
	const label = `${glyph === null ? '·' : statusIcons[glyph]} ${formatStateName(name)}`;
	return withTone(label, tone);
}

const hourMs = 3_600_000;

/** Its findings quote ages in minutes, and a lock can become stale without any change in the cluster. */
const isRecentIncident = ({triage, history, serverTime}: LoadedRelease): boolean =>
	triage.findings.length > 0 &&
	(serverTime ?? Infinity) - (parseTimestamp(history.revisions[0]?.created ?? null) ?? 0) < hourMs;

export const releaseScreen: Screen<
	ReleaseState,
	ReleaseModel,
	Pick<ReleaseState, 'release'> &
		Partial<Pick<ReleaseState, 'row' | 'tab'>> & {readonly revision?: number | null; readonly log?: LogFacts}
> = {
	open: ({release, row = null, tab = 'decision', revision = null, log = null}) => ({
		...createReleaseState(release, row, tab),
		requestedRevision: revision,
		log,
	}),
	update: updateRelease,
	select: selectRelease,
	bindings: getReleaseBindings,
	helpTitle: ({tab}) => `${tabLabels[tab]} tab`,
	header: state => ({
		crumbs: getReleaseBreadcrumbs(state.release),
		title: selectReleaseTitle(state),
		verdict: state.opened.value && selectVerdict(state.opened.value.triage),
		loading: state.opened,
	}),
	tabs: selectTabs,
	// The list does not watch single workloads.
	needsRefresh: ({release, opened: {value}}) =>
		value !== null &&
		(release.standIn?.type === 'resources' || value.triage.unknown.length > 0 || isRecentIncident(value)),
	watches: ({release}) => release,
};
