import {words, type Shown} from '../../core/text/shown.ts';

/** A status icon, always displayed next to a text label. */
type StatusGlyph = 'fine' | 'attention' | 'broken' | 'progress' | 'unreadable' | 'gone';

export type Glyphs = {
	readonly status: Readonly<Record<StatusGlyph, Shown>>;
	/** The width of a status icon in columns. */
	readonly statusWidth: number;
	readonly cursor: Shown;
	readonly rule: Shown;
	readonly caret: Shown;
	readonly separator: Shown;
	readonly crumb: Shown;
	/** The vertical divider between two panes. */
	readonly wall: Shown;
	/** Replaces non-ASCII characters if the terminal does not support UTF-8. */
	readonly draw: (text: Shown) => Shown;
};

const unicode: Glyphs = {
	status: {
		fine: words('✔'), attention: words('▲'), broken: words('✖'), progress: words('◷'), unreadable: words('◆'), gone: words('○'),
	},
	statusWidth: 1,
	cursor: words('▸'),
	rule: words('─'),
	caret: words('▏'),
	separator: words('·'),
	crumb: words('›'),
	wall: words('│'),
	draw: text => text,
};

/** Any non-ASCII character not listed here becomes a question mark. */
const replacements: Readonly<Record<string, string>> = {
	'✔': 'ok', '▲': '!', '✖': 'x', '◷': '..', '◆': '??', '○': '--', '▸': '>', '◂': '<', '▾': 'v', '▴': '^', '─': '-', '│': '|', '┬': '+', '┼': '+', '┴': '+', '╪': '#', '┌': '+', '┐': '+', '└': '+', '┘': '+', '├': '+', '┤': '+',
	'⋮': ':', '·': '.', '›': '>', '…': '~', '⏎': 'Enter', '↑': 'Up', '↓': 'Down', '←': 'Left', '→': '->', '⟨': '<', '⟩': '>', '▏': '_', '█': '#', '≥': '>=', '“': '"', '”': '"', '‘': '\'', '’': '\'', '–': '-', '—': '-', ' ': ' ',
};

const toAscii = (text: Shown): Shown => /^[\u{20}-\u{7E}]*$/v.test(text)
	? text
	// The cast is safe because every replacement is a constant.
	: text.normalize('NFC').replaceAll(/[^\u{20}-\u{7E}]/gv, grapheme => replacements[grapheme] ?? '?') as Shown;

const ascii: Glyphs = {
	status: {
		fine: words('ok'), attention: words('! '), broken: words('x '), progress: words('..'), unreadable: words('??'), gone: words('--'),
	},
	statusWidth: 2,
	cursor: words('>'),
	rule: words('-'),
	caret: words('_'),
	separator: words('.'),
	crumb: words('>'),
	wall: words('|'),
	draw: toAscii,
};

export const glyphsFor = (drawsUnicode: boolean): Glyphs => drawsUnicode ? unicode : ascii;

/** Requires a UTF-8 locale. Excludes `dumb` terminals and the Linux console, whose font lacks the glyphs. */
export const drawsUnicode = (environment: Readonly<Record<string, string | undefined>>): boolean => {
	// The first non-empty variable takes precedence, as in the C library.
	const locale = ['LC_ALL', 'LC_CTYPE', 'LANG'].map(name => environment[name] ?? '').find(value => value !== '') ?? '';
	return /utf-?8/iv.test(locale) && !['dumb', 'linux'].includes(environment['TERM'] ?? '');
};

export const refusesColour = (environment: Readonly<Record<string, string | undefined>>): boolean => (environment['NO_COLOR'] ?? '') !== '';
