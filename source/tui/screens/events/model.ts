import type {ReleaseEvent, ReleaseListing} from '../../../health/release-pods.ts';
import {formatCount} from '../../../shared/format.ts';
import {formatAge} from '../../../shared/time.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {applyEffectReport, notLoaded, type LoadState} from '../../state/loading.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import {
	getReleaseBreadcrumbs,
	nextState,
	type Screen,
	type ScreenEvent,
	type ScreenUpdate,
} from '../../state/screen.ts';
import {
	bindPaneKeys,
	createNotice,
	emptyPane,
	handleTextScreenCommand,
	searchPane,
	selectPane,
	setPaneLines,
	type NoticeModel,
	type TextModel,
} from '../../state/text-pane.ts';
import {getTextViewport, type TextPane} from '../../state/text-rows.ts';

type EventsState = {
	readonly kind: 'events';
	readonly release: ReleaseName;
	readonly events: LoadState<ReleaseListing<ReleaseEvent>>;
	readonly lines: readonly TonedText[];
	readonly pane: TextPane;
};

type EventsModel = {readonly kind: 'events'; readonly body: TextModel | NoticeModel};

const formatEvents = ({items, notChecked, now}: ReleaseListing<ReleaseEvent>): readonly TonedText[] => [
	...notChecked.map(text => withTone(`Not checked: ${text}`, 'attention')),
	...items
		.toSorted((a, b) => Number(b.isWarning) - Number(a.isWarning))
		.flatMap(({isWarning, reason, about, time, at, count, message}) => {
			const when =
				time === null || now === null ? (time ?? 'time unknown') : formatAge(at, Math.max(now, at), 'sentence');
			return [
				withTone(
					`${isWarning ? '▲' : '·'} ${reason}  ${about.kind}/${about.name}  ${when}${count > 1 ? `, ${count} times` : ''}`,
					isWarning ? 'attention' : 'strong',
				),
				withTone(`    ${message}`),
			];
		}),
];

function updateEvents(state: EventsState, event: ScreenEvent, context: ScreenContext): ScreenUpdate<EventsState> {
	const reload = nextState(state, [{use: 'list-events', key: 'events', mode: 'latest', input: state.release}]);
	switch (event.kind) {
		case 'opened':
		case 'changed': {
			return state.events.busy ? nextState(state) : reload;
		}

		case 'effect': {
			const events =
				event.event.use === 'list-events'
					? applyEffectReport(state.events, event.event.report, context.now)
					: state.events;
			if (events.value === null || events.value === state.events.value) {
				return nextState({...state, events});
			}

			const lines = formatEvents(events.value);
			return nextState({
				...state,
				events,
				lines,
				pane: setPaneLines(
					state.pane,
					lines.map(({text}) => text),
					{keep: true},
				),
			});
		}

		case 'filtered': {
			return nextState({...state, pane: searchPane(state.pane, event.text, getTextViewport(context))});
		}

		case 'verb': {
			return event.verb === 'reload' ? reload : handleTextScreenCommand(state, [], event.verb, context);
		}

		default: {
			return nextState(state);
		}
	}
}

function selectBody(state: EventsState, context: ScreenContext): EventsModel['body'] {
	const {value, problem} = state.events;
	if (value === null) {
		return problem === null ? createNotice('Loading events …') : createNotice(problem.message, 'bad', problem.hint);
	}

	if (value.items.length === 0) {
		return value.notChecked.length === 0
			? createNotice(
					`No events for ${state.release.name}.`,
					'plain',
					'By default, Kubernetes keeps events for one hour.',
				)
			: createNotice(
					`Cannot read the events of ${state.release.name}.`,
					'attention',
					value.notChecked.join('; '),
				);
	}

	const warnings = value.items.filter(({isWarning}) => isWarning).length;
	const pane = selectPane(state.pane, getTextViewport(context));
	return {
		kind: 'text',
		title: `${formatCount(warnings, 'warning')}, ${formatCount(value.items.length - warnings, 'normal event')}`,
		where: pane.where,
		aside: problem?.message ?? 'Warnings first, then newest first',
		pane,
		tones: state.lines.slice(pane.top, pane.top + pane.lines.length).map(({tone}) => tone),
	};
}

export const eventsScreen: Screen<EventsState, EventsModel, Pick<EventsState, 'release'>> = {
	open: ({release}) => ({kind: 'events', release, events: notLoaded, lines: [], pane: {...emptyPane, wrap: true}}),
	update: updateEvents,
	select: (state, context) => ({kind: 'events', body: selectBody(state, context)}),
	bindings: ({pane}) => [
		...navigationBindings,
		...bindPaneKeys(pane),
		bind('reload', {hint: true}),
		bind('back', {hint: true}),
	],
	helpTitle: () => 'events',
	header: ({release, events}) => ({
		crumbs: getReleaseBreadcrumbs(release),
		title: withTone('events', 'accent'),
		loading: events,
	}),
	watches: ({release}) => release,
};
