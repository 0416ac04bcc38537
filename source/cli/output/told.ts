import type {ToldLine, ToldRole} from '../../core/print/told.ts';
import type {Shown} from '../../core/text/shown.ts';
import {paint, type Tone} from './colour.ts';
import type {Output} from './output.ts';

// `before` and `after` avoid red and green, because neither side of a diff is good or bad.
const tones: Readonly<Record<ToldRole, Tone>> = {
	good: 'good',
	attention: 'attention',
	bad: 'bad',
	quiet: 'quiet',
	strong: 'strong',
	before: 'progress',
	after: 'attention',
	plain: 'plain',
};

export const toldLines = (lines: readonly ToldLine[], output: Output): readonly Shown[] => lines.map(({text, role}) => {
	const line = output.text(text);
	return output.colour ? paint(line, tones[role]) : line;
});
