import type {ReactElement} from 'react';
import {safeLiteral} from '../../../shared/safe-text.ts';
import {clipLines, Lines, renderField} from '../../components/lines.tsx';
import {blankLine, renderHeading, type ViewProperties} from '../../components/span.ts';
import {renderTable} from '../../components/table.ts';
import {useGlyphs} from '../../theme.ts';
import type {RulesModel} from './model.ts';

export const RulesView = ({model, columns, height}: ViewProperties<RulesModel>): ReactElement => {
	const glyphs = useGlyphs();
	const table = [renderHeading(model.title), ...renderTable(model.table, columns, glyphs), blankLine];
	const rows = height - table.length;
	const fix = clipLines(renderField(safeLiteral('Fix'), model.advice ? [model.advice.safe] : [], columns), rows - 2);
	const avoid = clipLines(
		renderField(safeLiteral('Avoid'), model.advice ? [model.advice.dangerous] : [], columns, 'attention'),
		rows - fix.length,
	);
	return <Lines lines={[...table, ...fix, ...avoid]} columns={columns} height={height} />;
};
