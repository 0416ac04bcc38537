import {measurePieces, type LineSpec} from './span.ts';

/** Zero-based cell coordinates. */
export type MouseEvent = {readonly action: 'click' | 'up' | 'down'; readonly x: number; readonly y: number};

/**
 * Switches reporting of buttons on or off. A terminal without the SGR format (1006) sends the legacy one, which has a
 * fixed length only while its UTF-8 variant (1005) is off.
 */
export const buildMouseSequence = (isEnabled: boolean): string =>
	isEnabled ? '\u{1B}[?1005l\u{1B}[?1000h\u{1B}[?1006h' : '\u{1B}[?1006l\u{1B}[?1000l';

const sequencePattern = new RegExp(
	[
		String.raw`(?<paste>\u{1B}\[200~.*?\u{1B}\[201~)`,
		// `ESC [ < 0 ; 36 ; 10 M`. A release ends with `m`.
		String.raw`\u{1B}\[<(?<sgr>[\d;-]*)(?<final>[Mm])`,
		// `ESC [ M` and one byte each for the button, column and row.
		String.raw`\u{1B}\[M(?<legacy>.{3})`,
		String.raw`(?<incomplete>\u{1B}(?:\[(?:M.*|<[\d;-]*|20{0,2}|200~.*)?)?$)`,
	].join('|'),
	'gsu',
);

const legacyOffset = 32;

const actionsByButton: Readonly<Record<number, MouseEvent['action']>> = {0: 'click', 64: 'up', 65: 'down'};

/** The legacy format ends at column 223. A click beyond it has no usable position, and the wheel needs none. */
function toMouseEvents([button = -1, column = 0, row = 0]: readonly number[]): readonly MouseEvent[] {
	const action = actionsByButton[button];
	const isOutside = action === 'click' && (column < 1 || row < 1);
	return action === undefined || isOutside ? [] : [{action, x: column - 1, y: row - 1}];
}

type ExtractedInput = {
	readonly events: readonly MouseEvent[];
	readonly keys: string;
	/** The start of what may be a report or a paste, to put before the next input. */
	readonly pending: string;
};

/** Removes the mouse reports from terminal input that has one character per byte. Pasted text stays as it is. */
export function extractMouseReports(bytes: string): ExtractedInput {
	const events: MouseEvent[] = [];
	let keys = '';
	let pending = '';
	let offset = 0;
	for (const match of bytes.matchAll(sequencePattern)) {
		const {paste = '', sgr, final, legacy, incomplete = ''} = match.groups!;
		keys += bytes.slice(offset, match.index) + paste;
		offset = match.index + match[0].length;
		pending = incomplete;
		if (legacy !== undefined) {
			events.push(...toMouseEvents(Array.from(legacy, byte => byte.codePointAt(0)! - legacyOffset)));
		} else if (sgr !== undefined && final === 'M') {
			events.push(...toMouseEvents(sgr.split(';').map(Number)));
		}
	}

	return {events, keys: keys + bytes.slice(offset), pending};
}

/** A block of lines and its position on the screen. */
export type Region = {
	readonly x: number;
	readonly y: number;
	readonly width: number;
	readonly lines: readonly LineSpec[];
};

const repeatKey = (name: string, length: number): readonly string[] => Array.from({length}, () => name);

/** Moves the cursor to a line, or opens the line that has the cursor. */
function selectLine(lines: readonly LineSpec[], row: number): readonly string[] {
	const {selected, index} = lines[row]!;
	const cursorRow = lines.findIndex(spec => spec.selected === true);
	if (selected !== false || cursorRow === -1) {
		return selected === true ? ['enter'] : [];
	}

	const getPosition = (end: number): number =>
		index === undefined
			? lines.slice(0, end).filter(spec => spec.selected === false).length + Number(end > cursorRow)
			: lines[end]!.index!;
	const distance = getPosition(row) - getPosition(cursorRow);
	return repeatKey(distance < 0 ? 'up' : 'down', Math.abs(distance));
}

const wheelLines = 3;

/** The mouse only presses keys, so it can do nothing that the keyboard cannot. */
export function mouseToKeys({action, x, y}: MouseEvent, regions: readonly Region[]): readonly string[] {
	if (action !== 'click') {
		return repeatKey(
			action,
			regions.some(({lines}) => lines.some(({selected}) => selected === true)) ? 1 : wheelLines,
		);
	}

	const region = regions.find(
		other => x >= other.x && x < other.x + other.width && other.lines[y - other.y] !== undefined,
	);
	if (region === undefined) {
		return [];
	}

	const {pieces} = region.lines[y - region.y]!;
	const clicked = pieces.find((_, index) => region.x + measurePieces(pieces.slice(0, index + 1)) > x);
	return clicked?.keys ?? selectLine(region.lines, y - region.y);
}
