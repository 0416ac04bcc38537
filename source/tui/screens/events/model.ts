import type {ReleaseEvent, ReleaseListing} from '../../../health/release-pods.ts';
import {formatCount} from '../../../shared/format.ts';
import {formatAge} from '../../../shared/time.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import {getReleaseBreadcrumbs, nextState, type Screen} from '../../state/screen.ts';
import {bindPaneKeys, createLoadingNotice, createNotice} from '../../state/text-pane.ts';
import {
	createTextScreenState,
	selectTextScreen,
	updateTextScreen,
	withLines,
	type TextScreenState,
	type TextScreenModel,
} from '../../state/text-screen.ts';

type EventsState = TextScreenState<ReleaseListing<ReleaseEvent>> & {
	readonly kind: 'events';
	readonly release: ReleaseName;
	/** Limits the events to these resources, given as `Kind/name`. The first one owns the others. */
	readonly about: readonly string[] | null;
};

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

function getSelectedEvents({text: {value}, about: names}: EventsState): EventsState['text']['value'] {
	return (
		value && {
			...value,
			items: value.items.filter(({about}) => names?.includes(`${about.kind}/${about.name}`) ?? true),
		}
	);
}

function selectBody(state: EventsState, context: ScreenContext): TextScreenModel {
	const {problem} = state.text;
	const value = getSelectedEvents(state);
	const subject = state.about?.[0] ?? state.release.name;
	if (value === null) {
		return createLoadingNotice(state.text, 'Loading events');
	}

	if (value.items.length === 0) {
		return value.notChecked.length === 0
			? createNotice(`No events for ${subject}.`, 'plain', 'By default, Kubernetes keeps events for one hour.')
			: createNotice(`Cannot read the events of ${subject}.`, 'attention', value.notChecked.join('; '));
	}

	const warnings = value.items.filter(({isWarning}) => isWarning).length;
	const title = `${formatCount(warnings, 'warning')}, ${formatCount(value.items.length - warnings, 'normal event')}${state.about === null ? '' : ` for ${subject}`}`;
	return selectTextScreen(state, context, title, problem?.message ?? 'Warnings first, then newest first');
}

export const eventsScreen: Screen<
	EventsState,
	TextScreenModel,
	Pick<EventsState, 'release'> & {readonly about?: readonly string[]}
> = {
	open: ({release, about = null}) => ({kind: 'events', release, about, ...createTextScreenState()}),
	update(state, event, context) {
		const isWidened = event.kind === 'verb' && event.verb === 'all';
		const layout = (loaded: EventsState): EventsState =>
			withLines(loaded, formatEvents(getSelectedEvents(loaded)!));
		return isWidened
			? nextState(layout({...state, about: null}))
			: updateTextScreen(state, event, context, {request: {use: 'list-events', input: state.release}, layout});
	},
	select: selectBody,
	bindings: ({pane, about, text}) => [
		...navigationBindings,
		...(about === null || text.value === null
			? []
			: [bind('all', {hint: 'whole release', label: 'show all events of the release'})]),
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
	needsRefresh: ({text}) => (text.value?.notChecked.length ?? 0) > 0,
	watches: ({release}) => release,
};
