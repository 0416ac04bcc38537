import {safeLiteral} from '../../../shared/safe-text.ts';
import {createLinesView, clipLines, renderField} from '../../components/lines.tsx';
import {blankLine, renderHeading} from '../../components/span.ts';
import {renderTable} from '../../components/table.ts';
import type {RulesModel} from './model.ts';

export const RulesView = createLinesView<RulesModel>((model, columns, height, glyphs) => {
	const table = [renderHeading(model.title), ...renderTable(model.table, columns, glyphs), blankLine];
	const rows = height - table.length;
	const fix = clipLines(renderField(safeLiteral('Fix'), model.advice ? [model.advice.safe] : [], columns), rows - 2);
	const avoid = clipLines(
		renderField(safeLiteral('Avoid'), model.advice ? [model.advice.dangerous] : [], columns, 'attention'),
		rows - fix.length,
	);
	return [...table, ...fix, ...avoid];
});
