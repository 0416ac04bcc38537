import type {ReactElement} from 'react';
import type {SafeText} from '../../core/text/shown.ts';
import type {NoticeModel, TextModel} from '../state/text-model.ts';
import {useGlyphs} from '../theme/context.ts';
import type {Tone} from '../theme/tones.ts';
import {Lines} from './lines.tsx';
import {blankLine, gap, line, piece, justifyLine} from './piece.ts';
import {NoticeView} from './said-view.tsx';
import type {ViewProperties} from './shown-model.ts';
import {renderTextPane, type PaneView} from './text-pane.ts';

/** Scrollable text with a title. `where` is the scroll position and `aside` is an optional legend. */
type TextViewModel = {
	readonly title: SafeText;
	readonly where: SafeText;
	readonly aside: SafeText | null;
	readonly pane: Omit<PaneView, 'tones'>;
	readonly tones: readonly Tone[] | null;
};

type TextViewProperties = {readonly model: TextViewModel; readonly columns: number; readonly height: number};

/** Renders scrollable text such as values, a manifest or a diff. */
export const TextView = ({model: {title, where, aside, pane, tones}, columns, height}: TextViewProperties): ReactElement => {
	const glyphs = useGlyphs();
	const titleLine = justifyLine([gap(1), piece(title, 'strong')], [piece(where, 'quiet'), gap(1)], columns);
	const legendLine = aside === null ? blankLine : line(gap(1), piece(aside, 'quiet'));
	return <Lines lines={[titleLine, legendLine, ...renderTextPane({...pane, tones}, columns, height - 2, glyphs)]} columns={columns} height={height}/>;
};

/** The view for any screen that shows one text, or a notice until that text has loaded. */
export const TextScreenView = ({model: {body}, columns, height}: ViewProperties<{readonly body: TextModel | NoticeModel}>): ReactElement => body.kind === 'said'
	? <NoticeView model={body} columns={columns} height={height}/>
	: <TextView model={body} columns={columns} height={height}/>;
