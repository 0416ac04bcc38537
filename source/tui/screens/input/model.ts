import {capitalize, formatCount, joinWithAnd} from '../../../shared/format.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {InspectedInput, ReleaseName, UserInput} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {flash, type Question} from '../../state/intent.ts';
import {
	getReleaseBreadcrumbs,
	nextState,
	withIntents,
	type Screen,
	type ScreenEvent,
	type ScreenUpdate,
} from '../../state/screen.ts';
import {bindPaneKeys, createLoadingNotice, createNotice} from '../../state/text-pane.ts';
import {
	createTextScreenState,
	selectTextScreen,
	updateTextScreen,
	withLines,
	type TextScreenState,
	type TextScreenModel,
} from '../../state/text-screen.ts';

type InputState = TextScreenState<InspectedInput> & {readonly kind: 'input'; readonly input: UserInput};

export const inputQuestion: Question = {
	id: 'input',
	title: 'Explain a Helm error, or decode a release Secret',
	lines: ["Paste Helm's output, or a Secret's YAML, payload or name. Or type the path of a file."],
	steps: [{prompt: 'paste or file:', expected: null}],
};

const formatRelease = (release: ReleaseName): string => getReleaseBreadcrumbs(release).join('/');

const listReleases = ({text: {value}}: InputState): readonly ReleaseName[] =>
	value === null || value.kind === 'records' ? [] : value.releases;

/** A name has nothing to come back to, so its release replaces this screen. */
function openRelease(state: InputState, release: ReleaseName): ScreenUpdate<InputState> {
	const value = state.text.value!;
	const opening = {kind: 'open-release', release} as const;
	return value.kind === 'log'
		? withIntents(state, {...opening, tab: 'decision', log: value.log})
		: withIntents(
				state,
				{kind: 'back'},
				{...opening, tab: 'record', revision: value.kind === 'name' ? value.revision : null},
			);
}

function chooseRelease(state: InputState): ScreenUpdate<InputState> {
	const releases = listReleases(state);
	const choices = releases.map(release => ({
		value: formatRelease(release),
		label: formatRelease(release),
		detail: '',
	}));
	return releases.length === 1
		? openRelease(state, releases[0]!)
		: withIntents(state, {kind: 'picker', id: 'release', choices, current: null});
}

function updateInput(before: InputState, event: ScreenEvent, context: ScreenContext): ScreenUpdate<InputState> {
	if (event.kind === 'answer') {
		return openRelease(
			before,
			listReleases(before).find(release => formatRelease(release) === event.texts[0])!,
		);
	}

	if (event.kind === 'verb' && event.verb === 'open') {
		return chooseRelease(before);
	}

	if (event.kind === 'changed') {
		return nextState(before);
	}

	const update = updateTextScreen(before, event, context, {
		request: {use: 'inspect-input', input: before.input},
		layout: loaded => withLines(loaded, loaded.text.value?.kind === 'log' ? loaded.text.value.lines : []),
	});
	const {state} = update;
	const {value} = state.text;
	if (value === null || value === before.text.value || value.kind === 'log') {
		return update;
	}

	return value.kind === 'name'
		? chooseRelease(state)
		: withIntents(
				state,
				{kind: 'back'},
				{kind: 'open-pasted', histories: value.histories},
				flash(value.warnings.join(' '), 'wrong'),
			);
}

function selectBody(state: InputState, context: ScreenContext): TextScreenModel {
	const {value} = state.text;
	const names = joinWithAnd(
		listReleases(state).map(release => formatRelease(release)),
		3,
	);
	if (value?.kind !== 'log') {
		return value === null
			? createLoadingNotice(state.text, 'Reading the input')
			: createNotice(`Press Enter to choose among ${names}.`, 'plain');
	}

	const {name, findings} = value.log;
	const next =
		names === ''
			? 'Open the release and paste its error there to check it against the cluster.'
			: `Press Enter to check ${names} against the cluster and see the options.`;
	return selectTextScreen(
		state,
		context,
		findings.length === 0 ? capitalize(name) : `${formatCount(findings.length, 'error')} in ${name}`,
		findings.length === 0 ? null : next,
	);
}

export const inputScreen: Screen<InputState, TextScreenModel, UserInput> = {
	open: ({text, release}) => ({kind: 'input', input: {text, release}, ...createTextScreenState()}),
	update: updateInput,
	select: selectBody,
	bindings: state => [
		...navigationBindings,
		bind('open', {
			hint: state.text.value?.kind === 'log' ? 'triage with this error' : 'choose',
			label: 'open the release',
			unavailable: listReleases(state).length === 0 ? 'the input names no release' : null,
		}),
		...bindPaneKeys(state.pane),
		bind('back', {hint: true}),
	],
	helpTitle: () => 'explanation',
	header: () => ({crumbs: ['explain']}),
};
