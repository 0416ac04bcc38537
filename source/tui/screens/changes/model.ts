import type {ChangePhrase} from '../../../diff/revision-changes.ts';
import {formatOutcome, type FleetChanges, type RevisionChange} from '../../../report/changes.ts';
import {formatCount} from '../../../shared/format.ts';
import {formatShortDuration, formatUtcTime} from '../../../shared/time.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {toReleaseName} from '../../state/intent.ts';
import {updateListScreen} from '../../state/list-actions.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import type {Tone} from '../../state/model.ts';
import {
	getReleaseBreadcrumbs,
	nextState,
	type Screen,
	type ScreenEvent,
	type ScreenUpdate,
} from '../../state/screen.ts';
import {clampListPosition, initialListPosition, type ListPosition} from '../../state/scroll.ts';
import {createLoadingNotice, createNotice, type NoticeModel} from '../../state/text-pane.ts';

type ChangesState = {
	readonly kind: 'changes';
	/** The release that was selected in the list. */
	readonly release: ReleaseName | null;
	readonly isAround: boolean;
	/** An index into `windowHours`. */
	readonly window: number;
	readonly listed: LoadState<FleetChanges>;
	readonly position: ListPosition;
};

type ChangeRow = Readonly<Record<'time' | 'release' | 'outcome' | 'writer', string>> & {
	readonly changes: readonly ChangePhrase[];
	readonly tone: Tone;
	readonly current: boolean;
};

export type ChangeListModel = {
	readonly kind: 'list';
	readonly title: string;
	readonly warning: string;
	readonly rows: readonly ChangeRow[];
};

type ChangesModel = ChangeListModel | NoticeModel;

const windowHours = [0.25, 1, 6, 24, 7 * 24, 30 * 24];

const getWindowSeconds = ({window}: ChangesState): number => windowHours[window]! * 3600;

/** The heading and each revision take two lines. */
const getPageSize = ({height}: ScreenContext): number => Math.max(1, Math.floor(height / 2) - 1);

const getRevisions = ({listed}: ChangesState): readonly RevisionChange[] => listed.value?.revisions ?? [];

const requestChanges = (state: ChangesState, {location}: ScreenContext): EffectRequest => ({
	use: 'list-changes',
	input: {
		namespace: location.allNamespaces || state.isAround ? null : location.namespace,
		since: getWindowSeconds(state),
		around: state.isAround ? state.release : null,
	},
});

function updateChanges(state: ChangesState, event: ScreenEvent, context: ScreenContext): ScreenUpdate<ChangesState> {
	const load = (query: Partial<ChangesState>): ScreenUpdate<ChangesState> => {
		const next = {...state, ...query, listed: notLoaded, position: initialListPosition};
		return nextState(next, [requestChanges(next, context)]);
	};

	const verb = event.kind === 'verb' ? event.verb : null;
	if (verb === 'next' || verb === 'previous') {
		return load({window: state.window + (verb === 'next' ? 1 : -1)});
	}

	if (verb === 'changes') {
		return load({isAround: !state.isAround});
	}

	const selected = getRevisions(state)[state.position.cursor] ?? null;
	return updateListScreen(state, event, context, {
		opens: selected && {
			kind: 'open-release',
			release: toReleaseName(selected),
			tab: 'history',
			revision: selected.revision,
		},
		text: null,
		request: requestChanges(state, context),
		listIds: ({revisions}) => revisions.map(({namespace, name, revision}) => `${namespace}/${name}@${revision}`),
		pageSize: getPageSize(context),
	});
}

function selectBody(state: ChangesState, context: ScreenContext): ChangesModel {
	const {value, problem, progress} = state.listed;
	if (value === null || problem !== null) {
		return createLoadingNotice(state.listed, progress?.what ?? 'reading release records');
	}

	const {revisions, anchor, notChecked} = value;
	const duration = formatShortDuration(getWindowSeconds(state));
	const title = `${formatCount(revisions.length, 'change')} in the ${anchor === null ? `last ${duration}` : `${duration} before ${anchor}`}`;
	if (revisions.length === 0) {
		return createNotice(`${title}.`, 'plain', [...notChecked, 'Press ] for a longer window.'].join(' '));
	}

	const {cursor, top} = clampListPosition(state.position, revisions.length, getPageSize(context));
	return {
		kind: 'list',
		title,
		warning: notChecked.join(' '),
		rows: revisions
			.slice(top, top + getPageSize(context))
			.map((item, index) => ({
				time: formatUtcTime(item.time),
				release: `${getReleaseBreadcrumbs(item).join('/')} rev ${item.revision ?? '?'}`,
				outcome: formatOutcome(item.outcome),
				tone: item.outcome === 'succeeded' ? 'fine' : item.outcome === 'failed' ? 'bad' : 'attention',
				writer: `by ${item.writer ?? 'unknown'}`,
				changes: item.changes.length === 0 ? [{text: 'no changes'}] : item.changes,
				current: top + index === cursor,
			})),
	};
}

export const changesScreen: Screen<ChangesState, ChangesModel, Pick<ChangesState, 'release'>> = {
	open: ({release}) => ({
		kind: 'changes',
		release: release && toReleaseName(release),
		isAround: false,
		window: 1,
		listed: notLoaded,
		position: initialListPosition,
	}),
	update: updateChanges,
	select: selectBody,
	bindings: state => [
		...navigationBindings,
		bind('open', {
			hint: 'history',
			label: 'open the revision in its history',
			unavailable: getRevisions(state).length === 0 ? 'no revision is selected' : null,
		}),
		bind('next', {
			hint: 'longer',
			label: 'show a longer time window',
			unavailable: state.window === windowHours.length - 1 ? 'this is the longest window' : null,
		}),
		bind('previous', {
			hint: 'shorter',
			label: 'show a shorter time window',
			unavailable: state.window === 0 ? 'this is the shortest window' : null,
		}),
		bind('changes', {
			hint: state.isAround ? 'until now' : `around ${state.release?.name ?? 'a release'}`,
			label: 'end the window when the release broke, or now',
			unavailable: state.release === null ? 'no release was selected in the list' : null,
		}),
		bind('reload'),
		bind('back', {hint: true}),
	],
	helpTitle: () => 'changes',
	header: ({listed}) => ({crumbs: ['changes'], loading: listed}),
};
