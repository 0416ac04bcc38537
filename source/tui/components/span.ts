import {repeatSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {fitToWidth, getDisplayWidth, takeLeadingColumns, truncateEnd} from '../../shared/text-layout.ts';
import type {Tone} from '../state/model.ts';

/** A run of text with a single style. A click on it presses the `keys`. */
export type TextPiece = {readonly text: SafeText; readonly tone: Tone; readonly keys?: readonly string[]};

/**
 * One screen line as plain data, built by views and rendered by `Line`. A click moves the cursor to a line that has
 * `selected`. `index` is its cursor position, which is needed only if some positions are not on screen.
 */
export type LineSpec = {
	readonly pieces: readonly TextPiece[];
	readonly selected?: boolean;
	readonly index?: number;
	/** False if the line is not shown in reverse video while it is selected. */
	readonly hasBar?: boolean;
};

export const piece = (text: SafeText, tone: Tone = 'plain'): TextPiece => ({text, tone});

export const line = (...pieces: readonly TextPiece[]): LineSpec => ({pieces});

export const blankLine: LineSpec = {pieces: []};

/** On wider lines, left-aligned and right-aligned text are too far apart to read together. */
const maxReadableColumns = 120;

export const clampToReadableWidth = (columns: number): number => Math.min(columns, maxReadableColumns);

export const gap = (columns: number): TextPiece => piece(repeatSafeText(safeLiteral(' '), columns));

export const renderHeading = (text: SafeText): LineSpec => line(gap(1), piece(text, 'strong'));

export const measurePieces = (pieces: readonly TextPiece[]): number =>
	pieces.reduce((sum, {text}) => sum + getDisplayWidth(text), 0);

/** Truncates pieces to the given width. A partly visible piece ends with an ellipsis. */
export const truncatePieces = (pieces: readonly TextPiece[], columns: number): TextPiece[] => {
	const visible: TextPiece[] = [];
	let left = columns;
	for (const next of pieces) {
		if (left <= 0) {
			break;
		}

		const width = getDisplayWidth(next.text);
		visible.push(width <= left ? next : piece(truncateEnd(next.text, left), next.tone));
		left -= width;
	}

	return visible;
};

/** Aligns one group left and the other right. The left group is truncated if both do not fit. */
export const justifyLine = (left: readonly TextPiece[], right: readonly TextPiece[], columns: number): LineSpec => {
	const availableColumns = columns - measurePieces(right);
	const visible = truncatePieces(left, Math.max(availableColumns - 1, 0));
	return {pieces: [...visible, gap(availableColumns - measurePieces(visible)), ...right]};
};

export const renderTitle = (title: SafeText, aside: SafeText, columns: number): LineSpec =>
	justifyLine([gap(1), piece(title, 'strong')], [piece(aside, 'quiet'), gap(1)], columns);

const namespaceEllipsis = safeLiteral('…');

/** Fits `NAMESPACE/NAME` to the given width, truncating the namespace first. */
export const fitQualifiedName = (namespace: SafeText | null, name: SafeText, columns: number): SafeText => {
	const fullName = namespace === null ? name : safeText`${namespace}/${name}`;
	if (namespace === null || getDisplayWidth(fullName) <= columns) {
		return fitToWidth(fullName, columns);
	}

	const namespaceWidth = columns - getDisplayWidth(name) - 2;
	return fitToWidth(
		safeText`${namespaceWidth < 3 ? safeLiteral('') : takeLeadingColumns(namespace, namespaceWidth)}${namespaceEllipsis}/${name}`,
		columns,
	);
};

/** Model properties that contain enum values rather than display text. They are not redacted. */
type ModelEnumKey = 'kind' | 'tone' | 'tones' | 'glyph';

export const modelEnumKeys: ReadonlySet<string> = new Set<ModelEnumKey>(['kind', 'tone', 'tones', 'glyph']);

type StringOrElement<T> = T extends string ? T : T extends ReadonlyArray<infer I> ? I : never;

/** Maps `string` to `never`, so that arbitrary text cannot bypass redaction in an enum property. */
type LiteralOnly<T> = string extends StringOrElement<T> ? never : T;

/** A model after redaction: every string except enum values becomes `SafeText`. */
export type SafeModel<T> = T extends string
	? SafeText
	: T extends readonly unknown[]
		? {readonly [I in keyof T]: SafeModel<T[I]>}
		: T extends object
			? {readonly [K in keyof T]: K extends ModelEnumKey ? LiteralOnly<T[K]> : SafeModel<T[K]>}
			: T;

export type ViewProperties<Model> = {
	readonly model: SafeModel<Model>;
	readonly columns: number;
	readonly height: number;
};
