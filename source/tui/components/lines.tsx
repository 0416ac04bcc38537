import {Box} from 'ink';
import type {ReactElement} from 'react';
import {Line} from './line.tsx';
import type {LineSpec} from './piece.ts';

type LinesProperties = {readonly lines: readonly LineSpec[]; readonly columns: number; readonly height: number};

/** Renders exactly `height` rows, truncating or padding as needed. */
export const Lines = ({lines, columns, height}: LinesProperties): ReactElement => (
	<Box flexDirection='column' height={height} width={columns} flexShrink={0}>
		{lines.slice(0, height).map((spec, index) => <Line key={index} spec={spec} columns={columns}/>)}
	</Box>
);
