/** Fits the lines of a diff to a width, for both front ends. It runs after redaction and never drops text. */
import {diffArrays} from 'diff';
import {sliceSafeText, type SafeText} from '../safe-text.ts';
import type {FieldLineDiff, LineDiff, LineStyle, TextLineDiff} from '../styled-line.ts';
import {getDisplayWidth, takeLeadingColumns} from '../text-layout.ts';

/** `isHighlighted` marks the words that differ from the other side. */
export type DiffSpan = {readonly text: SafeText; readonly style: LineStyle; readonly isHighlighted: boolean};

type Row = readonly DiffSpan[];

const minSideBySideColumns = 120;
const maxWordEdits = 100;
const tokenPattern = /[\p{L}\p{M}\p{N}]+|\s+|./gsu;

/** Only for redacted text, numbers and punctuation. */
const span = (text: string, style: LineStyle = 'plain', isHighlighted = false): DiffSpan => ({
	text: text as SafeText,
	style,
	isHighlighted,
});

const blank = (columns: number): DiffSpan => span(' '.repeat(Math.max(columns, 0)));

const measure = (row: Row): number => row.reduce((sum, {text}) => sum + getDisplayWidth(text), 0);

/** Highlights the changed words of both sides. A single character between two changes joins them. */
function highlightWords(before: SafeText | null, after: SafeText | null): readonly [Row, Row] {
	const runs =
		before === null || after === null
			? undefined
			: diffArrays(before.match(tokenPattern) ?? [], after.match(tokenPattern) ?? [], {
					maxEditLength: maxWordEdits,
				});
	if (runs === undefined) {
		return [[span(before ?? '', 'before')], [span(after ?? '', 'after')]];
	}

	const spans = runs.map(({value, added, removed}, index) => {
		const text = value.join('');
		const isBetween = text.length === 1 && index > 0 && index < runs.length - 1;
		return {added, removed, text, isHighlighted: added || removed || isBetween};
	});
	return [
		spans.filter(({added}) => !added).map(({text, isHighlighted}) => span(text, 'before', isHighlighted)),
		spans.filter(({removed}) => !removed).map(({text, isHighlighted}) => span(text, 'after', isHighlighted)),
	];
}

function sliceRow(row: Row, from: number, to: number): Row {
	let offset = 0;
	return row.flatMap(part => {
		const text = sliceSafeText(part.text, Math.max(from - offset, 0), Math.max(to - offset, 0));
		offset += part.text.length;
		return text === '' ? [] : [{...part, text}];
	});
}

/** Wraps `content` to the right of `lead`, after a space or separator if there is one near the edge. */
function wrap(lead: Row, content: Row, columns: number): readonly Row[] {
	const text = content.map(part => part.text).join('') as SafeText;
	const indent = measure(lead);
	const rows: Row[] = [];
	let from = 0;
	do {
		const rest = sliceSafeText(text, from);
		const head = takeLeadingColumns(rest, Math.max(columns - indent, 8));
		const atBreak = /^.*[ ,/]/su.exec(head)?.[0].length ?? 0;
		const length = head.length < rest.length && atBreak > head.length / 2 ? atBreak : Math.max(head.length, 1);
		rows.push([...(from === 0 ? lead : [blank(indent)]), ...sliceRow(content, from, from + length)]);
		from += length;
	} while (from < text.length);

	return rows;
}

const marks = {before: span('  - ', 'before'), after: span('  + ', 'after')};

function layOutField({name, nameWidth, before, after, note}: FieldLineDiff<SafeText>, columns: number): readonly Row[] {
	const [from, to] = highlightWords(before, after);
	const side = before === null ? 'after' : after === null ? 'before' : null;
	const lead = [side === null ? blank(4) : marks[side]];
	const label = span(`${name}: `, side ?? 'plain');
	const values = side === null ? [...from, span(' → ', 'quiet'), ...to] : side === 'before' ? from : to;
	const remark = note === null ? [] : [span(` (${note})`, 'attention')];
	// One column is kept free for the arrow's ASCII form.
	const fits = (row: Row): boolean => measure(row) < columns;
	const padding = blank(Number.isFinite(columns) ? nameWidth - name.length : 0);
	const inline = [[padding], []].map(pad => [...lead, label, ...pad, ...values, ...remark]).find(row => fits(row));
	if (inline !== undefined || side !== null) {
		return inline === undefined ? wrap(lead, [label, ...values, ...remark], columns) : [inline];
	}

	const heading = wrap(lead, [span(`${name}:`)], columns);
	const below = [blank(6), ...values];
	if (fits([...below, ...remark])) {
		return [...heading, [...below, ...remark]];
	}

	const sides = [...wrap([marks.before, blank(2)], from, columns), ...wrap([marks.after, blank(2)], to, columns)];
	return [
		...heading,
		...(fits(below) ? [below] : sides),
		...(note === null ? [] : wrap([blank(5)], remark, columns)),
	];
}

function layOutText(line: TextLineDiff<SafeText>, columns: number): readonly Row[] {
	const {before, after, isChanged, isIgnored, numberWidth} = line;
	const isMarked = isChanged && !isIgnored;
	const [from, to] = isMarked
		? highlightWords(before, after)
		: [[span(before ?? '', isIgnored ? 'quiet' : 'plain')], [span(after ?? '', isIgnored ? 'quiet' : 'plain')]];
	const layOutSide = (side: 'before' | 'after', width: number): readonly Row[] => {
		const mark = isMarked ? marks[side] : span(isChanged ? (side === 'before' ? '  < ' : '  > ') : '    ', 'quiet');
		const number = String(line[`${side}Number`] ?? '').padStart(numberWidth);
		const lead = numberWidth === 0 ? [mark] : [mark, span(`${number} │ `, 'quiet')];
		return line[side] === null ? [] : wrap(lead, side === 'before' ? from : to, width);
	};

	if (columns < minSideBySideColumns || !Number.isFinite(columns)) {
		return [...(isChanged ? layOutSide('before', columns) : []), ...layOutSide('after', columns)];
	}

	const half = Math.floor(columns / 2);
	const [left, right] = [layOutSide('before', half), layOutSide('after', half)];
	return Array.from({length: Math.max(left.length, right.length)}, (_, index) => {
		const [oldRow = [], newRow] = [left[index], right[index]];
		return newRow === undefined ? oldRow : [...oldRow, blank(half - measure(oldRow)), ...newRow];
	});
}

/** Returns the screen rows of a change. Texts are side by side if there is room. `columns` is infinite in a pipe. */
export const layOutDiff = (diff: LineDiff<SafeText>, columns: number): readonly Row[] =>
	diff.kind === 'field' ? layOutField(diff, columns) : layOutText(diff, columns);

const rowCounts = new WeakMap<LineDiff, {readonly columns: number; readonly count: number}>();

/** Scrolling asks for the same heights on every key. The text is only measured, so it need not be redacted. */
export function countDiffRows(diff: LineDiff, columns: number): number {
	if (rowCounts.get(diff)?.columns !== columns) {
		rowCounts.set(diff, {columns, count: layOutDiff(diff as LineDiff<SafeText>, columns).length});
	}

	return rowCounts.get(diff)!.count;
}

/** Wraps any other line of a diff below its indentation and marker. */
export function layOutPlainLine(text: SafeText, columns: number): readonly Row[] {
	const lead = /^ *(?:[+\-✔▲✖◆] +)?/u.exec(text)![0].slice(0, Math.floor(columns / 2));
	return wrap([span(lead)], [span(text.slice(lead.length))], columns);
}
