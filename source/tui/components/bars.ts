import {
	joinSafeText,
	repeatSafeText,
	safeLiteral,
	safeText,
	sliceSafeText,
	type SafeText,
} from '../../shared/safe-text.ts';
import {getDisplayWidth, takeTrailingColumns, truncateMiddle} from '../../shared/text-layout.ts';
import type {TonedText} from '../state/model.ts';
import type {TabLabel} from '../state/screen.ts';
import type {Glyphs} from '../theme.ts';
import {gap, justifyLine, measurePieces, piece, type LineSpec, type TextPiece, type SafeModel} from './span.ts';

export type HeaderModel = {
	readonly crumbs: readonly string[];
	readonly isProtected?: boolean;
	readonly verdict?: TonedText | null;
	/** Follows the last breadcrumb, for example with the revision and status. */
	readonly title: TonedText | null;
	readonly readOnly: string | null;
	readonly helm: TonedText;
	/** A badge such as `DEMO`, displayed when the data does not come from a live cluster. */
	readonly mark: TonedText | null;
	readonly fresh: TonedText;
};

const breadcrumbEllipsis = safeLiteral('…');

/** Keeps the end of the name, because long context names such as ARNs differ only there. */
const shortenContextName = (text: SafeText, columns: number): SafeText => {
	if (getDisplayWidth(text) <= columns) {
		return text;
	}

	const last = sliceSafeText(text, text.lastIndexOf('/'));
	return joinSafeText([
		breadcrumbEllipsis,
		text.includes('/') && getDisplayWidth(last) < columns ? last : takeTrailingColumns(text, columns - 1),
	]);
};

/** Lists the breadcrumb layouts from longest to shortest. Middle entries are dropped first. */
const listBreadcrumbLayouts = (crumbs: readonly SafeText[]): ReadonlyArray<readonly SafeText[]> => {
	const [first, ...rest] = crumbs;
	const last = crumbs.at(-1);
	if (first === undefined || last === undefined || rest.length === 0) {
		return [crumbs];
	}

	const shortened = shortenContextName(first, 24);
	return [
		crumbs,
		[shortened, ...rest],
		...(rest.length > 1 ? [[shortened, breadcrumbEllipsis, last]] : []),
		[shortenContextName(first, 12), ...(rest.length > 1 ? [breadcrumbEllipsis] : []), last],
		[breadcrumbEllipsis, last],
	];
};

const renderBreadcrumbs = (crumbs: readonly SafeText[], {crumb}: Glyphs): TextPiece[] =>
	crumbs.flatMap((text, index) => [
		...(index === 0 ? [] : [piece(safeLiteral(' ')), piece(crumb, 'quiet'), piece(safeLiteral(' '))]),
		piece(text, index === crumbs.length - 1 ? 'strong' : 'plain'),
	]);

const renderHeaderStatus = (
	{readOnly, helm, mark, fresh}: SafeModel<HeaderModel>,
	separator: TextPiece,
	withHelm: boolean,
): TextPiece[] => [
	...(readOnly === null ? [] : [piece(readOnly, 'attention'), separator]),
	...(withHelm && helm.text !== '' ? [piece(helm.text, helm.tone), separator] : []),
	...(mark === null ? [] : [piece(mark.text, mark.tone), ...(fresh.text === '' ? [] : [separator])]),
	piece(fresh.text, fresh.tone),
	gap(1),
];

/** On a narrow terminal, the Helm version is hidden unless it is a warning, and then the breadcrumbs are shortened. */
export const renderHeader = (model: SafeModel<HeaderModel>, columns: number, glyphs: Glyphs): LineSpec => {
	const separator = gap(columns < 100 ? 2 : 3);
	const title = [model.title, model.verdict].flatMap(part => (part ? [separator, piece(part.text, part.tone)] : []));
	const badge = model.isProtected === true ? [piece(safeLiteral('PROD'), 'alert'), gap(1)] : [];
	const candidates = listBreadcrumbLayouts(model.crumbs).flatMap((crumbs, index, all) =>
		(model.helm.tone === 'quiet' || index >= all.length - 2 ? [true, false] : [true]).map(withHelm => ({
			crumbs,
			withHelm,
		})),
	);
	const layouts = candidates.map(({crumbs, withHelm}) => ({
		left: [gap(1), ...badge, ...renderBreadcrumbs(crumbs, glyphs), ...title],
		right: renderHeaderStatus(model, separator, withHelm),
	}));
	const layout =
		layouts.find(({left, right}) => measurePieces(left) + 2 + measurePieces(right) <= columns) ?? layouts.at(-1)!;
	return justifyLine(layout.left, layout.right, columns);
};

export const renderHorizontalRule = (columns: number, {rule}: Glyphs): LineSpec => ({
	pieces: [piece(repeatSafeText(rule, columns), 'quiet')],
});

/** A rule with the title of the pane below it. */
export function renderPaneTitle(title: SafeText, columns: number): LineSpec {
	const rule = safeLiteral('─');
	const text = truncateMiddle(title, columns - 4);
	const rest = repeatSafeText(rule, columns - getDisplayWidth(text) - 3);
	return {pieces: [piece(rule, 'quiet'), gap(1), piece(text, 'strong'), gap(1), piece(rest, 'quiet')]};
}

/** `key` is the label of the key whose name is `name`. */
export type HintModel = {readonly key: string; readonly name?: string; readonly label: string};

const renderHint = ({key, name = key, label}: SafeModel<HintModel>): TextPiece[] =>
	[piece(key, 'accent'), piece(safeText` ${label}`, 'quiet')].map(part => ({...part, keys: [name]}));

/** Pinned hints (help, back and quit) are always visible. The others are dropped from the end until the bar fits. */
export const renderHintBar = (
	hints: SafeModel<readonly HintModel[]>,
	pinnedHints: SafeModel<readonly HintModel[]>,
	columns: number,
): LineSpec => {
	const pinnedPieces = pinnedHints.flatMap(hint => [gap(2), ...renderHint(hint)]);
	const pieces: TextPiece[] = [gap(1)];
	for (const hint of hints) {
		const added = [...(pieces.length === 1 ? [] : [gap(2)]), ...renderHint(hint)];
		if (measurePieces(pieces) + measurePieces(added) + measurePieces(pinnedPieces) > columns - 1) {
			break;
		}

		pieces.push(...added);
	}

	return {pieces: [...pieces, ...(pieces.length === 1 ? pinnedPieces.slice(1) : pinnedPieces)]};
};

const renderTab = ({digit, label, current}: SafeModel<TabLabel>, withLabels: boolean): TextPiece[] =>
	[
		piece(digit, current ? 'accent' : 'quiet'),
		...(current || withLabels ? [piece(safeText` ${label}`, current ? 'accent' : 'plain')] : []),
	].map(part => ({...part, keys: [digit]}));

/** On a narrow terminal, only the active tab keeps its label. */
export const renderTabBar = (tabs: SafeModel<readonly TabLabel[]>, columns: number): LineSpec => {
	// The marker identifies the active tab without color.
	const renderTabs = (withLabels: boolean, spacing = 2): TextPiece[] =>
		tabs.flatMap((tab, index) => [
			gap(index === 0 ? 0 : spacing - 1),
			tab.current ? piece(safeLiteral('▸'), 'accent') : gap(1),
			...renderTab(tab, withLabels),
		]);
	const layouts = [renderTabs(true), renderTabs(true, 1)];
	return {pieces: layouts.find(pieces => measurePieces(pieces) <= columns) ?? renderTabs(false)};
};
