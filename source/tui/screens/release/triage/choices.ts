/** The lower part of the Triage tab: the options, and links to the other findings. */
import {safeLiteral, safeText} from '../../../../shared/safe-text.ts';
import {fitToWidth} from '../../../../shared/text-layout.ts';
import {clipLines, renderParagraph} from '../../../components/lines.tsx';
import {blankLine, gap, justifyLine, line, piece, type LineSpec, type SafeModel} from '../../../components/span.ts';
import {wrapPieces} from '../../../components/wrap.ts';
import {clamp} from '../../../state/scroll.ts';
import type {Glyphs} from '../../../theme.ts';
import type {TriageModel} from './select.ts';

type Model = SafeModel<TriageModel>;
type Choice = Model['options'][number];
type Layout = {readonly columns: number; readonly glyphs: Glyphs};

const riskWidth = 7;
const detailIndent = 5;
/** Beyond this, the titles of other options come before the description of the selected one. */
const reservedDetailRows = 3;

/** The cursor has no bar here, which would outshine the blamed change. `index` is the cursor position. */
function renderChoice({title, aside, risk, isSelected}: Choice, index: number, {columns, glyphs}: Layout): LineSpec[] {
	const parts = [piece(title, isSelected ? 'strong' : 'plain'), piece(aside, 'accent')];
	return wrapPieces(parts, columns - 4 - (risk === null ? 0 : riskWidth)).map((pieces, row) => {
		const cursor = isSelected && row === 0 ? piece(glyphs.cursor, 'accent') : gap(1);
		const right = risk !== null && row === 0 ? [piece(fitToWidth(risk.text, riskWidth), risk.tone)] : [];
		return {
			...justifyLine([gap(1), cursor, gap(1), ...pieces], right, columns),
			selected: isSelected,
			hasBar: false,
			index,
		};
	});
}

/** Keeps as many whole choices as fit, and at least one: the selected one, and then the earliest. */
function fitChoices(blocks: readonly LineSpec[][], height: number): readonly LineSpec[][] {
	const isSelected = (block: readonly LineSpec[]): boolean => block[0]?.selected === true;
	const kept: LineSpec[][] = [];
	for (const block of blocks.toSorted((a, b) => Number(isSelected(b)) - Number(isSelected(a)))) {
		if (kept.length > 0 && kept.flat().length + block.length > height) {
			break;
		}

		kept.push(block);
	}

	return blocks.filter(block => kept.includes(block));
}

const renderCount = (shown: number, total: number) =>
	piece(shown < total ? safeText` (${shown} of ${total})` : safeLiteral(''), 'quiet');

/** The effect can hold a warning, so it comes first. Part of a command could be copied by mistake. */
function renderDetail({detail, command}: Model, height: number, {columns}: Layout): LineSpec[] {
	const text = detail.flatMap(part => renderParagraph(part, columns, {indent: detailIndent, tone: 'quiet'}));
	const shell =
		command === null ? [] : renderParagraph(command, columns, {indent: detailIndent, hanging: 7, tone: 'progress'});
	return text.length + shell.length <= height ? [...text, ...shell] : clipLines(text, height);
}

function renderOptions(model: Model, height: number, layout: Layout): LineSpec[] {
	const {options, isUnfixable} = model;
	const notice = isUnfixable ? [line(gap(1), piece(safeLiteral('No fix is known.'), 'strong'))] : [];
	if (options.length === 0) {
		return notice;
	}

	const rows = height - notice.length - 1;
	const blocks = options.map((option, index) => renderChoice(option, index, layout));
	const wanted = Math.min(renderDetail(model, Infinity, layout).length, reservedDetailRows);
	const kept = fitChoices(blocks, rows - clamp(rows - 2, 0, wanted));
	const detail = renderDetail(model, rows - kept.flat().length, layout);
	const hasRisk = options.some(({risk}) => risk !== null);
	const heading = justifyLine(
		[gap(1), piece(safeLiteral('Options'), 'quiet'), renderCount(kept.length, options.length)],
		hasRisk ? [piece(fitToWidth(safeLiteral('Risk'), riskWidth), 'quiet')] : [],
		layout.columns,
	);
	return [
		...notice,
		heading,
		...kept.flatMap(block => (block[0]?.selected === true ? [...block, ...detail] : block)),
	];
}

function renderOtherFindings({also, options}: Model, height: number, layout: Layout): LineSpec[] {
	if (also.length === 0) {
		return [];
	}

	const blocks = also.map((finding, index) => renderChoice(finding, options.length + index, layout));
	const kept = fitChoices(blocks, height - 1);
	return [line(gap(1), piece(safeLiteral('Also'), 'quiet'), renderCount(kept.length, also.length)), ...kept.flat()];
}

export function renderChoices(model: Model, height: number, layout: Layout): LineSpec[] {
	const others = renderOtherFindings(model, Math.floor(height / 3), layout);
	const options = renderOptions(model, height - others.length, layout);
	const hasSpace = options.length > 0 && others.length > 0 && options.length + others.length < height;
	return [...options, ...(hasSpace ? [blankLine] : []), ...others];
}
