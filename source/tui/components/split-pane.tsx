import {Box} from 'ink';
import type {ReactElement} from 'react';
import {isWideLayout} from '../state/environment.ts';
import {useGlyphs, type Glyphs} from '../theme.ts';
import {renderHorizontalRule} from './bars.ts';
import {Lines} from './lines.tsx';
import {piece, type LineSpec} from './span.ts';

type RenderPane = (columns: number, height: number, glyphs: Glyphs) => readonly LineSpec[];

type SplitPaneProperties = {
	readonly main: RenderPane;
	/** Without it, the main pane fills the screen. */
	readonly detail: RenderPane | null;
	/** The main pane's share of a wide terminal. */
	readonly share?: number;
	/** The rows that the detail pane keeps on a narrow terminal, including its rule. With 0, it is left out there. */
	readonly detailRows?: number;
	readonly columns: number;
	readonly height: number;
};

/** Shows the details beside the main pane on a wide terminal. Otherwise they get the rows that remain below it. */
export function SplitPane({
	main,
	detail,
	share = 0.5,
	detailRows = 0,
	columns,
	height,
}: SplitPaneProperties): ReactElement {
	const glyphs = useGlyphs();
	if (detail !== null && isWideLayout({columns})) {
		const mainColumns = Math.floor(columns * share);
		const lines = detail(columns - mainColumns - 1, height, glyphs);
		const wall = piece(glyphs.wall, 'quiet');
		return (
			<Box>
				<Lines lines={main(mainColumns, height, glyphs)} columns={mainColumns} height={height} />
				<Lines
					lines={Array.from({length: height}, (_, row) => ({pieces: [wall, ...(lines[row]?.pieces ?? [])]}))}
					columns={columns - mainColumns}
					height={height}
				/>
			</Box>
		);
	}

	if (detail === null || detailRows === 0 || height < 2 * detailRows) {
		return <Lines lines={main(columns, height, glyphs)} columns={columns} height={height} />;
	}

	const above = main(columns, height - detailRows, glyphs).slice(0, height - detailRows);
	const below = [renderHorizontalRule(columns, glyphs), ...detail(columns, height - above.length - 1, glyphs)];
	return <Lines lines={[...above, ...below]} columns={columns} height={height} />;
}
