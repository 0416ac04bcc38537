import type {StyledLine, LineStyle} from '../../core/print/told.ts';
import type {SafeText} from '../../core/text/shown.ts';
import {colorize, type Tone} from './colour.ts';
import type {Output} from './output.ts';

// `before` and `after` avoid red and green, because neither side of a diff is good or bad.
const tonesByLineRole: Readonly<Record<LineStyle, Tone>> = {
	good: 'good',
	attention: 'attention',
	bad: 'bad',
	quiet: 'quiet',
	strong: 'strong',
	before: 'progress',
	after: 'attention',
	plain: 'plain',
};

export const renderStyledLines = (lines: readonly StyledLine[], output: Output): readonly SafeText[] => lines.map(({text, role}) => {
	const line = output.text(text);
	return output.color ? colorize(line, tonesByLineRole[role]) : line;
});
