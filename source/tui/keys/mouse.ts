import {measurePieces, type LineSpec} from '../components/span.ts';

/** Zero-based cell coordinates. */
export type MouseEvent = {readonly action: 'click' | 'up' | 'down'; readonly x: number; readonly y: number};

/** Switches reporting of buttons, in the SGR format, on or off. */
export const buildMouseSequence = (isEnabled: boolean): string =>
	isEnabled ? '\u{1B}[?1000h\u{1B}[?1006h' : '\u{1B}[?1006l\u{1B}[?1000l';

// eslint-disable-next-line no-control-regex -- a report starts with ESC
const buttonPressPattern = /\u{1B}\[<(\d+);(\d+);(\d+)M/gu;

const actionsByButton: Readonly<Record<string, MouseEvent['action']>> = {0: 'click', 64: 'up', 65: 'down'};

export const parseMouseEvents = (input: string): readonly MouseEvent[] =>
	[...input.matchAll(buttonPressPattern)].flatMap(([, button, x, y]) => {
		const action = actionsByButton[button!];
		return action === undefined ? [] : [{action, x: Number(x) - 1, y: Number(y) - 1}];
	});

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
