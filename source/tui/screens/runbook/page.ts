/** A page of prose in sections, which keeps a readable width on a wide terminal. */
import type {RuleId} from '../../../explain/types.ts';
import {clampToReadableWidth} from '../../components/span.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import type {ScreenEvent, ScreenUpdate} from '../../state/screen.ts';
import {emptyPane, setPaneLines, type TextModel} from '../../state/text-pane.ts';
import type {TextPane} from '../../state/text-rows.ts';
import {selectTextScreen, updatePane} from '../../state/text-screen.ts';

export type Page = {readonly title: string; readonly lines: readonly TonedText[]; readonly pane: TextPane};

export const buildSection = (title: string, ...texts: readonly string[]): readonly TonedText[] =>
	texts.length === 0 ? [] : [withTone(''), withTone(title, 'strong'), ...texts.map(text => withTone(text))];

export function createPage(title: string, content: readonly TonedText[], rule: RuleId | null): Page {
	const footer = [withTone(''), withTone(`In the config file and in JSON output, this rule is ${rule}.`, 'quiet')];
	const lines = rule === null ? content : [...content, ...footer];
	const texts = lines.map(({text}) => text);
	return {title, lines, pane: setPaneLines({...emptyPane, wrap: true}, texts)};
}

const withReadableWidth = (context: ScreenContext): ScreenContext => ({
	...context,
	size: {...context.size, columns: clampToReadableWidth(context.size.columns)},
});

export const updatePage = <State extends Page>(
	state: State,
	event: ScreenEvent,
	context: ScreenContext,
): ScreenUpdate<State> => updatePane(state, event, withReadableWidth(context));

export const selectPage = (page: Page, context: ScreenContext): TextModel =>
	selectTextScreen(page, withReadableWidth(context), page.title);
