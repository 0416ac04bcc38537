/** Adds marks and a footer about the selected value to the text of the Values tab. */
import {formatCount} from '../../../../shared/format.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {applyEffectReport, notLoaded} from '../../../state/loading.ts';
import {nextState, type ScreenEvent, type ScreenUpdate} from '../../../state/screen.ts';
import type {TextModel} from '../../../state/text-pane.ts';
import {getSelectedRevision, type ReleaseState} from '../state.ts';
import {updateRelease} from '../update.ts';

export type ValuesModel = {readonly kind: 'values'; readonly text: TextModel; readonly details: readonly string[]};

/** Includes a blank row above the details. */
export const footerRows = 5;

export const withoutFooter = ({tab}: ReleaseState, context: ScreenContext): ScreenContext =>
	tab === 'values' ? {...context, height: context.height - footerRows} : context;

/** Annotates the values again whenever their text or the selected line changes, by whichever key. */
export const updateWithAnnotations = (
	before: ReleaseState,
	event: ScreenEvent,
	context: ScreenContext,
): ScreenUpdate<ReleaseState> => {
	if (event.kind === 'effect' && event.event.use === 'annotate-values') {
		return nextState({
			...before,
			annotations: applyEffectReport(before.annotations, event.event.report, context.now),
		});
	}

	const update = updateRelease(before, event, withoutFooter(before, context));
	const {state, effects, intents} = update;
	const {text, pane} = state.values;
	const history = state.opened.value?.history;
	const revision = getSelectedRevision(state)?.revision ?? null;
	const isSameText = text.value === before.values.text.value;
	if (
		text.value === null ||
		history === undefined ||
		revision === null ||
		(isSameText && pane.cursor === before.values.pane.cursor)
	) {
		return update;
	}

	const marks = isSameText ? state.annotations.value?.marks : undefined;
	const input = {history, revision, text: text.value.text, line: pane.cursor ?? 0};
	return nextState(
		{...state, annotations: {...notLoaded, value: marks === undefined ? null : {marks, details: null}}},
		[...effects, {use: 'annotate-values', key: 'annotations', mode: 'latest', input}],
		intents,
	);
};

export const selectValues = ({annotations: {value, problem}}: ReleaseState, text: TextModel): ValuesModel => {
	const {lines, top} = text.pane;
	const marks = lines.map((_, index) => value?.marks.get(top + index));
	const count = value?.marks.size ?? 0;
	return {
		kind: 'values',
		text: {
			...text,
			aside: count === 0 ? null : `${formatCount(count, 'mistake')} marked`,
			pane: {
				...text.pane,
				lines: lines.map((line, index) => (marks[index] === undefined ? line : `${line}  # ${marks[index]}`)),
			},
			tones: marks.map(mark => (mark === undefined ? 'plain' : 'attention')),
		},
		details: value?.details ?? [problem?.message ?? 'Checking this value …'],
	};
};
