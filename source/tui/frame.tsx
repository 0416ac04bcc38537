import {Box} from 'ink';
import {createElement, type ReactElement} from 'react';
import {safeLiteral} from '../shared/safe-text.ts';
import {renderHeader, renderHintBar, renderHorizontalRule, renderTabBar} from './components/bars.ts';
import {clipLines, Line, Lines, renderParagraph} from './components/lines.tsx';
import type {SafeModel, ViewProperties} from './components/span.ts';
import {getModal, isModal} from './modals/registry.ts';
import type {FrameModel, PanelModel} from './root/select.ts';
import {getScreen} from './screens/registry.ts';
import type {TerminalSize} from './state/environment.ts';
import {useGlyphs} from './theme.ts';

const Panel = ({model: panel, ...size}: ViewProperties<PanelModel>): ReactElement =>
	isModal(panel)
		? createElement(getModal(panel.kind).view, {model: panel.model, ...size})
		: createElement(getScreen(panel.kind).view, {model: panel.model, ...size});

type FrameProperties = {readonly frame: SafeModel<FrameModel>; readonly size: TerminalSize};

/** Renders the whole UI at exactly the terminal height, so that the terminal never scrolls. */
export const Frame = ({frame, size: {columns, rows}}: FrameProperties): ReactElement => {
	const glyphs = useGlyphs();
	if (frame.kind === 'small') {
		return <Lines lines={renderParagraph(frame.text, columns, {indent: 0})} columns={columns} height={rows} />;
	}

	const {header, tabs, body, height, foot, footHeight, flash, hints, lastHints} = frame;
	// A long message covers the last rows of the screen, so that its advice is not cut off.
	const message =
		flash === null ? [] : clipLines(renderParagraph(flash.text, columns, {tone: flash.tone}), Math.min(height, 3));
	const pinnedHints = lastHints.length === 0 ? [{key: safeLiteral('ctrl-c'), label: safeLiteral('quit')}] : lastHints;
	const coveredRows = Math.max(message.length - 1, 0);
	return (
		<Box flexDirection="column" height={rows} width={columns}>
			<Line spec={renderHeader(header, columns, glyphs)} columns={columns} />
			{tabs === null ? null : <Lines lines={[renderTabBar(tabs, columns)]} columns={columns} height={1} />}
			<Line spec={renderHorizontalRule(columns, glyphs)} columns={columns} />
			<Box height={height - coveredRows} flexShrink={0} overflowY={coveredRows === 0 ? 'visible' : 'hidden'}>
				<Panel model={body} columns={columns} height={height} />
			</Box>
			{foot === null ? null : <Panel model={foot} columns={columns} height={footHeight} />}
			<Lines lines={message} columns={columns} height={coveredRows + 1} />
			<Lines lines={[renderHintBar(hints, pinnedHints, columns)]} columns={columns} height={1} />
		</Box>
	);
};
