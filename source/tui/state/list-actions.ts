import type {KeyCommand} from '../keys/table.ts';
import type {EffectReport, EffectRequest} from './effect.ts';
import type {ScreenContext} from './environment.ts';
import {copyToClipboard, type Intent} from './intent.ts';
import {applyEffectReport, type LoadState} from './loading.ts';
import {isReloadEvent, nextState, withIntents, type ScreenEvent, type ScreenUpdate} from './screen.ts';
import {clampListPosition, moveCursor, type ListPosition} from './scroll.ts';

type ListScreen<Value> = {
	/** The screen's only effect. */
	readonly request: EffectRequest;
	/** Identifies each item, so that the selection survives a reload. */
	readonly listIds: (value: Value) => readonly string[];
	readonly pageSize: number;
	/** The intent that opens the selected item, and the text to copy for it. */
	readonly opens: Intent | null;
	readonly text: string | null;
};

/** Loads and navigates a list whose items can be opened or copied. */
export const updateListScreen = <Value, State extends {readonly position: ListPosition}>(
	state: State & {readonly listed: LoadState<Value>},
	event: ScreenEvent,
	{now}: ScreenContext,
	{request, listIds, pageSize, opens, text}: ListScreen<Value>,
): ScreenUpdate<State> => {
	if (isReloadEvent(event)) {
		return nextState(state, [request]);
	}

	const getIds = ({value}: LoadState<Value>): readonly string[] => (value === null ? [] : listIds(value));
	const {position} = state;
	if (event.kind === 'verb') {
		const intents: Partial<Record<KeyCommand, Intent | null>> = {
			open: opens,
			copy: text === null ? null : copyToClipboard(text),
			back: {kind: 'back'},
		};
		const intent = intents[event.verb];
		const moved = moveCursor(position, event.verb, getIds(state.listed).length, pageSize);
		return intent ? withIntents(state, intent) : nextState({...state, position: moved ?? position});
	}

	const listed =
		event.kind === 'effect'
			? applyEffectReport(state.listed, event.event.report as EffectReport<Value>, now)
			: state.listed;
	const ids = getIds(listed);
	const index = ids.indexOf(getIds(state.listed)[position.cursor] ?? '');
	const cursor = index === -1 ? position.cursor : index;
	return nextState({...state, listed, position: clampListPosition({...position, cursor}, ids.length, pageSize)});
};
