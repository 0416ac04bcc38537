export const previewWidth = 46;

/** Column widths of the release list. Null hides a column that does not fit. */
export type ReleaseColumnWidths = {
	/** Spaces between two columns. */
	readonly gap: number;
	readonly status: number;
	readonly release: number;
	readonly revision: number;
	readonly age: number;
	readonly chart: number | null;
	readonly app: number | null;
	readonly writer: number | null;
};

/** The widest cell of each column among the visible rows. `release` is measured across all rows. */
export type ReleaseContentWidths = Readonly<Record<'status' | 'release' | 'revision' | 'age' | 'chart' | 'app' | 'writer', number>>;

const clamp = (value: number, low: number, high: number): number => Math.max(low, Math.min(value, high));

const maxWidthsWithPreview = {chart: 20, app: 10, writer: 12};
const maxWidthsWithoutPreview = {chart: 16, app: 7, writer: 10};

const minDetailsWidths = {alone: 21, besidePreview: 30};

type ReleaseTableLayout = {
	readonly columns: number;
	/** Width of a status glyph. */
	readonly mark: number;
	readonly besidePreview: boolean;
};

/** Allocates the column widths. The details column takes priority over chart, app and writer. */
export const allocateReleaseColumns = ({columns, mark: glyphWidth, besidePreview}: ReleaseTableLayout, contentWidths: ReleaseContentWidths): ReleaseColumnWidths => {
	const isNarrow = columns < 100;
	const gap = isNarrow ? 1 : 2;
	const status = clamp(contentWidths.status, 6, columns < 60 ? 12 : 16) + (isNarrow && columns >= 60 ? 1 : 0);
	const release = clamp(contentWidths.release, 10, Math.floor(columns * (isNarrow ? 0.3 : 0.32)));
	const revision = clamp(contentWidths.revision, 3, 5);
	const age = clamp(contentWidths.age, 3, 6);
	const maxWidths = besidePreview ? maxWidthsWithPreview : maxWidthsWithoutPreview;
	const minDetailsWidth = besidePreview ? minDetailsWidths.besidePreview : minDetailsWidths.alone;
	// The cursor gutter takes three columns and the last gap takes two.
	let availableColumns = columns - 3 - glyphWidth - 1 - status - release - revision - age - (3 * gap) - 2;
	let isFull = isNarrow;
	const allocateColumn = (column: keyof typeof maxWidthsWithPreview): number | null => {
		const width = clamp(contentWidths[column], 5, maxWidths[column]);
		isFull ||= availableColumns - width - gap < minDetailsWidth;
		if (isFull) {
			return null;
		}

		availableColumns -= width + gap;
		return width;
	};

	return {
		gap, status, release, revision, age, chart: allocateColumn('chart'), app: allocateColumn('app'), writer: allocateColumn('writer'),
	};
};
