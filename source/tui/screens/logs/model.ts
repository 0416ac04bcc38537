import type {ReleaseContainer, ReleaseListing} from '../../../health/release-pods.ts';
import type {LogSource} from '../../../health/types.ts';
import {formatCount} from '../../../shared/format.ts';
import {bind, navigationBindings, type Binding, type KeyCommand} from '../../keys/table.ts';
import type {EffectEvent, EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {applyEffectReport, notLoaded, type LoadState} from '../../state/loading.ts';
import {withTone, type Tone} from '../../state/model.ts';
import {
	getReleaseBreadcrumbs,
	nextState,
	withIntents,
	type Screen,
	type ScreenEvent,
	type ScreenUpdate,
} from '../../state/screen.ts';
import {
	createLoadingNotice,
	bindPaneKeys,
	createNotice,
	emptyPane,
	handleTextScreenCommand,
	searchPane,
	selectPane,
	setPaneLines,
	type NoticeModel,
} from '../../state/text-pane.ts';
import {getMaxScrollTop, getTextViewport, type TextPane} from '../../state/text-rows.ts';
import type {TextScreenModel} from '../../state/text-screen.ts';
import {getNextScope, listOthers, maxMergedContainers, type LogScope} from './scope.ts';

/** `owners` lists the workloads or hooks to show first, as `Kind/name`. `pod` takes precedence. */
type LogsInput = {readonly release: ReleaseName; readonly owners?: readonly string[]; readonly pod?: string | null};

type LogsState = Required<LogsInput> & {
	readonly kind: 'logs';
	readonly containers: LoadState<ReleaseListing<ReleaseContainer>>;
	readonly selected: ReleaseContainer | null;
	readonly scope: LogScope;
	/** Whether to show the current run if the previous one has no log. Off once the user chooses a run. */
	readonly canFallBack: boolean;
	readonly canFollow: boolean;
	readonly isFollowing: boolean;
	readonly log: LoadState<readonly string[]>;
	readonly pane: TextPane;
};

type LogsUpdate = ScreenUpdate<LogsState>;
const formatName = ({pod, container}: ReleaseContainer): string => `${pod}/${container}`;

const getId = (container: ReleaseContainer): string => `${container.namespace}/${formatName(container)}`;

const describeContainer = ({owner, isHook, isInit, state, restarts}: ReleaseContainer): string =>
	[
		state,
		...(restarts === 0 ? [] : [formatCount(restarts, 'restart')]),
		...(isInit ? ['init container'] : []),
		isHook ? `hook ${owner}` : owner,
	].join(' · ');

const requestContainers = ({release}: LogsState): EffectRequest => ({use: 'list-containers', input: release});

const listMerged = ({scope, containers}: LogsState, selected: ReleaseContainer): readonly ReleaseContainer[] =>
	listOthers(scope, selected, containers.value?.items ?? []);

function followLog(state: LogsState, selected: ReleaseContainer): LogsUpdate {
	const toSource = ({namespace, pod, container}: ReleaseContainer, previous: boolean): LogSource => ({
		namespace,
		pod,
		container,
		previous,
	});
	const others = listMerged(state, selected)
		.slice(0, maxMergedContainers - 1)
		// A container that never restarted has only its current run.
		.map(other => toSource(other, selected.previous && other.restarts > 0));
	return nextState({...state, isFollowing: state.canFollow}, [
		{use: 'read-log', input: {source: toSource(selected, selected.previous), others, follow: state.canFollow}},
	]);
}

const showContainer = (state: LogsState, selected: ReleaseContainer | undefined, canFallBack = true): LogsUpdate =>
	selected === undefined
		? nextState(state)
		: followLog(
				{...state, selected, canFallBack, log: notLoaded, pane: setPaneLines({...state.pane, left: 0}, [])},
				selected,
			);

const pause = (state: LogsState): LogsUpdate =>
	state.isFollowing && state.log.value !== null
		? withIntents({...state, isFollowing: false}, {kind: 'stop', use: 'read-log'})
		: nextState(state);

const scrollToEnd = (pane: TextPane, context: ScreenContext): TextPane => ({
	...pane,
	top: getMaxScrollTop(pane, getTextViewport(context)),
});

function handleContainers(state: LogsState, containers: LogsState['containers']): LogsUpdate {
	const {selected, owners} = state;
	if (containers.value === null || containers.value === state.containers.value) {
		return nextState({...state, containers});
	}

	const {items} = containers.value;
	if (selected === null) {
		return showContainer(
			{...state, containers},
			items.find(({pod}) => pod === state.pod) ?? items.find(({owner}) => owners.includes(owner)) ?? items[0],
		);
	}

	const current = items.find(item => getId(item) === getId(selected)) ?? selected;
	return nextState({...state, containers, selected: {...current, previous: selected.previous}});
}

function handleLog(
	state: LogsState,
	{report}: Extract<EffectEvent, {use: 'read-log'}>,
	context: ScreenContext,
): LogsUpdate {
	const log = applyEffectReport(state.log, report, context.now);
	const updated = {...state, log, isFollowing: state.isFollowing && log.busy};
	if (log.value === null || log.value === state.log.value) {
		return nextState(updated);
	}

	if (log.value.length > 0) {
		return nextState({
			...updated,
			canFallBack: false,
			pane: scrollToEnd(setPaneLines(state.pane, log.value), context),
		});
	}

	// The lines of a deleted pod stay on screen: they cannot be read again.
	return state.canFallBack && state.selected?.previous === true
		? showContainer(state, {...state.selected, previous: false})
		: nextState(updated);
}

function handleCommand(state: LogsState, verb: KeyCommand, context: ScreenContext): LogsUpdate {
	const {selected, release} = state;
	const items = state.containers.value?.items ?? [];
	if (verb === 'events') {
		return withIntents(state, {kind: 'open-events', release});
	}

	if (selected === null) {
		return verb === 'reload'
			? nextState(state, [requestContainers(state)])
			: (handleTextScreenCommand(state, [], verb, context) ?? nextState(state));
	}

	switch (verb) {
		case 'container': {
			const choices = items.map(item => ({
				value: getId(item),
				label: formatName(item),
				detail: describeContainer(item),
			}));
			return withIntents(state, {kind: 'picker', id: 'container', choices, current: getId(selected)});
		}

		case 'next':
		case 'previous': {
			const index = items.findIndex(item => getId(item) === getId(selected));
			return showContainer(state, items.at((index + (verb === 'next' ? 1 : -1)) % items.length));
		}

		case 'previous-container': {
			return showContainer(state, {...selected, previous: !selected.previous}, false);
		}

		case 'merge': {
			return showContainer({...state, scope: getNextScope(state.scope, selected, items)}, selected, false);
		}

		case 'follow': {
			return state.isFollowing ? pause(state) : followLog(state, selected);
		}

		case 'reload': {
			const update = followLog(state, selected);
			return {...update, effects: [...update.effects, requestContainers(state)]};
		}

		default: {
			const update = handleTextScreenCommand(state, [], verb, context) ?? nextState(state);
			const {top, match} = update.state.pane;
			return top < state.pane.top || match !== state.pane.match ? pause(update.state) : update;
		}
	}
}

function updateLogs(state: LogsState, event: ScreenEvent, context: ScreenContext): LogsUpdate {
	switch (event.kind) {
		case 'opened':
		case 'changed': {
			return nextState(state, state.containers.busy ? [] : [requestContainers(state)]);
		}

		case 'effect': {
			if (event.event.use === 'list-containers') {
				return handleContainers(state, applyEffectReport(state.containers, event.event.report, context.now));
			}

			return event.event.use === 'read-log' ? handleLog(state, event.event, context) : nextState(state);
		}

		case 'verb': {
			return handleCommand(state, event.verb, context);
		}

		case 'answer': {
			return showContainer(
				state,
				state.containers.value?.items.find(item => getId(item) === event.texts[0]),
			);
		}

		case 'filtered': {
			return pause({...state, pane: searchPane(state.pane, event.text, getTextViewport(context))});
		}

		default: {
			return nextState(state.isFollowing ? {...state, pane: scrollToEnd(state.pane, context)} : state);
		}
	}
}

export function getLogLineTone(line: string): Tone {
	if (/\b(?:error|fatal|panic|exception)\b/iu.test(line)) {
		return 'bad';
	}

	return /\bwarn(?:ing)?\b/iu.test(line) ? 'attention' : 'plain';
}

function selectNotice({containers, selected, log, release}: LogsState): NoticeModel {
	const problem = log.problem ?? containers.problem;
	if (problem !== null || containers.value === null || (selected !== null && log.value === null)) {
		return createLoadingNotice({problem}, 'Loading logs');
	}

	if (selected !== null) {
		return createNotice(
			`No logs for ${selected.previous ? 'the previous run of ' : ''}${formatName(selected)}`,
			'attention',
			`${describeContainer(selected)}. Press e for events, or C for another container.`,
		);
	}

	const {notChecked} = containers.value;
	return notChecked.length > 0
		? createNotice(`Cannot find the pods of ${release.name}.`, 'attention', notChecked.join('; '))
		: createNotice(
				`${release.name} has no pods.`,
				'attention',
				'Press e for events, which can show why pods were deleted or not created.',
			);
}

function formatTitle(state: LogsState, selected: ReleaseContainer): string {
	const count = listMerged(state, selected).length + 1;
	const run = selected.previous ? ' (previous run)' : '';
	if (count === 1) {
		return formatName(selected) + run;
	}

	const limit = count > maxMergedContainers ? `${maxMergedContainers} of ` : '';
	const subject = state.scope === 'pod' ? selected.pod : selected.owner;
	return `${subject}, ${limit}${count} containers${selected.previous ? ' (previous run of those that restarted)' : ''}`;
}

function selectBody(state: LogsState, context: ScreenContext): TextScreenModel {
	const {selected, log, containers} = state;
	if (selected === null || state.pane.lines.length === 0) {
		return selectNotice(state);
	}

	const pane = selectPane(
		state.isFollowing ? scrollToEnd(state.pane, context) : state.pane,
		getTextViewport(context),
	);
	const isMerged = listMerged(state, selected).length > 0;
	const status =
		log.value?.length === 0
			? 'The container was deleted or restarted. These were its last lines.'
			: [...(containers.value?.notChecked ?? []), isMerged ? 'merged by time' : describeContainer(selected)].join(
					' · ',
				);
	return {
		kind: 'text',
		title: formatTitle(state, selected),
		where: state.canFollow ? `${state.isFollowing ? 'following' : 'paused'} · ${pane.where}` : pane.where,
		aside: log.problem?.message ?? status,
		pane,
		tones: pane.lines.map(line => getLogLineTone(line)),
	};
}

const mergeHints: Readonly<Record<LogScope, string>> = {
	container: 'one container',
	pod: 'whole pod',
	workload: 'all replicas',
};

function bindMerge({scope, selected, containers}: LogsState): Binding {
	const next = selected === null ? scope : getNextScope(scope, selected, containers.value?.items ?? []);
	return bind('merge', {hint: mergeHints[next], unavailable: next === scope ? 'there is no other container' : null});
}

function getBindings(state: LogsState): readonly Binding[] {
	const {selected, isFollowing, canFollow, pane} = state;
	const unavailable = selected === null ? 'no container was found' : null;
	return [
		...navigationBindings,
		bind('container', {hint: true, unavailable}),
		bindMerge(state),
		bind('previous-container', {hint: selected?.previous === true ? 'current' : true, unavailable}),
		bind('follow', {
			hint: isFollowing ? 'pause' : true,
			unavailable: canFollow ? unavailable : 'logs in local files do not change',
		}),
		bind('events', {hint: true}),
		...bindPaneKeys(pane),
		bind('next', {label: 'next container', unavailable}),
		bind('previous', {label: 'previous container in the list', unavailable}),
		bind('reload'),
		bind('back', {hint: true}),
	];
}

export const logsScreen: Screen<LogsState, TextScreenModel, LogsInput> = {
	open: ({release, owners = [], pod = null}, {backend}) => ({
		kind: 'logs',
		release,
		owners,
		pod,
		containers: notLoaded,
		selected: null,
		scope: 'container',
		canFallBack: true,
		canFollow: backend !== 'folder',
		isFollowing: false,
		log: notLoaded,
		pane: {...emptyPane, wrap: true},
	}),
	update: updateLogs,
	select: selectBody,
	bindings: getBindings,
	helpTitle: () => 'logs',
	header: ({release}) => ({crumbs: getReleaseBreadcrumbs(release), title: withTone('logs', 'accent')}),
	watches: ({release}) => release,
};
