/** The content of a plan, in display order. The CLI prints these rows, and the UI makes them selectable. */
import {limitItems, limitLines} from '../../diff/condense.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {createStyledLine, type LineStyle, type StyledLine} from '../../shared/styled-line.ts';
import {describeMemberPlan} from '../group/outcome.ts';
import type {GroupMember, GroupPlan} from '../group/types.ts';
import {formatHelmCommand} from '../plan/commands.ts';
import {getManifestDiffKey, summarizePlannedResources} from '../plan/format.ts';
import {buildPlanOverview, type FormattedPlan} from '../plan/overview.ts';
import {formatPlanPolicy} from '../plan/policy.ts';
import {getPlanVerdict, type Plan, type PlanBlocker, type PlannedObject} from '../plan/types.ts';
import {isGroupPlan, type ListedBlocker} from './summary.ts';

export type PlanRow = {
	readonly section: 'releases' | 'blockers' | 'overview' | 'resources' | 'prunes' | 'steps' | 'settings' | 'notes';
	/** Short columns before the text, such as a step's number. */
	readonly cells?: readonly string[];
	readonly text: string;
	readonly style?: LineStyle;
	/** The row belongs to the one above it, like a changed field to its resource. */
	readonly isNested?: boolean;
	readonly command?: string | undefined;
	readonly details?: readonly string[];
	/** The changed fields of a resource, unless they follow as rows. */
	readonly fields?: readonly string[] | undefined;
	readonly blocker?: ListedBlocker;
	readonly member?: GroupMember;
};

const maxManifestLines = 20;
const maxListedPrunes = 5;

const changeStyles: Readonly<Record<PlannedObject['change'], LineStyle>> = {
	create: 'plain',
	patch: 'plain',
	delete: 'attention',
	keep: 'quiet',
	same: 'quiet',
	unknown: 'attention',
};

const toNestedRows = (section: PlanRow['section'], lines: readonly StyledLine[] = []): readonly PlanRow[] =>
	lines.map(({text, role}) => ({section, text, style: role, isNested: true, details: [text.trim()]}));

const toTextRows = (section: PlanRow['section'], texts: readonly string[]): readonly PlanRow[] =>
	texts.map(text => ({section, text}));

export const toBlockerRow = (blocker: PlanBlocker, release: string | null = null): PlanRow => ({
	section: 'blockers',
	text: [blocker.code, blocker.object, blocker.message].filter(part => part !== null).join(': '),
	style: blocker.acknowledged ? 'quiet' : 'bad',
	blocker: {...blocker, release},
});

const toResourceRow = ({address, change, why, refusal, owner}: PlannedObject, fields?: readonly string[]): PlanRow => ({
	section: 'resources',
	cells: [refusal === null ? change : 'rejected', address],
	text: why,
	style: refusal === null ? changeStyles[change] : 'bad',
	fields,
	details: [
		`${address}: ${why}`,
		refusal?.message ?? [],
		fields ?? [],
		owner === null ? [] : `owned by ${owner}`,
	].flat(),
});

function listResourceRows({objects, formatted, condensed}: FormattedPlan, isFull: boolean): readonly PlanRow[] {
	if (isFull) {
		return objects
			.filter(({change, fields}) => change !== 'same' || fields.length > 0)
			.flatMap(object => [toResourceRow(object), ...toNestedRows('resources', formatted[object.address])]);
	}

	const byAddress = new Map(objects.map(object => [object.address, object]));
	return [
		...condensed.resources.map(({address, fields}) => toResourceRow(byAddress.get(address)!, fields)),
		...toTextRows(
			'resources',
			condensed.repeated.map(({count, field}) => `${count} resources: ${field}`),
		),
	];
}

/** One line per field of a direct write, or a line diff for a manifest. */
function listPatchLines(patch: PlannedPatch, {formatted}: FormattedPlan, isFull: boolean): readonly StyledLine[] {
	const lines = patch.changes.flatMap(({path, from, to}) => {
		const diff = formatted[getManifestDiffKey(patch, {path})] ?? [
			createStyledLine(`${path}: ${JSON.stringify(from)} to ${JSON.stringify(to)}`),
		];
		return isFull ? diff : limitLines(diff, maxManifestLines);
	});
	return [
		createStyledLine(`${patch.operation} ${patch.object}`, 'quiet'),
		...lines.map(line => ({...line, text: `  ${line.text}`})),
	];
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
		style: label === 'Warning' ? 'attention' : 'strong',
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

/** A group is confirmed as a whole, so each release also shows its warnings and deletions. */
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
			...reasons.map(reason => toBlockerRow(reason, release)),
			...toTextRows(
				'overview',
				risks.map(({label, text}) => `${label}: ${text}`),
			),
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
		...plan.reasons.map(reason => toBlockerRow(reason)),
		...listOverviewRows(plan, isFull),
		...listResourceRows(plan, isFull),
		...listStepRows(plan, isFull),
		...toTextRows('settings', listSettings(plan)),
		...notes,
		...toTextRows('prunes', limitItems(prunes, isFull ? Infinity : maxListedPrunes)),
	];
}
