import type {ReactElement} from 'react';
import type {SafeText} from '../../core/text/shown.ts';
import type {Tone} from '../theme/tones.ts';
import {Lines} from './lines.tsx';
import {renderParagraph} from './paragraph.ts';
import {blankLine} from './piece.ts';

type NoticeViewProperties = {
	readonly model: {readonly title: SafeText; readonly hint: SafeText | null; readonly tone: Tone};
	readonly columns: number;
	readonly height: number;
};

/** Displays a loading message or an error in place of the screen content. */
export const NoticeView = ({model: {title, hint, tone}, columns, height}: NoticeViewProperties): ReactElement => <Lines
	lines={[blankLine, ...renderParagraph(title, columns, {tone}), ...hint === null ? [] : renderParagraph(hint, columns)]}
	columns={columns}
	height={height}
/>;
