import type {ForegroundColorName} from 'chalk';
import {createContext, useContext} from 'react';
import {fixedColors} from '../shared/colors.ts';
import {safeLiteral, type SafeText} from '../shared/safe-text.ts';
import {fitToWidth} from '../shared/text-layout.ts';
import {statusIcons, type Tone, type Glyph} from './state/model.ts';

export type Glyphs = {
	readonly status: Readonly<Record<Glyph, SafeText>>;
	/** The width of a status icon in columns. */
	readonly statusWidth: number;
	readonly cursor: SafeText;
	readonly rule: SafeText;
	readonly caret: SafeText;
	readonly separator: SafeText;
	readonly crumb: SafeText;
	/** The vertical divider between two panes. */
	readonly wall: SafeText;
	/** Replaces non-ASCII characters if the terminal does not support UTF-8. */
	readonly draw: (text: SafeText) => SafeText;
};

const unicodeGlyphs: Glyphs = {
	status: statusIcons,
	statusWidth: 1,
	cursor: safeLiteral('▸'),
	rule: safeLiteral('─'),
	caret: safeLiteral('▏'),
	separator: safeLiteral('·'),
	crumb: safeLiteral('›'),
	wall: safeLiteral('│'),
	draw: text => text,
};

/** Any non-ASCII character not listed here becomes a question mark. */
const asciiReplacements: Readonly<Record<string, string>> = {
	'✔': 'ok',
	'▲': '!',
	'✖': 'x',
	'◷': '..',
	'◆': '??',
	'●': '*',
	'○': '--',
	'▸': '>',
	'◂': '<',
	'▾': 'v',
	'▴': '^',
	'─': '-',
	'│': '|',
	'┬': '+',
	'┼': '+',
	'┴': '+',
	'╪': '#',
	'┌': '+',
	'┐': '+',
	'└': '+',
	'┘': '+',
	'├': '+',
	'┤': '+',
	'⋮': ':',
	'·': '.',
	'›': '>',
	'…': '~',
	'⏎': 'Enter',
	'↑': 'Up',
	'↓': 'Down',
	'←': 'Left',
	'→': '->',
	'⟨': '<',
	'⟩': '>',
	'▏': '_',
	'█': '#',
	'×': 'x',
	'≥': '>=',
	'“': '"',
	'”': '"',
	'‘': "'",
	'’': "'",
	'–': '-',
	'—': '-',
	' ': ' ',
};

const toAscii = (text: SafeText): SafeText =>
	/^[\u{20}-\u{7E}]*$/u.test(text)
		? text
		: // The cast is safe because every replacement is a constant.
			(text
				.normalize('NFC')
				.replaceAll(/[^\u{20}-\u{7E}]/gu, grapheme => asciiReplacements[grapheme] ?? '?') as SafeText);

const asciiGlyphs: Glyphs = {
	status: {
		fine: safeLiteral('ok'),
		attention: safeLiteral('! '),
		broken: safeLiteral('x '),
		progress: safeLiteral('..'),
		unreadable: safeLiteral('??'),
		gone: safeLiteral('--'),
	},
	statusWidth: 2,
	cursor: safeLiteral('>'),
	rule: safeLiteral('-'),
	caret: safeLiteral('_'),
	separator: safeLiteral('.'),
	crumb: safeLiteral('>'),
	wall: safeLiteral('|'),
	draw: toAscii,
};

export const getGlyphs = (supportsUnicode: boolean): Glyphs => (supportsUnicode ? unicodeGlyphs : asciiGlyphs);

/** Requires a UTF-8 locale. Excludes `dumb` terminals and the Linux console, whose font lacks the glyphs. */
export const supportsUnicode = (environment: Readonly<Record<string, string | undefined>>): boolean => {
	// The first non-empty variable takes precedence, as in the C library.
	const locale =
		['LC_ALL', 'LC_CTYPE', 'LANG'].map(name => environment[name] ?? '').find(value => value !== '') ?? '';
	return /utf-?8/iu.test(locale) && !['dumb', 'linux'].includes(environment['TERM'] ?? '');
};

export const isColorDisabled = (environment: Readonly<Record<string, string | undefined>>): boolean =>
	(environment['NO_COLOR'] ?? '') !== '';

const GlyphContext = createContext<Glyphs>(getGlyphs(true));

export const GlyphProvider = GlyphContext.Provider;

export const useGlyphs = (): Glyphs => useContext(GlyphContext);

export type TextStyle = {
	readonly color?: ForegroundColorName | number;
	readonly bold?: true;
	readonly dimColor?: true;
	readonly inverse?: true;
};

/** Sets no background. Color never conveys meaning on its own. */
export const palette: Readonly<Record<Tone, TextStyle>> = {
	plain: {},
	strong: {bold: true},
	quiet: {dimColor: true},
	bad: {color: 'red'},
	attention: {color: fixedColors.amber},
	fine: {color: 'green'},
	progress: {color: fixedColors.blue},
	odd: {color: 'magenta'},
	gone: {dimColor: true},
	accent: {color: fixedColors.blue, bold: true},
	alert: {color: 'red', inverse: true},
	// The terminal's own colors in reverse have the most contrast on any background.
	blamed: {bold: true, inverse: true},
	removed: {color: 'red'},
	added: {color: 'green'},
	// Reverse video uses the terminal's own background color for the text, so it suits dark and light themes.
	removedWord: {color: 'red', inverse: true},
	addedWord: {color: 'green', inverse: true},
};

/** Null means that nothing is known to be wrong, but no workload was seen to be ready. */
export const getStatusGlyph = (glyph: Glyph | null, {status, statusWidth, separator}: Glyphs): SafeText =>
	glyph === null ? fitToWidth(separator, statusWidth) : status[glyph];
