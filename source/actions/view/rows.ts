/** The content of a plan, in display order. The CLI prints these rows, and the UI makes them selectable. */
import {limitItems, limitLines, shortenAddress} from '../../diff/condense.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {createStyledLine, type LineStyle, type StyledLine} from '../../shared/styled-line.ts';
import {describeMemberPlan} from '../group/outcome.ts';
import type {GroupMember, GroupPlan} from '../group/types.ts';
import {formatHelmCommand} from '../plan/commands.ts';
import {getManifestDiffKey, summarizePlannedResources} from '../plan/format.ts';
import {buildPlanOverview, type FormattedPlan} from '../plan/overview.ts';
import {formatPlanPolicy} from '../plan/policy.ts';
import {getPlanVerdict, type Plan, type PlanBlocker, type PlannedObject} from '../plan/types.ts';
import {isGroupPlan, sortBlockers, type ListedBlocker} from './summary.ts';

export type PlanRow = {
	readonly section:
		| 'releases'
		| 'blockers'
		| 'overview'
		| 'values'
		| 'hooks'
		| 'resources'
		| 'prunes'
		| 'steps'
		| 'settings'
		| 'notes';
	/** Short columns before the text, such as a step's number. */
	readonly cells?: readonly string[];
	readonly text: string;
	readonly style?: LineStyle;
	/** The row belongs to the one above it, like a changed field to its resource. */
	readonly isNested?: boolean;
	readonly command?: string | undefined;
	readonly details?: readonly string[];
	/** Set for a line of a diff. */
	readonly line?: StyledLine;
	readonly address?: string;
	readonly blocker?: ListedBlocker;
	readonly member?: GroupMember;
};

const maxManifestLines = 20;
const maxValueLines = 10;
const maxListedResources = 8;
const maxRepeatedChanges = 3;

/** The listed resources share these lines, but each gets the minimum. */
const resourceLines = {total: 30, min: 3};
const maxListedPrunes = 5;

const digestNote = 'The digest identifies this exact plan. If the release changes before you confirm, nothing runs.';

const changeStyles: Readonly<Record<PlannedObject['change'], LineStyle>> = {
	create: 'plain',
	patch: 'plain',
	recreate: 'attention',
	delete: 'attention',
	keep: 'quiet',
	same: 'quiet',
	unknown: 'attention',
};

const toNestedRows = (section: PlanRow['section'], lines: readonly StyledLine[] = []): readonly PlanRow[] =>
	lines.map(line => ({section, text: line.text, isNested: true, line}));

const toTextRows = (section: PlanRow['section'], texts: readonly string[]): readonly PlanRow[] =>
	texts.map(text => ({section, text}));

export const toBlockerRow = (blocker: PlanBlocker, release: string | null = null): PlanRow => ({
	section: 'blockers',
	text: [blocker.code, blocker.object, blocker.message].filter(part => part !== null).join(': '),
	style: blocker.acknowledged ? 'quiet' : 'bad',
	blocker: {...blocker, release},
});

const toResourceRow = ({address, change, why, refusal, owner}: PlannedObject, isFull: boolean): PlanRow => ({
	section: 'resources',
	cells: [refusal === null ? change : 'rejected', isFull ? address : shortenAddress(address)],
	text: why,
	style: refusal === null ? changeStyles[change] : 'bad',
	address,
	details: [`${address}: ${why}`, refusal?.message ?? [], owner === null ? [] : `owned by ${owner}`].flat(),
});

function listResourceRows({objects, formatted, condensed}: FormattedPlan, isFull: boolean): readonly PlanRow[] {
	if (isFull) {
		return objects
			.filter(({change, fields}) => change !== 'same' || fields.length > 0)
			.flatMap(object => [toResourceRow(object, true), ...toNestedRows('resources', formatted[object.address])]);
	}

	const {resources, repeated} = condensed;
	const byAddress = new Map(objects.map(object => [object.address, object]));
	const listed = resources.slice(0, maxListedResources);
	const share = Math.floor(resourceLines.total / listed.filter(({lines}) => lines.length > 0).length);
	const countRest = (count: number, noun: string): readonly PlanRow[] =>
		toTextRows('resources', count > 0 ? [`and ${formatCount(count, noun)}`] : []);
	return [
		...listed.flatMap(({address, lines}) => [
			toResourceRow(byAddress.get(address)!, false),
			...toNestedRows('resources', limitLines(lines, Math.max(share, resourceLines.min))),
		]),
		...countRest(resources.length - listed.length, 'more resource'),
		...repeated
			.slice(0, maxRepeatedChanges)
			.flatMap(({count, lines}) => [
				...toTextRows('resources', [`same change in ${count} resources`]),
				...toNestedRows('resources', lines),
			]),
		...countRest(repeated.length - maxRepeatedChanges, 'more repeated change'),
	];
}

