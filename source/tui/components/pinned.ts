import {safeText} from '../../core/text/shown.ts';
import {blankLine, gap, line, piece, type LineSpec} from './piece.ts';

/** Only `middle` scrolls. `focus` is the index of the line to keep visible and defaults to the first selected line. */
type PinnedLayout = {
	readonly top: readonly LineSpec[];
	readonly middle: readonly LineSpec[];
	readonly bottom: readonly LineSpec[];
	readonly focus?: number;
	/** Whether to put a blank line above `bottom` when there is room. */
	readonly spaced: boolean;
};

/** The number of lines kept visible below the focused line. */
const scrollMarginRows = 3;

/** Returns the index of the first visible line. It stays 0 until the focus nears the bottom of the viewport. */
const getScrollOffset = (focus: number, count: number, height: number): number => Math.max(0, Math.min(focus - Math.max(height - 1 - scrollMarginRows, Math.floor(height / 2)), count - height));

const renderOverflowCount = (count: number): LineSpec => line(gap(3), piece(safeText`⋮ ${count} more`, 'quiet'));

/** Returns the visible lines. Unless focused, the first and last are replaced by a count of the hidden lines. */
const clipToViewport = (middle: readonly LineSpec[], focus: number, height: number): readonly LineSpec[] => {
	const from = getScrollOffset(focus, middle.length, height);
	const visible = middle.slice(from, from + height);
	const hiddenBelow = middle.length - from - height;
	return visible.map((spec, index) => {
		const isReplaceable = height > 2 && from + index !== focus;
		if (index === 0 && from > 0 && isReplaceable) {
			return renderOverflowCount(from + 1);
		}

		return index === height - 1 && hiddenBelow > 0 && isReplaceable ? renderOverflowCount(hiddenBelow + 1) : spec;
	});
};

/**
 * Pins the top and bottom sections so that the diagnosis and warnings are always visible. The middle section scrolls
 * around its focused line when it does not fit.
 */
export const renderPinnedLayout = ({
	top, middle, bottom, focus = Math.max(middle.findIndex(({selected}) => selected === true), 0), spaced,
}: PinnedLayout, height: number): LineSpec[] => {
	const availableRows = Math.max(height - top.length - bottom.length, 0);
	const visibleMiddle = middle.length <= availableRows
		? [...middle, ...spaced && middle.length < availableRows && middle.length > 0 ? [blankLine] : []]
		: clipToViewport(middle, focus, availableRows);
	return [...top, ...visibleMiddle, ...bottom].slice(0, height);
};
