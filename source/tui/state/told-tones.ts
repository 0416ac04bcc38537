import type {LineStyle} from '../../core/print/told.ts';
import type {Tone} from './model.ts';

/** The two sides of a diff avoid red and green, which would suggest bad and good. Their markers distinguish them. */
export const diffLineTones: Readonly<Record<LineStyle, Tone>> = {
	good: 'fine', attention: 'attention', bad: 'bad', quiet: 'quiet', strong: 'strong', before: 'progress', after: 'attention', plain: 'plain',
};
