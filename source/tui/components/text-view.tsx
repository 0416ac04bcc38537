import type {ReactElement} from 'react';
import type {Shown} from '../../core/text/shown.ts';
import type {SaidModel, TextModel} from '../state/text-model.ts';
import {useGlyphs} from '../theme/context.ts';
import type {Tone} from '../theme/tones.ts';
import {Lines} from './lines.tsx';
import {blankLine, gap, line, piece, spread} from './piece.ts';
import {SaidView} from './said-view.tsx';
import type {ViewProperties} from './shown-model.ts';
import {paneLines, type PaneView} from './text-pane.ts';

/** Scrollable text with a title. `where` is the scroll position and `aside` is an optional legend. */
type TextViewModel = {
	readonly title: Shown;
	readonly where: Shown;
	readonly aside: Shown | null;
	readonly pane: Omit<PaneView, 'tones'>;
	readonly tones: readonly Tone[] | null;
};

type Properties = {readonly model: TextViewModel; readonly columns: number; readonly height: number};

/** Renders scrollable text such as values, a manifest or a diff. */
export const TextView = ({model: {title, where, aside, pane, tones}, columns, height}: Properties): ReactElement => {
	const glyphs = useGlyphs();
	const head = spread([gap(1), piece(title, 'strong')], [piece(where, 'quiet'), gap(1)], columns);
	const below = aside === null ? blankLine : line(gap(1), piece(aside, 'quiet'));
	return <Lines lines={[head, below, ...paneLines({...pane, tones}, columns, height - 2, glyphs)]} columns={columns} height={height}/>;
};

/** The view for any screen that shows one text, or a notice until that text has loaded. */
export const TextScreenView = ({model: {body}, columns, height}: ViewProperties<{readonly body: TextModel | SaidModel}>): ReactElement => body.kind === 'said'
	? <SaidView model={body} columns={columns} height={height}/>
	: <TextView model={body} columns={columns} height={height}/>;
