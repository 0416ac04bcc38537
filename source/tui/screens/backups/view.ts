import {renderParagraph} from '../../components/lines.tsx';
import {renderTitle, blankLine} from '../../components/span.ts';
import {renderTable} from '../../components/table.ts';
import {createContentView} from '../../components/text-pane.tsx';
import type {BackupListModel} from './model.ts';

export const BackupsView = createContentView<BackupListModel>(({title, where, table, detail}, columns, _, glyphs) => [
	renderTitle(title, where, columns),
	...renderTable(table, columns, glyphs),
	blankLine,
	...detail.flatMap(text => renderParagraph(text, columns, {hanging: 3, tone: 'quiet'})),
]);
