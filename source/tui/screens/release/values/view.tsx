import type {ReactElement} from 'react';
import {Lines, renderParagraph} from '../../../components/lines.tsx';
import {blankLine, type ViewProperties} from '../../../components/span.ts';
import {TextView} from '../../../components/text-pane.tsx';
import {footerRows, type ValuesModel} from './model.ts';

export const ValuesView = ({model: {text, details}, columns, height}: ViewProperties<ValuesModel>): ReactElement => (
	<>
		<TextView model={text} columns={columns} height={height - footerRows} />
		<Lines
			lines={[blankLine, ...details.flatMap(detail => renderParagraph(detail, columns))].slice(0, footerRows)}
			columns={columns}
			height={footerRows}
		/>
	</>
);
