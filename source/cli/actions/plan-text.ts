import {getRemainingMembers} from '../../actions/group/plan.ts';
import type {GroupPlan} from '../../actions/group/types.ts';
import {minDigestLength} from '../../actions/plan/build.ts';
import {summarizePlannedResources} from '../../actions/plan/format.ts';
import {formatPlan} from '../../actions/plan/overview.ts';
import type {Plan} from '../../actions/plan/types.ts';
import {listPlanRows, type PlanRow} from '../../actions/view/rows.ts';
import {
	canAcknowledge,
	formatAcknowledgement,
	isGroupPlan,
	summarizePlan,
	type ListedBlocker,
	type PlanSummary,
} from '../../actions/view/summary.ts';
import {overviewLabelWidth} from '../../diff/condense.ts';
import {joinSafeText, repeatSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {indentLines, wrapText} from '../../shared/text-layout.ts';
import {colorize, renderStyledLines, type Tone} from '../output/color.ts';
import type {Output} from '../output/output.ts';
import {createTableCell, formatTerminalTable, type Cell} from '../output/table.ts';
import type {RenderContext} from './json.ts';

/** The width is capped because longer lines are hard to read. */
const getPlanWidth = ({columns}: Output): number => Math.min(columns ?? 100, 100);

const indentBy = (lines: readonly SafeText[], indent: number): SafeText[] =>
	indentLines(lines, repeatSafeText(safeLiteral(' '), indent));

export const wrapPlanText = (text: string, output: Output, indent = 0): SafeText[] =>
	indentBy(wrapText(output.text(text), getPlanWidth(output) - indent), indent);

export const joinBlocks = (...blocks: ReadonlyArray<readonly SafeText[]>): SafeText =>
	joinSafeText(
		blocks.filter(lines => lines.length > 0).map(lines => joinSafeText(lines, safeLiteral('\n'))),
		safeLiteral('\n\n'),
	);

const withTitle = (title: SafeText, lines: readonly SafeText[]): readonly SafeText[] =>
	lines.length === 0 ? [] : [title, ...lines];

const formatNested = ({line}: PlanRow, output: Output, indent: number): readonly SafeText[] =>
	indentBy(renderStyledLines(line === undefined ? [] : [line], output, indent), indent);

function formatHeading({where, title, verdict, digest, isEmpty}: PlanSummary, output: Output): readonly SafeText[] {
	const heading = safeText`${output.line(title)}: ${safeLiteral(verdict === 'go' ? 'GO' : 'STOP')}`;
	const tone: Tone = verdict === 'go' ? 'good' : 'bad';
	return [
		output.command(where),
		isEmpty ? safeLiteral('Nothing left to do') : colorize(heading, output.color ? tone : 'plain'),
		safeText`digest ${output.name(digest.slice(0, minDigestLength))}`,
	];
}

function formatBlocker(blocker: ListedBlocker, output: Output): readonly SafeText[] {
	const {release, code, object, message, acknowledged} = blocker;
	const subject = `${object === null ? '' : `: ${object}`}${acknowledged ? ' (acknowledged)' : ''}`;
	return [
		safeText`  ${output.command(release === null ? code : `${release} ${code}`)}${output.text(subject)}`,
		...wrapPlanText(message, output, 4),
		...(canAcknowledge(blocker)
			? [output.command(`    Override with --acknowledge ${formatAcknowledgement(blocker)}`)]
			: []),
	];
}

const formatOverviewRow = ({cells: [label = ''] = [], text}: PlanRow, output: Output): readonly SafeText[] =>
	wrapText(output.text(text), getPlanWidth(output) - overviewLabelWidth).map(
		(part, index) => safeText`${output.text((index === 0 ? label : '').padEnd(overviewLabelWidth))}${part}`,
	);

const formatChanges = (rows: readonly PlanRow[], output: Output): readonly SafeText[] =>
	rows.flatMap(row => {
		const {line, cells, text, address} = row;
		return line === undefined
			? wrapPlanText(cells === undefined ? text : `${cells[0]} ${address} (${text})`, output, 2)
			: formatNested(row, output, 0);
	});

/** Only the steps that change something get their effect and undo text by default. Commands are never wrapped. */
function formatSteps([step, ...rest]: readonly PlanRow[], output: Output, isFull: boolean): readonly SafeText[] {
	if (step === undefined) {
		return [];
	}

	const {cells = [], text, command, details = []} = step;
	const end = [...rest, step].findIndex(({isNested}) => isNested !== true);
	const changes = [
		...(command === undefined ? [] : [output.command(`     ${command}`)]),
		...rest.slice(0, end).flatMap(row => formatNested(row, output, 3)),
	];
	return [
		...wrapPlanText(`${cells[0]}. ${text}`, output, 2),
		...changes,
		...details.slice(0, isFull || changes.length > 0 ? 2 : 0).flatMap(detail => wrapPlanText(detail, output, 5)),
		...formatSteps(rest.slice(end), output, isFull),
	];
}

const groupColumns = [
	{title: safeLiteral('#'), align: 'right', minWidth: null},
	{title: safeLiteral('RELEASE'), align: 'left', minWidth: null},
	{title: safeLiteral('PLAN'), align: 'left', minWidth: null},
	{title: safeLiteral('VERDICT'), align: 'left', minWidth: null},
	{title: safeLiteral('AFTER'), align: 'left', minWidth: 12},
] as const;

const toMemberCells = ({cells = [], member, style}: PlanRow, output: Output): readonly Cell[] =>
	[...cells, member!.after.join(', ') || '·'].map(text =>
		createTableCell(output.line(text), style === 'bad' ? style : 'plain'),
	);

/** A group prints each release's plan first, so that its own summary is visible at the prompt. */
export async function formatPlanText(
	plan: Plan | GroupPlan,
	action: string,
	context: RenderContext,
	isFull: boolean,
): Promise<SafeText> {
	const {output, redactor} = context;
	const summary = summarizePlan(plan, action);
	const rows = listPlanRows(isGroupPlan(plan) ? plan : formatPlan(plan, redactor), isFull);
	const {
		releases = [],
		overview = [],
		values = [],
		hooks = [],
		resources = [],
		prunes,
		settings,
		steps = [],
		notes,
	} = Object.groupBy(rows, ({section}) => section);
	const list = (items: ReadonlyArray<Pick<PlanRow, 'text'>> = []): readonly SafeText[] =>
		items.flatMap(({text}) => wrapPlanText(text, output, 2));
	const blockers = withTitle(
		safeLiteral(plan.verdict === 'go' ? 'Acknowledged' : 'Blockers'),
		summary.blockers.flatMap(blocker => formatBlocker(blocker, output)),
	);
	const unavailable = plan.unavailable === null ? [] : wrapPlanText(plan.unavailable.message, output);
	if (isGroupPlan(plan)) {
		const members = getRemainingMembers(plan).map(async (member, index, {length}) =>
			member.plan === null
				? []
				: [
						safeText`-- ${index + 1} of ${length}: ${output.text(member.release)} --`,
						await formatPlanText(member.plan, action, context, isFull),
					],
		);
		const skipped = plan.members.flatMap(({release, skip}) => (skip === null ? [] : {text: `${release}: ${skip}`}));
		return joinBlocks(
			...(await Promise.all(members)),
			formatHeading(summary, output),
			[
				await formatTerminalTable(
					groupColumns,
					releases.map(row => toMemberCells(row, output)),
					output,
				),
			],
			withTitle(safeLiteral('Skipped'), list(skipped)),
			blockers,
			withTitle(safeLiteral('Note'), list(notes)),
			unavailable,
		);
	}

	const counts = plan.objects.length === 0 ? 'none' : summarizePlannedResources(plan.objects);
	return joinBlocks(
		formatHeading(summary, output),
		blockers,
		overview.flatMap(row => formatOverviewRow(row, output)),
		withTitle(safeLiteral('Values'), formatChanges(values, output)),
		plan.policy === null && plan.objects.length === 0
			? []
			: [output.line(`Resources: ${counts}`), ...formatChanges(resources, output)],
		withTitle(safeLiteral('Hook changes'), formatChanges(hooks, output)),
		withTitle(safeLiteral('Release records to delete'), list(prunes)),
		withTitle(safeLiteral('Helm settings'), list(settings)),
		withTitle(safeLiteral('Steps'), formatSteps(steps, output, isFull)),
		withTitle(safeLiteral('Note'), list(notes)),
		isFull ? [] : [safeLiteral('Use --full to show every resource, field and step.')],
		unavailable,
	);
}
