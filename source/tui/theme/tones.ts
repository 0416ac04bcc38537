import type {TextProps} from 'ink';

/** Semantic text styles. Components use these names instead of colors. */
export type Tone = 'plain' | 'strong' | 'quiet' | 'bad' | 'attention' | 'fine' | 'progress' | 'odd' | 'gone' | 'accent';

/**
 * Uses only the 16 standard terminal colors, which stay readable on light and dark backgrounds. Color never conveys
 * meaning on its own.
 */
export const toneProps: Readonly<Record<Tone, Omit<TextProps, 'children'>>> = {
	plain: {},
	strong: {bold: true},
	quiet: {dimColor: true},
	bad: {color: 'red'},
	attention: {color: 'yellow'},
	fine: {color: 'green'},
	progress: {color: 'cyan'},
	odd: {color: 'magenta'},
	gone: {dimColor: true},
	accent: {color: 'cyan', bold: true},
};
