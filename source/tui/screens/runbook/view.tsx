import {createLinesView} from '../../components/lines.tsx';
import {clampToReadableWidth} from '../../components/span.ts';
import {renderText} from '../../components/text-pane.tsx';
import type {TextModel} from '../../state/text-pane.ts';

export const RunbookView = createLinesView<TextModel>((model, columns, height, glyphs) =>
	renderText(model, clampToReadableWidth(columns), height, glyphs),
);
