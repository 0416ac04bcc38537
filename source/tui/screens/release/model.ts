import {tabDigits, tabs, type Tab} from '../../state/intent.ts';
import {toned, type Tone, type Toned} from '../../state/model.ts';
import {textRoom} from '../../state/pane-rows.ts';
import {releaseCrumbs, type Screen, type TabLabel} from '../../state/screen.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {said, type SaidModel, type TextModel} from '../../state/text-model.ts';
import {selectPane} from '../../state/text-pane.ts';
import {releaseBindings} from './bindings.ts';
import {selectDecision, type DecisionModel} from './decision/model.ts';
import {selectDrift} from './drift/model.ts';
import {selectHistory, type HistoryModel} from './history/model.ts';
import {recordText} from './record.ts';
import {chosenRevision, initialRelease, isPartTab, revisionsOf, type PartTabName, type ReleaseState} from './state.ts';
import {updateRelease} from './update.ts';

export type ReleaseModel = {
	readonly kind: 'release';
	readonly body: DecisionModel | HistoryModel | TextModel | SaidModel;
};

const labels: Readonly<Record<Tab, string>> = {
	decision: 'Triage', history: 'History', drift: 'Drift', live: 'Live', values: 'Values', manifest: 'Manifest', hooks: 'Hooks', record: 'Record',
};

const selectTabs = (state: ReleaseState): readonly TabLabel[] => tabs.map(tab => ({digit: tabDigits[tab], label: labels[tab], current: tab === state.tab}));

const unread = (state: ReleaseState): SaidModel => {
	const {problem} = state.opened;
	return problem === null ? said(`Loading release ${state.release.name} …`) : said(problem.message, 'bad', problem.hint);
};

const which = (state: ReleaseState): string => {
	const revision = chosenRevision(state);
	const count = revisionsOf(state).length;
	const place = state.history.cursor === 0 ? (count === 1 ? 'only revision' : 'latest') : `${state.history.cursor} before latest`;
	return `revision ${revision?.revision ?? '·'} (${place})`;
};

const partTitles: Readonly<Record<PartTabName, string>> = {values: 'Values', manifest: 'Manifest', hooks: 'Hooks'};

const selectPart = (state: ReleaseState, tab: PartTabName, surroundings: Surroundings): ReleaseModel['body'] => {
	const {text, pane} = state[tab];
	if (chosenRevision(state) === null) {
		return said('This release has no release records.', 'attention');
	}

	if (text.problem !== null) {
		return said(text.problem.message, 'bad', text.problem.hint);
	}

	if (text.value === null) {
		return said('Loading …');
	}

	const title = tab === 'values' && state.computed ? 'Computed values' : partTitles[tab];
	const aside = tab === 'values' ? (state.computed ? ': chart defaults included' : ': user-supplied') : '';
	const model = selectPane(pane, textRoom(surroundings));
	return {
		kind: 'text', title: `${title} of ${which(state)}${aside}`, where: text.busy ? 'loading …' : model.where, aside: null, pane: model, tones: null,
	};
};

const selectRecord = (state: ReleaseState, surroundings: Surroundings): ReleaseModel['body'] => {
	const revision = chosenRevision(state);
	if (revision === null) {
		return said('This release has no release records.', 'attention');
	}

	const room = textRoom(surroundings);
	const model = selectPane(state.record, room);
	return {
		kind: 'text', title: `Record of ${which(state)}`, where: model.where, aside: null, pane: model, tones: recordText(revision).slice(model.top, model.top + room.height).map(({tone}) => tone),
	};
};

export const selectRelease = (state: ReleaseState, surroundings: Surroundings): ReleaseModel => {
	if (state.opened.value === null) {
		return {kind: 'release', body: unread(state)};
	}

	switch (state.tab) {
		case 'decision': {
			return {kind: 'release', body: selectDecision(state, surroundings) ?? unread(state)};
		}

		case 'history': {
			return {kind: 'release', body: selectHistory(state, surroundings) ?? unread(state)};
		}

		case 'drift':
		case 'live': {
			return {kind: 'release', body: selectDrift(state, state.tab, surroundings)};
		}

		case 'record': {
			return {kind: 'release', body: selectRecord(state, surroundings)};
		}

		default: {
			return {kind: 'release', body: isPartTab(state.tab) ? selectPart(state, state.tab, surroundings) : unread(state)};
		}
	}
};

const statusTones: Readonly<Record<string, Tone>> = {
	deployed: 'fine', failed: 'bad', 'pending-install': 'bad', 'pending-upgrade': 'bad', 'pending-rollback': 'bad', uninstalling: 'bad', uninstalled: 'gone', unreadable: 'odd',
};

/** Falls back to the data from the release list until the history has loaded. */
const newestOf = ({opened, row}: ReleaseState): {readonly revision: number | null; readonly status: string | null} => {
	const [newest] = opened.value?.history.revisions ?? [];
	return newest === undefined
		? {revision: row?.revision ?? null, status: row?.status ?? null}
		: {revision: newest.revision, status: newest.fault === null ? newest.status : 'unreadable'};
};

const headerTitle = (state: ReleaseState): Toned | null => {
	const {revision, status} = newestOf(state);
	return revision === null && status === null ? null : toned(`revision ${revision ?? '·'}${status === null ? '' : `, ${status}`}`, statusTones[status ?? ''] ?? 'plain');
};

export const releaseScreen: Screen<ReleaseState, ReleaseModel, Pick<ReleaseState, 'release' | 'row' | 'tab'> & {readonly revision?: number | null}> = {
	open: ({release, row, tab, revision = null}) => ({...initialRelease(release, row, tab), requestedRevision: revision}),
	update: updateRelease,
	select: selectRelease,
	bindings: releaseBindings,
	helpTitle: ({tab}) => `${labels[tab]} tab`,
	header: state => ({crumbs: releaseCrumbs(state.release), title: headerTitle(state), loading: state.opened}),
	tabs: selectTabs,
};
