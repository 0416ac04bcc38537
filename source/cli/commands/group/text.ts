import {getAction, getGroupSupport} from '../../../actions/registry.ts';
import {describeMemberPlan, describeGroupOutcome} from '../../../core/group/ending.ts';
import {getRemainingMembers} from '../../../core/group/group-plan.ts';
import type {GroupMember, GroupOutcome, GroupPlan} from '../../../core/group/types.ts';
import {capitalizeSentence} from '../../../core/plan/capitalised.ts';
import {minDigestLength} from '../../../core/plan/digest.ts';
import {getUnacknowledgedBlockers} from '../../../core/plan/reasons.ts';
import type {PlanBlocker} from '../../../core/plan/types.ts';
import type {Redactor} from '../../../core/redact/redactor.ts';
import {joinSafeText, repeatSafeText, safeText, sliceSafeText, safeLiteral, type SafeText} from '../../../core/text/shown.ts';
import {indentLines, wrapText} from '../../../core/text/wrap.ts';
import {colorize} from '../../output/colour.ts';
import type {Output} from '../../output/output.ts';
import {createTableCell, formatTerminalTable} from '../../output/table.ts';
import {formatPlanOutput, getPlanWidth} from '../plan/plan-text.ts';

type RenderContext = {readonly output: Output; readonly redactor: Redactor};

const newline = safeLiteral('\n');
const fourSpaces = repeatSafeText(safeLiteral(' '), 4);
const unknownMarker = safeLiteral('·');

const groupColumns = [
	{title: safeLiteral('#'), align: 'right', least: null},
	{title: safeLiteral('RELEASE'), align: 'left', least: null},
	{title: safeLiteral('PLAN'), align: 'left', least: null},
	{title: safeLiteral('VERDICT'), align: 'left', least: null},
	{title: safeLiteral('AFTER'), align: 'left', least: 12},
] as const;

const buildVerdictCell = ({skip, reasons}: GroupMember) => {
	if (skip !== null) {
		return createTableCell(safeLiteral('skipped'), 'quiet');
	}

	return getUnacknowledgedBlockers({reasons}).length > 0 ? createTableCell(safeLiteral('stop'), 'bad') : createTableCell(safeLiteral('go'), 'good');
};

const formatExecutionOrder = async (plan: GroupPlan, output: Output): Promise<SafeText> => formatTerminalTable(groupColumns, plan.members.map((member, index) => [
	createTableCell(safeText`${index + 1}`),
	createTableCell(output.text(member.release), 'strong'),
	createTableCell(output.line(describeMemberPlan(member, plan))),
	buildVerdictCell(member),
	createTableCell(member.after.length === 0 ? unknownMarker : output.line(member.after.join(', '))),
]), output);

const formatMemberBlocker = ({release}: GroupMember, {code, message, object, acknowledge, acknowledged}: PlanBlocker, output: Output): readonly SafeText[] => [
	safeText`  ${output.text(release)} ${output.name(code)}${object === null ? safeLiteral('') : safeText`: ${output.text(object)}`}${safeLiteral(acknowledged ? ' (acknowledged)' : '')}`,
	...indentLines(wrapText(output.text(message), getPlanWidth(output) - 4), fourSpaces),
	...acknowledge === null || acknowledged ? [] : [safeText`    Override with --acknowledge ${output.text(release)}:${output.name(acknowledge)}`],
];

const formatOptionalSection = (title: SafeText, lines: readonly SafeText[]): readonly SafeText[] => lines.length === 0 ? [] : [joinSafeText([title, ...lines], newline)];

const formatGroupNotes = (notes: readonly string[], output: Output): readonly SafeText[] => notes.flatMap(note => indentLines(wrapText(output.text(note), getPlanWidth(output) - 2)));

/**
 * Summarizes the cluster, action, release order and blockers. It is printed last so that it is visible at the
 * confirmation prompt.
 */
const formatGroupSummary = async (plan: GroupPlan, output: Output): Promise<SafeText> => {
	const {action, verdict, members, digest, notes, unavailable, where, confirm} = plan;
	const remaining = getRemainingMembers(plan);
	const title = remaining.length === 0
		? safeLiteral('Nothing left to do')
		: safeText`${output.line(capitalizeSentence(getGroupSupport(action).verb.base))} ${output.text(confirm)}: ${safeLiteral(verdict === 'go' ? 'GO' : 'STOP')}`;
	return joinSafeText([
		joinSafeText([
			output.command(where),
			output.color && remaining.length > 0 ? colorize(title, verdict === 'go' ? 'good' : 'bad') : title,
			safeText`digest ${sliceSafeText(output.name(digest), 0, minDigestLength)}`,
		], newline),
		await formatExecutionOrder(plan, output),
		...formatOptionalSection(safeLiteral('Skipped'), members.filter(({skip}) => skip !== null).flatMap(({release, skip}) => indentLines(wrapText(safeText`${output.text(release)}: ${output.text(skip!)}`, getPlanWidth(output) - 2)))),
		...formatOptionalSection(safeLiteral(verdict === 'go' ? 'Acknowledged' : 'Blockers'), remaining.flatMap(member => member.reasons.flatMap(reason => formatMemberBlocker(member, reason, output)))),
		...formatOptionalSection(safeLiteral('Note'), formatGroupNotes(notes, output)),
		...unavailable === null ? [] : [joinSafeText(wrapText(output.text(unavailable.message), getPlanWidth(output)), newline)],
	], safeLiteral('\n\n'));
};

/** Formats each release's full plan in execution order, followed by the group summary. */
export const formatGroupPlan = async (plan: GroupPlan, {output, redactor}: RenderContext): Promise<SafeText> => {
	const remaining = getRemainingMembers(plan);
	return joinSafeText([
		...remaining.flatMap((member, index) => member.plan === null
			? []
			: [safeText`-- ${index + 1} of ${remaining.length}: ${output.text(member.release)} --\n${formatPlanOutput(member.plan, getAction(plan.action).describePlan(member.plan).title, {output, redactor})}`]),
		await formatGroupSummary(plan, output),
	], safeLiteral('\n\n'));
};

/** Formats one result line per release. */
export const formatGroupOutcome = (outcome: GroupOutcome, output: Output): SafeText => joinSafeText(describeGroupOutcome(outcome).flatMap(fact => wrapText(output.line(fact), getPlanWidth(output))), newline);
