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
import {repeatSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import {indentLines} from '../../shared/text-layout.ts';
import {colorize, renderStyledLines, type Tone} from '../output/color.ts';
import {wrapLine, joinBlocks} from '../output/layout.ts';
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
	wrapLine(text, output, overviewLabelWidth).map(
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

/** A group prints each release's plan first, so that its own summary is visible at the prompt. */
export function formatPlanText(
	plan: Plan | GroupPlan,
	action: string,
	context: RenderContext,
	isFull: boolean,
): SafeText {
	const {output, redactor} = context;
	const summary = summarizePlan(plan, action);
	const rows = listPlanRows(isGroupPlan(plan) ? plan : formatPlan(plan, redactor), isFull);
	const section = (name: PlanRow['section']): readonly PlanRow[] => rows.filter(row => row.section === name);
	const list = (items: ReadonlyArray<Pick<PlanRow, 'text'>>): readonly SafeText[] =>
		items.flatMap(({text}) => wrapPlanText(text, output, 2));
	const blockers = withTitle(
		safeLiteral(plan.verdict === 'go' ? 'Acknowledged' : 'Blockers'),
		summary.blockers.flatMap(blocker => formatBlocker(blocker, output)),
	);
	const unavailable = plan.unavailable === null ? [] : wrapPlanText(plan.unavailable.message, output);
	if (isGroupPlan(plan)) {
		const members = getRemainingMembers(plan).map((member, index, {length}) =>
			member.plan === null
				? []
				: [
						safeText`-- ${index + 1} of ${length}: ${output.text(member.release)} --`,
						formatPlanText(member.plan, action, context, isFull),
					],
		);
		const skipped = plan.members.flatMap(({release, skip}) => (skip === null ? [] : {text: `${release}: ${skip}`}));
		return joinBlocks(
			...members,
			formatHeading(summary, output),
			[formatMembers(section('releases'), output)],
			withTitle(safeLiteral('Skipped'), list(skipped)),
			blockers,
			withTitle(safeLiteral('Note'), list(section('notes'))),
			unavailable,
		);
	}

	const counts = plan.objects.length === 0 ? 'none' : summarizePlannedResources(plan.objects);
	return joinBlocks(
		formatHeading(summary, output),
		blockers,
		section('overview').flatMap(row => formatOverviewRow(row, output)),
		withTitle(safeLiteral('Values'), formatChanges(section('values'), output)),
		plan.policy === null && plan.objects.length === 0
			? []
			: [output.line(`Resources: ${counts}`), ...formatChanges(section('resources'), output)],
		withTitle(safeLiteral('Hook changes'), formatChanges(section('hooks'), output)),
		withTitle(safeLiteral('Release records to delete'), list(section('prunes'))),
		withTitle(safeLiteral('Helm settings'), list(section('settings'))),
		withTitle(safeLiteral('Steps'), formatSteps(section('steps'), output, isFull)),
		withTitle(safeLiteral('Note'), list(section('notes'))),
		isFull ? [] : [safeLiteral('Use --full to show every resource, field and step.')],
		unavailable,
	);
}
