import {Box, Text} from 'ink';
import type {ReactElement} from 'react';
import {joinSafeText, safeText, safeLiteral} from '../../core/text/shown.ts';
import {useGlyphs} from '../theme/context.ts';
import {toneProps} from '../theme/tones.ts';

/** Includes one space on each side. */
export const dividerWidth = 3;

/** The vertical line between two panes. It is a single `Text` because each element adds layout time. */
export const PaneDivider = ({height}: {readonly height: number}): ReactElement => {
	const {wall} = useGlyphs();
	return (
		<Box width={dividerWidth} height={height} flexShrink={0}>
			<Text {...toneProps.quiet}>{joinSafeText(Array.from({length: height}, () => safeText` ${wall} `), safeLiteral('\n'))}</Text>
		</Box>
	);
};
