import {getRemainingMembers} from '../../actions/group/plan.ts';
import type {GroupPlan} from '../../actions/group/types.ts';
import {minDigestLength} from '../../actions/plan/build.ts';
import {formatPlan} from '../../actions/plan/overview.ts';
import {formatBlockerMessage} from '../../actions/plan/remedy.ts';
import type {Plan} from '../../actions/plan/types.ts';
import {measureChangeNames} from '../../actions/view/changes.ts';
import {describePlanHeadline} from '../../actions/view/headline.ts';
import {sectionHeadings, type PlanRow} from '../../actions/view/row.ts';
import {listPlanRows} from '../../actions/view/rows.ts';
import {
	canAcknowledge,
	formatAcknowledgement,
	isGroupPlan,
	summarizePlan,
	type ListedBlocker,
	type PlanSummary,
} from '../../actions/view/summary.ts';
import {overviewLabelWidth} from '../../diff/condense.ts';
import {quoteCommand} from '../../helm/command.ts';
import {compact} from '../../shared/compact.ts';
import {repeatSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {getDisplayWidth, indentLines} from '../../shared/text-layout.ts';
import {colorize, renderStyledLines} from '../output/color.ts';
import {getTextWidth, joinBlocks, wrapLine} from '../output/layout.ts';
import type {Output, RenderContext} from '../output/output.ts';
import {createTableCell, formatTerminalTable, type Cell} from '../output/table.ts';

const indentBy = (lines: readonly SafeText[], indent: number): SafeText[] =>
	indentLines(lines, repeatSafeText(safeLiteral(' '), indent));

export const wrapPlanText = (text: string, output: Output, indent = 0): SafeText[] =>
	indentBy(wrapLine(text, output, indent), indent);

const withTitle = (title: SafeText, lines: readonly SafeText[]): readonly SafeText[] =>
	lines.length === 0 ? [] : [title, ...lines];

const formatNested = ({line}: PlanRow, output: Output, indent: number): readonly SafeText[] =>
	indentBy(renderStyledLines(line === undefined ? [] : [line], output, indent), indent);

function formatHeading(summary: PlanSummary, output: Output): readonly SafeText[] {
	const {text, style} = describePlanHeadline(summary);
	return [
		safeText`${output.command(summary.where)}: ${output.line(summary.title)}`,
		colorize(output.line(text), output.color ? style : 'plain'),
	];
}

function formatBlocker(blocker: ListedBlocker, output: Output): readonly SafeText[] {
	const {release, code, object, acknowledged} = blocker;
	const subject = `${object === null ? '' : `: ${object}`}${acknowledged ? ' (acknowledged)' : ''}`;
	return [
		safeText`  ${output.command(release === null ? code : `${release} ${code}`)}${output.text(subject)}`,
		...wrapPlanText(formatBlockerMessage(blocker), output, 4),
		...(canAcknowledge(blocker)
			? [output.command(`    Override with --acknowledge ${formatAcknowledgement(blocker)}`)]
			: []),
	];
}

const formatOverviewRow = ({cells: [label = ''] = [], text}: PlanRow, output: Output): readonly SafeText[] =>
	wrapLine(text, output, overviewLabelWidth).map(
		(part, index) => safeText`${output.text((index === 0 ? label : '').padEnd(overviewLabelWidth))}${part}`,
	);

const formatResources = (rows: readonly PlanRow[], output: Output): readonly SafeText[] =>
	rows.flatMap(row =>
		row.line === undefined
			? wrapPlanText(`${row.cells!.join(' ')} (${row.text})`, output, 2)
			: formatNested(row, output, 0),
	);

function formatChanges(rows: readonly PlanRow[], output: Output): readonly SafeText[] {
	const names = rows.map(({cells = []}) => output.line(cells[0] ?? ''));
	const width = measureChangeNames(names, getTextWidth(output));
	return rows.flatMap(({line}, index) => {
		const name = names[index]!;
		const [first, ...rest] = renderStyledLines([line!], output, width);
		const padding = width - getDisplayWidth(name);
		return padding < 0
			? [name, ...indentBy([first!, ...rest], width)]
			: [safeText`${name}${repeatSafeText(safeLiteral(' '), padding)}${first!}`, ...indentBy(rest, width)];
	});
}

/** Commands are never wrapped, so that they can be copied. */
const formatSteps = (rows: readonly PlanRow[], output: Output, isFull: boolean): readonly SafeText[] =>
	rows.flatMap(row => {
		const {cells: [marker] = [], text, command, details = []} = row;
		if (row.line !== undefined) {
			return formatNested(row, output, 3);
		}

		const lead = marker === undefined ? '' : `  ${marker} `;
		const indent = Math.max(lead.length, 2);
		return [
			...wrapLine(text, output, lead.length).map(
				(part, index) => safeText`${output.text(index === 0 ? lead : ' '.repeat(lead.length))}${part}`,
			),
			...(command === undefined ? [] : indentBy([output.command(command)], indent)),
			...details.slice(0, isFull ? 2 : 0).flatMap(detail => wrapPlanText(detail, output, indent)),
		];
	});

/** The flags that take the place of `--dry-run` to run this exact plan without a prompt. */
function formatConfirmation(summary: PlanSummary, output: Output): SafeText {
	const {confirm, context, verdict, unavailable} = summary;
	const digest = summary.digest.slice(0, minDigestLength);
	if (verdict === 'stop' || unavailable !== null) {
		return safeText`Plan digest ${output.name(digest)}`;
	}

	const flags = [
		'--confirm',
		confirm,
		'--digest',
		digest,
		...(context === null ? [] : ['--confirm-context', context]),
	];
	return output.command(`To run this plan: ${quoteCommand(flags)}`);
}

function formatMembers(rows: readonly PlanRow[], output: Output): SafeText {
	const toCell = (text: string, {style}: PlanRow): Cell =>
		createTableCell(output.line(text), style === 'bad' ? style : 'plain');
	return formatTerminalTable(
		[
			{title: '#', align: 'right', cell: row => toCell(row.cells![0]!, row)},
			{title: 'RELEASE', cell: row => toCell(row.cells![1]!, row)},
			{title: 'PLAN', cell: row => toCell(row.cells![2]!, row)},
			{title: 'VERDICT', cell: row => toCell(row.cells![3]!, row)},
			{title: 'AFTER', minWidth: 12, cell: row => toCell(row.member!.after.join(', ') || '·', row)},
		],
		rows,
		output,
	);
}

type PlanTextOptions = {readonly isFull: boolean; readonly isDryRun: boolean};

/** A group prints each release's plan first, so that its own summary is visible at the prompt. */
function listBlocks(
	plan: Plan | GroupPlan,
	action: string,
	context: RenderContext,
	isFull: boolean,
): ReadonlyArray<readonly SafeText[]> {
	const {output, redactor} = context;
	const summary = summarizePlan(plan, action);
	const rows = listPlanRows(isGroupPlan(plan) ? plan : formatPlan(plan, redactor), isFull);
	const section = (name: PlanRow['section']): readonly PlanRow[] => rows.filter(row => row.section === name);
	const list = (items: ReadonlyArray<Pick<PlanRow, 'text'>>): readonly SafeText[] =>
		items.flatMap(({text}) => wrapPlanText(text, output, 2));
	const titled = (
		name: PlanRow['section'],
		format: (members: readonly PlanRow[], output: Output) => readonly SafeText[],
	): readonly SafeText[] => withTitle(output.line(sectionHeadings[name] ?? ''), format(section(name), output));
	const blockers = withTitle(
		safeLiteral(plan.verdict === 'go' ? 'Acknowledged' : 'Blockers'),
		summary.blockers.flatMap(blocker => formatBlocker(blocker, output)),
	);
	if (isGroupPlan(plan)) {
		const members = getRemainingMembers(plan).flatMap((member, index, {length}) =>
			member.plan === null
				? []
				: [
						[safeText`-- ${index + 1} of ${length}: ${output.text(member.release)} --`],
						...listBlocks(member.plan, action, context, isFull),
					],
		);
		const skipped = plan.members.flatMap(({release, skip}) => (skip === null ? [] : {text: `${release}: ${skip}`}));
		return [
			...members,
			formatHeading(summary, output),
			[formatMembers(section('releases'), output)],
			withTitle(safeLiteral('Skipped'), list(skipped)),
			blockers,
			titled('notes', list),
		];
	}

	const changes = [
		titled('values', formatResources),
		titled('resources', formatResources),
		titled('hooks', formatResources),
	];
	return [
		[...formatHeading(summary, output), ...list(section('risk'))],
		blockers,
		section('overview').flatMap(row => formatOverviewRow(row, output)),
		formatChanges(section('changes'), output),
		...changes,
		titled('steps', steps => formatSteps(steps, output, true)),
		titled('notes', list),
		titled('prunes', list),
		formatSteps(section('run'), output, false),
	];
}

export function formatPlanText(
	plan: Plan | GroupPlan,
	action: string,
	context: RenderContext,
	{isFull, isDryRun}: PlanTextOptions,
): SafeText {
	const {output} = context;
	const summary = summarizePlan(plan, action);
	return joinBlocks(
		...listBlocks(plan, action, context, isFull),
		compact([
			...(plan.unavailable === null ? [] : wrapPlanText(plan.unavailable.message, output)),
			!isFull && safeLiteral('Use --full to show every field, step and setting.'),
			isDryRun && !summary.isEmpty && formatConfirmation(summary, output),
		]),
	);
}
