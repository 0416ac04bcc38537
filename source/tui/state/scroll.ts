import type {KeyCommand} from '../keys/table.ts';
import {keepModalOpen, closeModal, type ModalEvent, type ModalUpdate} from './screen.ts';

/** The indexes of the selected line and the first visible line. */
export type ListPosition = {readonly cursor: number; readonly top: number};

export const initialListPosition: ListPosition = {cursor: 0, top: 0};

export const clamp = (value: number, low: number, high: number): number => Math.max(low, Math.min(value, high));

/** Clamps a position so that the cursor is in range and visible, and the last page is full. */
export const clampListPosition = ({cursor, top}: ListPosition, count: number, height: number): ListPosition => {
	const rows = Math.max(height, 1);
	const clampedCursor = clamp(cursor, 0, Math.max(count - 1, 0));
	const maxTop = Math.max(count - rows, 0);
	return {cursor: clampedCursor, top: clamp(clamp(top, clampedCursor - rows + 1, clampedCursor), 0, maxTop)};
};

/** Returns the distance in lines, or null if the command is not vertical navigation. Pages overlap by one line. */
export const getScrollDistance = (verb: KeyCommand, count: number, height: number): number | null => {
	const page = Math.max(height - 1, 1);
	const distances: Partial<Record<KeyCommand, number>> = {
		down: 1,
		up: -1,
		'page-down': page,
		'page-up': -page,
		first: -count,
		last: count,
	};
	return distances[verb] ?? null;
};

/** Returns null if the command is not vertical navigation. */
export const moveCursor = (
	position: ListPosition,
	verb: KeyCommand,
	count: number,
	height: number,
): ListPosition | null => {
	const lines = getScrollDistance(verb, count, height);
	return lines === null ? null : clampListPosition({...position, cursor: position.cursor + lines}, count, height);
};

/** Scrolls content that has no cursor. Returns null if the command is not vertical navigation. */
export const moveScrollTop = (top: number, verb: KeyCommand, count: number, height: number): number | null => {
	const lines = getScrollDistance(verb, count, height);
	return lines === null ? null : clamp(top + lines, 0, Math.max(count - height, 0));
};

/** The update of a modal that only scrolls. */
export function updateScrollingModal<State extends {readonly top: number}>(
	state: State,
	event: ModalEvent,
	count: number,
	height: number,
): ModalUpdate<State> {
	if (event.kind !== 'verb') {
		return keepModalOpen(state);
	}

	const top = moveScrollTop(state.top, event.verb, count, height) ?? state.top;
	return event.verb === 'back' ? closeModal(state) : keepModalOpen({...state, top});
}