/** One line per field of a direct write, or a line diff for a manifest. */
function listPatchLines(
	patch: PlannedPatch,
	{formatted, policy}: FormattedPlan,
	isFull: boolean,
): readonly StyledLine[] {
	// In a plan that does not run Helm, the resource's diff already shows these fields.
	if (!isFull && policy === null && (formatted[patch.object] ?? []).length > 0 && patch.changes.length > 0) {
		return [];
	}

	const lines = patch.changes.flatMap(({path, from, to}) => {
		const diff = formatted[getManifestDiffKey(patch, {path})] ?? [
			createStyledLine(`    ${path}: ${JSON.stringify(from)} → ${JSON.stringify(to)}`),
		];
		return isFull ? diff : limitLines(diff, maxManifestLines);
	});
	return [createStyledLine(`  ${patch.operation} ${patch.object}`, 'quiet'), ...lines];
}

const listStepRows = (plan: FormattedPlan, isFull: boolean): readonly PlanRow[] =>
	plan.steps.flatMap(({title, command, patch, effect, reverse, precondition}, index) => [
		{
			section: 'steps',
			cells: [String(index + 1)],
			text: title,
			style: 'strong',
			command: command === null ? undefined : formatHelmCommand(plan, command),
			details: [effect, `undo: ${reverse}`, `requires: ${precondition}`],
		},
		...toNestedRows('steps', patch === null ? [] : listPatchLines(patch, plan, isFull)),
	]);

const listOverviewRows = (plan: Plan, isFull: boolean): readonly PlanRow[] =>
	buildPlanOverview(plan, isFull).map(({label, text}) => ({
		section: 'overview',
		cells: [label],
		text,
		style: label === 'Warning' || (label === 'Risk' && plan.risk?.level === 'high') ? 'attention' : 'strong',
	}));

const listSettings = (plan: Plan): readonly string[] =>
	plan.policy === null ? [] : [formatPlanPolicy(plan.policy, plan)];

function describeMember({release, skip, plan, named}: GroupMember): readonly string[] {
	return [
		named ? [] : 'Included because it depends on a marked release.',
		skip === null ? [] : `${release} is skipped: ${skip}.`,
		plan === null ? [] : `${release}: ${summarizePlannedResources(plan.objects)}.`,
		plan === null ? [] : listSettings(plan).map(settings => `Helm runs with: ${settings}.`),
	].flat();
}

/** A group is confirmed as a whole, so each release also shows its risks, warnings and deletions. */
function listMemberRows(member: GroupMember, index: number, group: GroupPlan): readonly PlanRow[] {
	const {release, skip, reasons, after, plan} = member;
	const verdict = skip === null ? getPlanVerdict(reasons) : 'skipped';
	const deletes =
		plan?.objects.some(({change}) => change === 'delete') === true || (plan?.consequences ?? []).length > 0;
	const risks = (plan === null ? [] : buildPlanOverview(plan)).filter(
		({label}) => label === 'Warning' || (deletes && label === 'Deletes'),
	);
	return [
		{
			section: 'releases',
			cells: [
				String(index + 1),
				release,
				describeMemberPlan(member, group),
				verdict === 'stop' ? 'blocked' : verdict,
			],
			text: after.length === 0 ? '' : `after ${joinWithAnd(after)}`,
			style: ({go: 'good', stop: 'bad', skipped: 'quiet'} as const)[verdict],
			details: describeMember(member),
			member,
		},
		...[
			...sortBlockers(reasons).map(reason => toBlockerRow(reason, release)),
			...toTextRows('overview', [
				...(plan?.risk?.reasons ?? []).map(({level, message}) => `Risk ${level}: ${message}`),
				...risks.map(({label, text}) => `${label}: ${text}`),
			]),
		].map(row => ({...row, member, isNested: true})),
	];
}

export function listPlanRows(plan: FormattedPlan | GroupPlan, isFull: boolean): readonly PlanRow[] {
	const notes = toTextRows('notes', plan.notes);
	if (isGroupPlan(plan)) {
		return [...plan.members.flatMap((member, index) => listMemberRows(member, index, plan)), ...notes];
	}

	const prunes = plan.prunes.map(({name}) => name);
	return [
		...sortBlockers(plan.reasons).map(reason => toBlockerRow(reason)),
		...listOverviewRows(plan, isFull),
		...toNestedRows('values', limitLines(plan.valueLines, isFull ? Infinity : maxValueLines)),
		...listResourceRows(plan, isFull),
		...toNestedRows('hooks', limitLines(plan.hookLines, isFull ? Infinity : maxValueLines)),
		...listStepRows(plan, isFull),
		...toTextRows('settings', listSettings(plan)),
		...notes,
		...toTextRows('notes', isFull ? [digestNote] : []),
		...toTextRows('prunes', limitItems(prunes, isFull ? Infinity : maxListedPrunes)),
	];
}
