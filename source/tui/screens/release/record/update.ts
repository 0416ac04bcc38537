import {getRecordCacheKey} from '../../../../kubernetes/object-metadata.ts';
import {formatCount} from '../../../../shared/format.ts';
import {bind, type Binding, type KeyCommand} from '../../../keys/table.ts';
import type {EffectEvent} from '../../../state/effect.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import type {Intent, Question} from '../../../state/intent.ts';
import {applyEffectReport, notLoaded} from '../../../state/loading.ts';
import type {RecordPart, RecordRequest} from '../../../state/record.ts';
import {nextState, withIntents, type ScreenEvent, type ScreenUpdate} from '../../../state/screen.ts';
import {bindPaneKeys, handlePaneCommand, searchPane, setPaneText} from '../../../state/text-pane.ts';
import {getTextViewport, type TextPane, type Viewport} from '../../../state/text-rows.ts';
import {describeSavedFile} from '../report.ts';
import {
	getPaneContext,
	getRecordPane,
	getVisiblePart,
	hasValueDetails,
	listRecordParts,
	type RecordSource,
	type RecordState,
} from './state.ts';

type RecordUpdate = ScreenUpdate<RecordState>;

const withPane = (state: RecordState, pane: TextPane): RecordState => ({
	...state,
	panes: {...state.panes, [getVisiblePart(state)]: pane},
});

/** Loads the selected part unless it is already shown. */
export function ensureRecordText(state: RecordState, source: RecordSource): RecordUpdate {
	const {history, revision} = source;
	const part = listRecordParts(source).includes(state.part) ? state.part : 'metadata';
	const request = {
		history,
		revision,
		part,
		isAlternate: state.alternates.includes(part),
		isRevealed: state.isRevealed && part !== 'order' && part !== 'metadata',
	};
	const before = state.request;
	const {object} = revision.record;
	const isSameSubject =
		before?.part === part &&
		before.isAlternate === request.isAlternate &&
		before.isRevealed === request.isRevealed &&
		before.revision.record.object.name === object.name;
	// The order shows the progress of a deploy, so it changes even if the record does not.
	const isCurrent =
		isSameSubject &&
		(part === 'order' || source.isPasted
			? before.history === history
			: getRecordCacheKey(before.revision.record.object) === getRecordCacheKey(object));
	return isCurrent
		? nextState(state)
		: nextState({...state, request, text: isSameSubject ? state.text : notLoaded}, [
				{use: 'read-part', input: request},
			]);
}

const fileExtensions: Readonly<Partial<Record<RecordPart, string>>> = {
	values: 'yaml',
	manifest: 'yaml',
	hooks: 'yaml',
	json: 'json',
};

function askForPath({history, revision, part, isRevealed}: RecordRequest): Intent {
	// The name comes from a release record, which could contain a path.
	const name = history.release.name.replaceAll(/[^\w-]/gu, '-');
	return {
		kind: 'ask',
		question: {
			id: 'save',
			title: `Save this text, with secrets ${isRevealed ? 'in clear text' : 'hidden'}`,
			lines: [
				isRevealed
					? 'Only you can read the file. An existing file is never overwritten.'
					: 'Helm cannot use a redacted file. To save the real values, press Escape and then x.',
			],
			steps: [{prompt: 'file:', expected: null}],
		},
		suggestion: `${name}-v${revision.revision ?? 0}-${part}${isRevealed ? '' : '-redacted'}.${fileExtensions[part] ?? 'txt'}`,
	};
}

const revealQuestion: Question = {
	id: 'reveal',
	title: 'Show the secrets of this release in clear text?',
	lines: ['The journal records each part that you view. Leaving this tab hides them again.'],
	steps: [{prompt: 'Type y to reveal:', expected: 'y'}],
};

function handleCommand(
	state: RecordState,
	source: RecordSource,
	verb: KeyCommand,
	viewport: Viewport,
): RecordUpdate | null {
	const part = getVisiblePart(state);
	switch (verb) {
		case 'next-part':
		case 'previous-part': {
			const parts = listRecordParts(source);
			const index = parts.indexOf(part) + (verb === 'next-part' ? 1 : -1);
			return ensureRecordText({...state, part: parts.at(index % parts.length)!}, source);
		}

		case 'all': {
			const others = state.alternates.filter(other => other !== part);
			return ensureRecordText(
				{...state, alternates: state.alternates.includes(part) ? others : [...others, part]},
				source,
			);
		}

		case 'reveal': {
			return state.isRevealed
				? ensureRecordText({...state, isRevealed: false}, source)
				: withIntents(state, {kind: 'ask', question: revealQuestion});
		}

		case 'copy': {
			const {text = '', isRevealed = false} = state.text.value ?? {};
			const lines = formatCount(getRecordPane(state).lines.length, 'line');
			const notice = `Copied ${lines}, with secrets ${isRevealed ? 'in clear text' : 'hidden'}.`;
			return withIntents(state, {kind: 'copy', text, notice, isRevealed});
		}

		case 'save': {
			return state.request === null ? nextState(state) : withIntents(state, askForPath(state.request));
		}

		case 'filter': {
			return withIntents(state, {kind: 'filter', text: getRecordPane(state).query});
		}

		default: {
			const pane = handlePaneCommand(getRecordPane(state), verb, viewport);
			return pane === null ? null : nextState(withPane(state, pane));
		}
	}
}

