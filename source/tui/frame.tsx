import {Box} from 'ink';
import {createElement, type ReactElement} from 'react';
import {words} from '../core/text/shown.ts';
import {headerLine, ruleLine} from './components/header.ts';
import {hintsLine} from './components/hints.ts';
import {Line} from './components/line.tsx';
import {Lines} from './components/lines.tsx';
import {paragraph} from './components/paragraph.ts';
import {blankLine, gap, line, piece} from './components/piece.ts';
import type {ShownModel, ViewProperties} from './components/shown-model.ts';
import {tabsLine} from './components/tabs.ts';
import {getModal, isModal, type ModalModel} from './modals/registry.ts';
import type {FrameSource} from './root/select.ts';
import {getScreen, type ScreenModel} from './screens/registry.ts';
import type {Size} from './state/size.ts';
import {useGlyphs} from './theme/context.ts';

const Panel = ({model, columns, height}: ViewProperties<ScreenModel | ModalModel>): ReactElement => isModal(model)
	? createElement(getModal(model.kind).view, {model, columns, height})
	: createElement(getScreen(model.kind).view, {model, columns, height});

type Properties = {readonly frame: ShownModel<FrameSource>; readonly size: Size};

/** Renders the whole UI at exactly the terminal height, so that the terminal never scrolls. */
export const Frame = ({frame, size: {columns, rows}}: Properties): ReactElement => {
	const glyphs = useGlyphs();
	if (frame.kind === 'small') {
		return <Lines lines={paragraph(frame.text, columns, {indent: 0})} columns={columns} height={rows}/>;
	}

	const {header, tabs, body, height, foot, footHeight, flash, hints, lastHints} = frame;
	return (
		<Box flexDirection='column' height={rows} width={columns}>
			<Line spec={headerLine(header, columns, glyphs)} columns={columns}/>
			{tabs === null ? null : <Line spec={tabsLine(tabs, columns)} columns={columns}/>}
			<Line spec={ruleLine(columns, glyphs)} columns={columns}/>
			<Panel model={body} columns={columns} height={height}/>
			{foot === null ? null : <Panel model={foot} columns={columns} height={footHeight}/>}
			<Line spec={flash === null ? blankLine : line(gap(1), piece(flash.text, flash.tone))} columns={columns}/>
			<Line spec={hintsLine(hints, lastHints.length === 0 ? [{key: words('ctrl-c'), words: words('quit')}] : lastHints, columns)} columns={columns}/>
		</Box>
	);
};
