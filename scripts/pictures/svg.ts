/** Renders a terminal emulator's buffer as SVG, cell by cell, so that screenshots match the program's real output. */
import headless, {type IBufferCell, type IBufferLine, type Terminal} from '@xterm/headless';

export type ScreenshotSize = {readonly columns: number; readonly rows: number};

/** The 16 ANSI colors of a dark terminal theme. */
const palette = [
	'#1d2027',
	'#e06c75',
	'#8cc265',
	'#d9a343',
	'#5ba3e0',
	'#c27fd7',
	'#4bb0b8',
	'#c8ccd4',
	'#6b717d',
	'#ff8a92',
	'#a5e075',
	'#f0be5e',
	'#7dbdf2',
	'#de9bf0',
	'#63d1da',
	'#ffffff',
];
const background = '#16181d';
const foreground = '#d4d7dd';
const cellSize = {width: 8.4, height: 18, font: 14};

const colorCubeLevels = [0, 95, 135, 175, 215, 255];

/** Converts a 256-color index or a 24-bit color to CSS. */
const toCssColor = (number: number, isRgb: boolean): string => {
	if (isRgb) {
		return `#${number.toString(16).padStart(6, '0')}`;
	}

	if (number < 16) {
		return palette[number]!;
	}

	if (number >= 232) {
		const gray = 8 + (number - 232) * 10;
		return `rgb(${gray},${gray},${gray})`;
	}

	const index = number - 16;
	return `rgb(${colorCubeLevels[Math.floor(index / 36)]},${colorCubeLevels[Math.floor(index / 6) % 6]},${colorCubeLevels[index % 6]})`;
};

type CellStyle = {
	readonly ink: string;
	readonly paper: string;
	readonly bold: boolean;
	readonly dim: boolean;
	readonly underline: boolean;
};
type TextRun = CellStyle & {readonly column: number; text: string; width: number};

const getCellStyle = (bufferCell: IBufferCell): CellStyle => {
	const textColor = bufferCell.isFgDefault() ? foreground : toCssColor(bufferCell.getFgColor(), bufferCell.isFgRGB());
	const fillColor = bufferCell.isBgDefault() ? background : toCssColor(bufferCell.getBgColor(), bufferCell.isBgRGB());
	const isInverse = bufferCell.isInverse() !== 0;
	return {
		ink: isInverse ? fillColor : textColor,
		paper: isInverse ? textColor : fillColor,
		bold: bufferCell.isBold() !== 0,
		dim: bufferCell.isDim() !== 0,
		underline: bufferCell.isUnderline() !== 0,
	};
};

const isSameStyle = (a: CellStyle, b: CellStyle): boolean =>
	a.ink === b.ink && a.paper === b.paper && a.bold === b.bold && a.dim === b.dim && a.underline === b.underline;

const splitIntoRuns = (line: IBufferLine, columns: number): readonly TextRun[] => {
	const runs: TextRun[] = [];
	for (let column = 0; column < columns; column++) {
		const bufferCell = line.getCell(column);
		if (bufferCell === undefined || bufferCell.getWidth() === 0) {
			continue;
		}

		const style = getCellStyle(bufferCell);
		const text = bufferCell.getChars() === '' ? ' ' : bufferCell.getChars();
		const last = runs.at(-1);
		// A non-ASCII character may render wider or narrower than its cell, so it shares a run only with itself.
		const canMerge =
			last !== undefined &&
			isSameStyle(last, style) &&
			(text <= '~' ? last.text <= '~~' : last.text.endsWith(text));
		if (canMerge) {
			last.text += text;
			last.width += bufferCell.getWidth();
		} else {
			runs.push({...style, column, text, width: bufferCell.getWidth()});
		}
	}

	return runs;
};

const escapeXml = (text: string): string =>
	text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
const formatCoordinate = (number: number): string => String(Math.round(number * 10) / 10);

const renderTextRun = (
	{column, text, width, ink: textColor, paper: fillColor, bold, dim, underline}: TextRun,
	row: number,
): string => {
	const x = 12 + column * cellSize.width;
	const y = 12 + row * cellSize.height;
	const rectangle =
		fillColor === background
			? ''
			: `<rect x="${formatCoordinate(x)}" y="${formatCoordinate(y)}" width="${formatCoordinate(width * cellSize.width)}" height="${cellSize.height}" fill="${fillColor}"/>`;
	const attributes = `${bold ? ' font-weight="bold"' : ''}${dim ? ' fill-opacity=".6"' : ''}${underline ? ' text-decoration="underline"' : ''}`;
	const textElement =
		text.trim() === ''
			? ''
			: `<text x="${formatCoordinate(x)}" y="${formatCoordinate(y + 13.5)}" fill="${textColor}"${attributes} textLength="${formatCoordinate(width * cellSize.width)}" xml:space="preserve">${escapeXml(text)}</text>`;
	return rectangle + textElement;
};

const writeToTerminal = async (terminal: Terminal, bytes: string): Promise<void> =>
	new Promise(resolve => {
		terminal.write(bytes, resolve);
	});

/** Everything that was written to the terminal up to some moment, and how long an animation shows the result. */
export type Frame = {readonly output: string; readonly seconds: number};

const renderScreens = async (frames: readonly Frame[], {columns, rows}: ScreenshotSize): Promise<string[]> => {
	const terminal = new headless.Terminal({
		cols: columns,
		rows,
		allowProposedApi: true,
		scrollback: 0,
		convertEol: true,
	});
	const screens: string[] = [];
	for (const [index, {output}] of frames.entries()) {
		await writeToTerminal(terminal, output.slice(frames[index - 1]?.output.length));
		const lines = Array.from({length: rows}, (_, row) =>
			splitIntoRuns(terminal.buffer.active.getLine(row)!, columns)
				.map(run => renderTextRun(run, row))
				.join(''),
		);
		screens.push(lines.filter(line => line !== '').join('\n'));
	}

	return screens;
};

/** The screens are stacked like a film strip. A viewer without CSS animations shows the first one. */
const renderAnimation = (frames: readonly Frame[], height: number): string => {
	const getStart = (index: number): number => frames.slice(0, index).reduce((sum, {seconds}) => sum + seconds, 0);
	const total = getStart(frames.length);
	const steps = frames.map(
		(_, index) =>
			`${formatCoordinate((getStart(index) / total) * 100)}%{transform:translateY(${-index * height}px)}`,
	);
	return (
		`<style>@keyframes play{${steps.join('')}}` +
		`@media (prefers-reduced-motion:no-preference){#screens{animation:play ${total}s step-end infinite}}</style>`
	);
};

/** Renders one frame as a picture, or several as a looping animation. */
export const drawSvg = async (frames: readonly Frame[], size: ScreenshotSize, title: string): Promise<string> => {
	const width = Math.ceil(size.columns * cellSize.width + 24);
	const height = size.rows * cellSize.height + 24;
	const screens = await renderScreens(frames, size);
	return [
		`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" aria-label="${escapeXml(title)}">`,
		`<rect width="${width}" height="${height}" rx="8" fill="${background}"/>`,
		...(frames.length > 1 ? [renderAnimation(frames, height)] : []),
		`<g id="screens" shape-rendering="crispEdges" font-family="ui-monospace, SFMono-Regular, Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="${cellSize.font}">`,
		...screens.map((screen, index) => `<g transform="translate(0 ${index * height})">\n${screen}\n</g>`),
		'</g>',
		'</svg>',
		'',
	].join('\n');
};
