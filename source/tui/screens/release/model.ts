import type {ScreenContext} from '../../state/environment.ts';
import {releaseTabs, tabDigits, type ReleaseTab} from '../../state/intent.ts';
import {tonesByStatus, withTone, type TonedText} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen, type TabLabel} from '../../state/screen.ts';
import {createLoadingNotice, createNotice, type NoticeModel, type TextModel} from '../../state/text-pane.ts';
import {selectTextScreen} from '../../state/text-screen.ts';
import {getReleaseBindings} from './bindings.ts';
import {selectDrift} from './drift.ts';
import {selectHistory, type HistoryModel} from './history/model.ts';
import {buildRecordTabLines} from './record.ts';
import {selectSequence} from './sequence.ts';
import {
	createReleaseState,
	getLoadedRevisions,
	getSelectedRevision,
	type RecordPartTabName,
	type ReleaseState,
} from './state.ts';
import {selectTriage, type TriageModel} from './triage/select.ts';
import {selectValues, updateWithAnnotations, withoutFooter, type ValuesModel} from './values/model.ts';

export type ReleaseModel = {
	readonly kind: 'release';
	readonly body: TriageModel | HistoryModel | TextModel | ValuesModel | NoticeModel;
};

const tabLabels: Readonly<Record<ReleaseTab, string>> = {
	decision: 'Triage',
	history: 'History',
	drift: 'Drift',
	live: 'Live',
	values: 'Values',
	manifest: 'Manifest',
	hooks: 'Hooks',
	record: 'Record',
	sequence: 'Order',
};

const selectTabs = (state: ReleaseState): readonly TabLabel[] =>
	releaseTabs.map(tab => ({digit: tabDigits[tab], label: tabLabels[tab], current: tab === state.tab}));

const selectLoadingNotice = ({opened, release}: ReleaseState): NoticeModel =>
	createLoadingNotice(opened, `Loading release ${release.name}`);

const describeSelectedRevision = (state: ReleaseState): string => {
	const revision = getSelectedRevision(state);
	const count = getLoadedRevisions(state).length;
	const position =
		state.history.cursor === 0
			? count === 1
				? 'only revision'
				: 'latest'
			: `${state.history.cursor} before latest`;
	return `revision ${revision?.revision ?? '·'} (${position})`;
};

const recordPartTitles: Readonly<Record<RecordPartTabName, string>> = {
	values: 'Values',
	manifest: 'Manifest',
	hooks: 'Hooks',
};

const selectRecordPartTab = (
	state: ReleaseState,
	tab: RecordPartTabName,
	context: ScreenContext,
): ReleaseModel['body'] => {
	const {text, pane} = state[tab];
	if (getSelectedRevision(state) === null) {
		return createNotice('This release has no release records.', 'attention');
	}

	if (text.problem !== null || text.value === null) {
		return createLoadingNotice(text, 'Loading');
	}

	const title = tab === 'values' && state.computed ? 'Computed values' : recordPartTitles[tab];
	const titleSuffix = tab === 'values' ? (state.computed ? ': chart defaults included' : ': user-supplied') : '';
	const heading = `${title} of ${describeSelectedRevision(state)}${titleSuffix}`;
	const model = selectTextScreen({pane, lines: []}, withoutFooter(state, context), heading);
	const body = {...model, pane: {...model.pane, isYaml: true}};
	return tab === 'values' ? selectValues(state, body) : body;
};

const selectRecordTab = (state: ReleaseState, context: ScreenContext): ReleaseModel['body'] => {
	const revision = getSelectedRevision(state);
	if (revision === null) {
		return createNotice('This release has no release records.', 'attention');
	}

	const text = {pane: state.record, lines: buildRecordTabLines(revision)};
	return selectTextScreen(text, context, `Record of ${describeSelectedRevision(state)}`);
};

export const selectRelease = (state: ReleaseState, context: ScreenContext): ReleaseModel => {
	if (state.opened.value === null) {
		return {kind: 'release', body: selectLoadingNotice(state)};
	}

	switch (state.tab) {
		case 'decision': {
			return {kind: 'release', body: selectTriage(state, context) ?? selectLoadingNotice(state)};
		}

		case 'history': {
			return {kind: 'release', body: selectHistory(state, context) ?? selectLoadingNotice(state)};
		}

		case 'drift':
		case 'live': {
			return {kind: 'release', body: selectDrift(state, state.tab, context)};
		}

		case 'sequence': {
			return {kind: 'release', body: selectSequence(state, context)};
		}

		case 'record': {
			return {kind: 'release', body: selectRecordTab(state, context)};
		}

		default: {
			return {kind: 'release', body: selectRecordPartTab(state, state.tab, context)};
		}
	}
};

/** Falls back to the data from the release list until the history has loaded. */
const getLatestRevisionStatus = ({
	opened,
	row,
}: ReleaseState): {readonly revision: number | null; readonly status: string | null} => {
	const [newest] = opened.value?.history.revisions ?? [];
	return newest === undefined
		? {revision: row?.revision ?? null, status: row?.status ?? null}
		: {revision: newest.revision, status: newest.fault === null ? newest.status : 'unreadable'};
};

const selectReleaseTitle = (state: ReleaseState): TonedText | null => {
	const {revision, status} = getLatestRevisionStatus(state);
	return revision === null && status === null
		? null
		: withTone(
				`rev ${revision ?? '·'}${status === null ? '' : ` ${status}`}`,
				tonesByStatus[status ?? ''] ?? 'plain',
			);
};

export const releaseScreen: Screen<
	ReleaseState,
	ReleaseModel,
	Pick<ReleaseState, 'release' | 'row' | 'tab'> & {readonly revision?: number | null}
> = {
	open: ({release, row, tab, revision = null}) => ({
		...createReleaseState(release, row, tab),
		requestedRevision: revision,
	}),
	update: updateWithAnnotations,
	select: selectRelease,
	bindings: getReleaseBindings,
	helpTitle: ({tab}) => `${tabLabels[tab]} tab`,
	header: state => ({
		crumbs: getReleaseBreadcrumbs(state.release),
		title: selectReleaseTitle(state),
		loading: state.opened,
	}),
	tabs: selectTabs,
	isIncomplete: ({opened}) => (opened.value?.triage.unknown.length ?? 0) > 0,
	watches: ({release}) => release,
};
