import {joinShown, repeatShown, sliceShown, words, type Shown} from '../../core/text/shown.ts';
import {tailOf, widthOf} from '../../core/text/width.ts';
import type {Glyphs} from '../theme/glyphs.ts';
import type {Tone} from '../theme/tones.ts';
import {gap, piece, piecesWidth, spread, type LineSpec, type Piece} from './piece.ts';

export type HeaderModel = {
	readonly crumbs: readonly Shown[];
	/** Follows the last breadcrumb, for example with the revision and status. */
	readonly title: {readonly text: Shown; readonly tone: Tone} | null;
	readonly readOnly: Shown | null;
	readonly helm: {readonly text: Shown; readonly tone: Tone};
	/** A badge such as `DEMO`, displayed when the data does not come from a live cluster. */
	readonly mark: {readonly text: Shown; readonly tone: Tone} | null;
	readonly fresh: {readonly text: Shown; readonly tone: Tone};
};

const ellipsis = words('…');

/** Keeps the end of the name, because long context names such as ARNs differ only there. */
const shortContext = (text: Shown, columns: number): Shown => {
	if (widthOf(text) <= columns) {
		return text;
	}

	const last = sliceShown(text, text.lastIndexOf('/'));
	return joinShown([ellipsis, text.includes('/') && widthOf(last) < columns ? last : tailOf(text, columns - 1)]);
};

/** Lists the breadcrumb layouts from longest to shortest. Middle entries are dropped first. */
const crumbWays = (crumbs: readonly Shown[]): ReadonlyArray<readonly Shown[]> => {
	const [first, ...rest] = crumbs;
	const last = crumbs.at(-1);
	if (first === undefined || last === undefined || rest.length === 0) {
		return [crumbs];
	}

	const shortened = shortContext(first, 24);
	return [crumbs, [shortened, ...rest], ...rest.length > 1 ? [[shortened, ellipsis, last]] : [], [shortContext(first, 12), ...rest.length > 1 ? [ellipsis] : [], last], [ellipsis, last]];
};

const crumbPieces = (crumbs: readonly Shown[], {crumb}: Glyphs): Piece[] => crumbs.flatMap((text, index) => [
	...index === 0 ? [] : [piece(words(' ')), piece(crumb, 'quiet'), piece(words(' '))],
	piece(text, index === crumbs.length - 1 ? 'strong' : 'plain'),
]);

const rightPieces = ({
	readOnly, helm, mark, fresh,
}: HeaderModel, between: Piece, withHelm: boolean): Piece[] => [
	...readOnly === null ? [] : [piece(readOnly, 'attention'), between],
	...withHelm && helm.text !== '' ? [piece(helm.text, helm.tone), between] : [],
	...mark === null ? [] : [piece(mark.text, mark.tone), ...fresh.text === '' ? [] : [between]],
	piece(fresh.text, fresh.tone),
	gap(1),
];

/** On a narrow terminal, the breadcrumbs are shortened first and then the Helm version is hidden. */
export const headerLine = (model: HeaderModel, columns: number, glyphs: Glyphs): LineSpec => {
	const title = model.title === null ? [] : [gap(3), piece(model.title.text, model.title.tone)];
	const between = gap(columns < 100 ? 2 : 3);
	const whole = rightPieces(model, between, true);
	const without = rightPieces(model, between, false);
	const candidates = [...crumbWays(model.crumbs).map(crumbs => ({crumbs, right: whole})), ...crumbWays(model.crumbs).slice(-2).map(crumbs => ({crumbs, right: without}))];
	const composed = candidates.map(({crumbs, right}) => ({left: [gap(1), ...crumbPieces(crumbs, glyphs), ...title], right}));
	const fitting = composed.find(({left, right}) => piecesWidth(left) + 2 + piecesWidth(right) <= columns) ?? composed.at(-1)!;
	return spread(fitting.left, fitting.right, columns);
};

export const ruleLine = (columns: number, {rule}: Glyphs): LineSpec => ({pieces: [piece(repeatShown(rule, columns), 'quiet')]});
