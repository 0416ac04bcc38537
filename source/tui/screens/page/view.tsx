import type {ReactElement} from 'react';
import {Lines} from '../../components/lines.tsx';
import {blankLine, gap, piece, clampToReadableWidth, justifyLine} from '../../components/piece.ts';
import type {ViewProperties} from '../../components/shown-model.ts';
import {renderTextPane} from '../../components/text-pane.ts';
import {useGlyphs} from '../../theme/context.ts';
import type {RunbookModel} from './model.ts';

export const RunbookView = ({model, columns, height}: ViewProperties<RunbookModel>): ReactElement => {
	const glyphs = useGlyphs();
	const titleLine = justifyLine([gap(1), piece(model.title, 'strong')], [piece(model.where, 'quiet'), gap(1)], columns);
	return <Lines lines={[titleLine, blankLine, ...renderTextPane({...model.pane, tones: model.tones}, clampToReadableWidth(columns), height - 2, glyphs)]} columns={columns} height={height}/>;
};
