import type {Tone} from './model.ts';
import type {PaneModel} from './text-pane.ts';

/** Scrollable text with a title. `aside` is an optional legend, and `tones` has the style of each visible line. */
export type TextModel = {readonly kind: 'text'; readonly title: string; readonly where: string; readonly aside: string | null; readonly pane: PaneModel; readonly tones: readonly Tone[] | null};

/** A loading message or an error that replaces the screen content. */
export type NoticeModel = {readonly kind: 'said'; readonly title: string; readonly hint: string | null; readonly tone: Tone};

export const createNotice = (title: string, tone: Tone = 'quiet', hint: string | null = null): NoticeModel => ({
	kind: 'said', title, hint, tone,
});
