import type {ReleaseEvent, ReleaseListing} from '../../../health/release-pods.ts';
import {formatCount} from '../../../shared/format.ts';
import {formatAge} from '../../../shared/time.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {notLoaded} from '../../state/loading.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {
	bindPaneKeys,
	createLoadingNotice,
	createNotice,
	emptyPane,
	type NoticeModel,
	type TextModel,
} from '../../state/text-pane.ts';
import {selectTextScreen, updateTextScreen, withLines, type TextScreenState} from '../../state/text-screen.ts';

type EventsState = TextScreenState<ReleaseListing<ReleaseEvent>> & {
	readonly kind: 'events';
	readonly release: ReleaseName;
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

function selectBody(state: EventsState, context: ScreenContext): EventsModel['body'] {
	const {value, problem} = state.text;
	if (value === null) {
		return createLoadingNotice(state.text, 'Loading events');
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
	const title = `${formatCount(warnings, 'warning')}, ${formatCount(value.items.length - warnings, 'normal event')}`;
	return selectTextScreen(state, context, title, problem?.message ?? 'Warnings first, then newest first');
}

export const eventsScreen: Screen<EventsState, EventsModel, Pick<EventsState, 'release'>> = {
	open: ({release}) => ({kind: 'events', release, text: notLoaded, lines: [], pane: {...emptyPane, wrap: true}}),
	update: (state, event, context) =>
		updateTextScreen(state, event, context, {
			request: {use: 'list-events', key: 'events', mode: 'latest', input: state.release},
			layout: loaded => withLines(loaded, formatEvents(loaded.text.value!)),
		}),
	select: (state, context) => ({kind: 'events', body: selectBody(state, context)}),
	bindings: ({pane}) => [
		...navigationBindings,
		...bindPaneKeys(pane),
		bind('reload', {hint: true}),
		bind('back', {hint: true}),
	],
	helpTitle: () => 'events',
	header: ({release, text}) => ({
		crumbs: getReleaseBreadcrumbs(release),
		title: withTone('events', 'accent'),
		loading: text,
	}),
	isIncomplete: ({text}) => (text.value?.notChecked.length ?? 0) > 0,
	watches: ({release}) => release,
};