function handleEffect(state: RecordState, event: EffectEvent, now: number): RecordUpdate | null {
	switch (event.use) {
		case 'read-part': {
			const text = applyEffectReport(state.text, event.report, now);
			return nextState(
				text.value === null || text.value === state.text.value
					? {...state, text}
					: withPane({...state, text}, setPaneText(getRecordPane(state), text.value.text)),
			);
		}

		case 'annotate-values': {
			return nextState({...state, annotations: applyEffectReport(state.annotations, event.report, now)});
		}

		case 'save-part': {
			return withIntents(state, ...describeSavedFile(event.report, 'ctrl-s'));
		}

		default: {
			return null;
		}
	}
}

function handleEvent(
	state: RecordState,
	source: RecordSource,
	event: ScreenEvent,
	context: ScreenContext,
): RecordUpdate | null {
	const viewport = getTextViewport(getPaneContext(state, source, context));
	switch (event.kind) {
		case 'verb': {
			return handleCommand(state, source, event.verb, viewport);
		}

		case 'effect': {
			return handleEffect(state, event.event, context.now);
		}

		case 'filtered': {
			return nextState(withPane(state, searchPane(getRecordPane(state), event.text, viewport)));
		}

		case 'answer': {
			const {request} = state;
			if (event.question === 'save' && request !== null) {
				return nextState(state, [{use: 'save-part', input: {...request, path: event.texts[0] ?? ''}}]);
			}

			return event.question === 'reveal' ? ensureRecordText({...state, isRevealed: true}, source) : null;
		}

		default: {
			return null;
		}
	}
}

/**
 * Returns null for an event that does not concern the record. The values are annotated again whenever their text or the
 * selected line changes.
 */
export function updateRecord(
	before: RecordState,
	source: RecordSource,
	event: ScreenEvent,
	context: ScreenContext,
): RecordUpdate | null {
	const update = handleEvent(before, source, event, context);
	if (update === null) {
		return null;
	}

	const {state, effects, intents} = update;
	const {value} = state.text;
	const {cursor} = getRecordPane(state);
	const {revision} = source.revision;
	const isSameText = value === before.text.value;
	if (
		value === null ||
		revision === null ||
		!hasValueDetails(state, source) ||
		(isSameText && cursor === getRecordPane(before).cursor)
	) {
		return update;
	}

	const marks = isSameText ? state.annotations.value?.marks : undefined;
	const input = {history: source.history, revision, text: value.text, line: cursor ?? 0};
	return nextState(
		{...state, annotations: {...notLoaded, value: marks === undefined ? null : {marks, details: null}}},
		[...effects, {use: 'annotate-values', input}],
		intents,
	);
}

const alternateHints: Readonly<Partial<Record<RecordPart, readonly [string, string]>>> = {
	values: ['computed values', 'user values'],
	order: ['uninstall order', 'deploy order'],
};

export function getRecordBindings(state: RecordState): readonly Binding[] {
	const part = getVisiblePart(state);
	const alternate = alternateHints[part]?.[Number(state.alternates.includes(part))];
	const unavailable = state.text.value === null ? 'there is no text yet' : null;
	// The arrow keys come first, so they switch the part, and h and l scroll.
	return [
		{...bind('next-part', {hint: 'part'}), keys: ['right', '>']},
		{...bind('previous-part'), keys: ['left', '<']},
		bind('reveal', {hint: state.isRevealed ? 'hide' : true}),
		bind('copy', {hint: 'copy', label: 'copy this part', unavailable}),
		bind('save', {hint: true, unavailable}),
		...bindPaneKeys(getRecordPane(state)).map(binding => ({
			...binding,
			keys: binding.keys.slice(0, 1),
			hint: binding.verb === 'wrap' ? null : binding.hint,
		})),
		...(alternate === undefined ? [] : [bind('all', {hint: alternate, label: `show the ${alternate}`})]),
	];
}
