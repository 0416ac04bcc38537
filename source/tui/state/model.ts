import {safeLiteral, type SafeText} from '../../shared/safe-text.ts';

/** Semantic text styles. Models use these names, and the theme maps them to colors. */
export type Tone =
	| 'plain'
	| 'strong'
	| 'quiet'
	| 'bad'
	| 'attention'
	| 'fine'
	| 'progress'
	| 'odd'
	| 'gone'
	| 'accent'
	| 'alert'
	| 'blamed'
	| 'removed'
	| 'added'
	| 'removedWord'
	| 'addedWord';

export type Glyph = 'fine' | 'attention' | 'broken' | 'progress' | 'unreadable' | 'gone';

export const statusIcons: Readonly<Record<Glyph, SafeText>> = {
	fine: safeLiteral('✔'),
	attention: safeLiteral('▲'),
	broken: safeLiteral('✖'),
	progress: safeLiteral('◷'),
	unreadable: safeLiteral('◆'),
	gone: safeLiteral('○'),
};

export type TonedText = {readonly text: string; readonly tone: Tone};

export const withTone = (text: string, tone: Tone = 'plain'): TonedText => ({text, tone});

export const tonesByGlyph: Readonly<Record<Glyph, Tone>> = {
	fine: 'fine',
	attention: 'attention',
	broken: 'bad',
	progress: 'progress',
	unreadable: 'odd',
	gone: 'gone',
};

export const withGlyphTone = (glyph: Glyph | null): {readonly glyph: Glyph | null; readonly tone: Tone} => ({
	glyph,
	tone: glyph === null ? 'quiet' : tonesByGlyph[glyph],
});

export const tonesByStatus: Readonly<Record<string, Tone>> = {
	deployed: 'plain',
	failed: 'bad',
	'pending-install': 'bad',
	'pending-upgrade': 'bad',
	'pending-rollback': 'bad',
	uninstalling: 'bad',
	uninstalled: 'gone',
	superseded: 'quiet',
	unreadable: 'odd',
};

export const riskTones = {low: 'fine', medium: 'attention', high: 'bad'} as const;
