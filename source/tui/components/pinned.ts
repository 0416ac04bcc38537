import {shown} from '../../core/text/shown.ts';
import {blankLine, gap, line, piece, type LineSpec} from './piece.ts';

/** Only `middle` scrolls. `focus` is the index of the line to keep visible and defaults to the first selected line. */
type Pinned = {
	readonly top: readonly LineSpec[];
	readonly middle: readonly LineSpec[];
	readonly bottom: readonly LineSpec[];
	readonly focus?: number;
	/** Whether to put a blank line above `bottom` when there is room. */
	readonly spaced: boolean;
};

/** The number of lines kept visible below the focused line. */
const context = 3;

/** Returns the index of the first visible line. It stays 0 until the focus nears the bottom of the viewport. */
const windowTop = (focus: number, count: number, height: number): number => Math.max(0, Math.min(focus - Math.max(height - 1 - context, Math.floor(height / 2)), count - height));

const more = (count: number): LineSpec => line(gap(3), piece(shown`⋮ ${count} more`, 'quiet'));

/** Returns the visible lines. Unless focused, the first and last are replaced by a count of the hidden lines. */
const cutMiddle = (middle: readonly LineSpec[], focus: number, space: number): readonly LineSpec[] => {
	const from = windowTop(focus, middle.length, space);
	const visible = middle.slice(from, from + space);
	const below = middle.length - from - space;
	return visible.map((spec, index) => {
		const free = space > 2 && from + index !== focus;
		if (index === 0 && from > 0 && free) {
			return more(from + 1);
		}

		return index === space - 1 && below > 0 && free ? more(below + 1) : spec;
	});
};

/**
 * Pins the top and bottom sections so that the diagnosis and warnings are always visible. The middle section scrolls
 * around its focused line when it does not fit.
 */
export const pinnedLines = ({
	top, middle, bottom, focus = Math.max(middle.findIndex(({selected}) => selected === true), 0), spaced,
}: Pinned, height: number): LineSpec[] => {
	const room = Math.max(height - top.length - bottom.length, 0);
	const between = middle.length <= room
		? [...middle, ...spaced && middle.length < room && middle.length > 0 ? [blankLine] : []]
		: cutMiddle(middle, focus, room);
	return [...top, ...between, ...bottom].slice(0, height);
};
