import type {ReactElement} from 'react';
import {safeLiteral, type SafeText} from '../../../shared/safe-text.ts';
import {fitToWidth} from '../../../shared/text-layout.ts';
import {clipLines, Lines, renderCursor, renderField} from '../../components/lines.tsx';
import {
	blankLine,
	gap,
	line,
	piece,
	renderHeading,
	type TextPiece,
	type ViewProperties,
} from '../../components/span.ts';
import {useGlyphs} from '../../theme.ts';
import type {RulesModel} from './model.ts';

const severityWidth = 10;

/** On a narrower terminal, the situation needs the whole line. */
const minColumnsForId = 80;

export const RulesView = ({model, columns, height}: ViewProperties<RulesModel>): ReactElement => {
	const glyphs = useGlyphs();
	const renderId = (id: SafeText): TextPiece[] =>
		columns < minColumnsForId ? [] : [piece(fitToWidth(id, model.idWidth + 2), 'quiet')];
	const table = [
		renderHeading(model.title),
		line(
			gap(3),
			piece(fitToWidth(safeLiteral('SEVERITY'), severityWidth), 'quiet'),
			...renderId(safeLiteral('RULE')),
			piece(safeLiteral('SITUATION'), 'quiet'),
		),
		...model.rows.map(({id, severity, tone, title, current}) => ({
			selected: current,
			pieces: [
				...renderCursor(current, glyphs),
				piece(fitToWidth(severity, severityWidth), tone),
				...renderId(id),
				piece(title),
			],
		})),
		blankLine,
	];
	const rows = height - table.length;
	const fix = clipLines(renderField(safeLiteral('Fix'), model.advice ? [model.advice.safe] : [], columns), rows - 2);
	const avoid = clipLines(
		renderField(safeLiteral('Avoid'), model.advice ? [model.advice.dangerous] : [], columns, 'attention'),
		rows - fix.length,
	);
	return <Lines lines={[...table, ...fix, ...avoid]} columns={columns} height={height} />;
};
