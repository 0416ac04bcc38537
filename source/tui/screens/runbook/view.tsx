import type {ReactElement} from 'react';
import {Lines} from '../../components/lines.tsx';
import {blankLine, clampToReadableWidth, gap, justifyLine, piece, type ViewProperties} from '../../components/span.ts';
import {renderTextPane} from '../../components/text-pane.tsx';
import {useGlyphs} from '../../theme.ts';
import type {RunbookModel} from './model.ts';

export const RunbookView = ({model, columns, height}: ViewProperties<RunbookModel>): ReactElement => {
	const glyphs = useGlyphs();
	const titleLine = justifyLine(
		[gap(1), piece(model.title, 'strong')],
		[piece(model.where, 'quiet'), gap(1)],
		columns,
	);
	return (
		<Lines
			lines={[
				titleLine,
				blankLine,
				...renderTextPane(
					{...model.pane, tones: model.tones},
					clampToReadableWidth(columns),
					height - 2,
					glyphs,
				),
			]}
			columns={columns}
			height={height}
		/>
	);
};
