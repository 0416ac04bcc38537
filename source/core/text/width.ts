import stringWidth from 'string-width';
import {joinShown, repeatShown, words, type Shown} from './shown.ts';

const segmenter = new Intl.Segmenter();
const ascii = /^[\u{20}-\u{7E}]*$/v;

/** ASCII and the symbols used by the UI. Each is one column wide and never combines with another. */
const narrow = /^[\u{20}-\u{7E}·…›←↑→↓⋮⏎─│┌┐└┘├┤┬┴┼╪▏▲▴▸▾◂◆○◷✔✖⟨⟩]*$/v;
const space = words(' ');
const ellipsis = words('…');

const isNarrow = (text: string): boolean => narrow.test(text);

/** Measures one line in terminal columns. Wide characters count as two and combining marks as zero. */
export const widthOf = (text: string): number => isNarrow(text) ? text.length : stringWidth(text);

export const graphemesOf = (text: string): string[] => ascii.test(text)
	? [...text]
	: Array.from(segmenter.segment(text), ({segment}) => segment);

/** Returns the longest prefix that fits in `columns`. */
export const headOf = (text: Shown, columns: number): Shown => {
	if (ascii.test(text)) {
		return text.slice(0, Math.max(0, columns)) as Shown;
	}

	let head = '';
	let width = 0;
	for (const grapheme of graphemesOf(text)) {
		width += widthOf(grapheme);
		if (width > columns) {
			break;
		}

		head += grapheme;
	}

	return head as Shown;
};

/** Returns the longest suffix that fits in `columns`. */
export const tailOf = (text: Shown, columns: number): Shown => {
	const graphemes = graphemesOf(text);
	let start = graphemes.length;
	let width = 0;
	while (start > 0) {
		width += widthOf(graphemes[start - 1] ?? '');
		if (width > columns) {
			break;
		}

		start--;
	}

	return graphemes.slice(start).join('') as Shown;
};

/** Truncates text to `columns` and ends it with `…`. */
export const cut = (text: Shown, columns: number): Shown => {
	if (widthOf(text) <= columns) {
		return text;
	}

	return columns < 1 ? words('') : joinShown([headOf(text, columns - 1), ellipsis]);
};

/** Keeps both ends, which are the most informative parts of paths and breadcrumbs. */
export const cutMiddle = (text: Shown, columns: number): Shown => {
	if (widthOf(text) <= columns) {
		return text;
	}

	if (columns < 3) {
		return cut(text, columns);
	}

	const head = headOf(text, Math.floor((columns - 1) / 2));
	return joinShown([head, ellipsis, tailOf(text, columns - 1 - widthOf(head))]);
};

/** Pads or truncates text to exactly `columns`. A wide character that does not fit is replaced by padding. */
export const fit = (text: Shown, columns: number, align: 'left' | 'right' = 'left'): Shown => {
	const shortened = cut(text, columns);
	const padding = repeatShown(space, columns - widthOf(shortened));
	return joinShown(align === 'left' ? [shortened, padding] : [padding, shortened]);
};
