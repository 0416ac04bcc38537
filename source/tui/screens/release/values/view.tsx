import {Box} from 'ink';
import type {ReactElement} from 'react';
import {clipLines, Lines, renderParagraph} from '../../../components/lines.tsx';
import {blankLine, type ViewProperties} from '../../../components/span.ts';
import {TextView} from '../../../components/text-pane.tsx';
import {footerRows, type ValuesModel} from './model.ts';

export const ValuesView = ({model: {text, details}, columns, height}: ViewProperties<ValuesModel>): ReactElement => (
	<Box flexDirection="column">
		<TextView model={text} columns={columns} height={height - footerRows} />
		<Lines
			lines={clipLines([blankLine, ...details.flatMap(detail => renderParagraph(detail, columns))], footerRows)}
			columns={columns}
			height={footerRows}
		/>
	</Box>
);
