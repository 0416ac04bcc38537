/** The content of a plan, in display order. The CLI prints these rows, and the UI makes them selectable. */
import {joinWithAnd} from '../../shared/format.ts';
import {describeMemberPlan} from '../group/outcome.ts';
import type {GroupMember, GroupPlan} from '../group/types.ts';
import {minDigestLength} from '../plan/build.ts';
import {summarizePlannedResources} from '../plan/format.ts';
import {buildPlanOverview, type FormattedPlan} from '../plan/overview.ts';
import {formatPlanPolicy} from '../plan/policy.ts';
import {getPlanVerdict, type Plan, type PlanBlocker} from '../plan/types.ts';
import {listAllChanges, listMainChanges} from './changes.ts';
import {toTextRows, type PlanRow} from './row.ts';
import {listAllSteps, listMainSteps} from './steps.ts';
import {isGroupPlan, sortBlockers} from './summary.ts';

export const toBlockerRow = (blocker: PlanBlocker, release: string | null = null): PlanRow => ({
	section: 'blockers',
	text: blocker.message,
	style: blocker.acknowledged ? 'quiet' : 'bad',
	blocker: {...blocker, release},
});

/** A reason that only names blockers is left out, because they follow in full. */
function listRiskReasons({risk, reasons, warnings = []}: Plan, isFull: boolean): readonly string[] {
	if (isFull && risk?.level === 'medium' && risk.reasons.length + reasons.length + warnings.length === 0) {
		return ['No specific risk was found, but triage does not rate this action as low.'];
	}

	return (risk?.reasons ?? []).filter(({code}) => code !== 'harmful').map(({message}) => message);
}

const listOverviewRows = (plan: Plan, isFull: boolean): readonly PlanRow[] =>
	buildPlanOverview(plan, isFull).map(({label, text}) => ({
		section: 'overview',
		cells: [label],
		text,
		style: label === 'Warning' ? 'attention' : 'strong',
	}));

const listSettings = (plan: Plan): readonly string[] =>
	plan.policy === null ? [] : [`Helm runs with: ${formatPlanPolicy(plan.policy, plan)}.`];

function describeMember({release, skip, plan, named}: GroupMember): readonly string[] {
	return [
		named ? [] : 'Included because it depends on a marked release.',
		skip === null ? [] : `${release} is skipped: ${skip}.`,
		plan === null ? [] : `${release}: ${summarizePlannedResources(plan.objects)}.`,
		plan === null ? [] : listSettings(plan),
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

const describeDigest = ({digest}: Plan): string =>
	`The digest ${digest.slice(0, minDigestLength)} identifies this exact plan. If the release changes before you confirm, nothing runs.`;

export function listPlanRows(plan: FormattedPlan | GroupPlan, isFull: boolean): readonly PlanRow[] {
	if (isGroupPlan(plan)) {
		return [
			...plan.members.flatMap((member, index) => listMemberRows(member, index, plan)),
			...toTextRows('notes', plan.notes),
		];
	}

	const {notes, standardNotes = [], prunes} = plan;
	const decision = [
		...toTextRows('risk', listRiskReasons(plan, isFull)),
		...sortBlockers(plan.reasons).map(reason => ({
			...toBlockerRow(reason),
			text: isFull ? reason.message : (reason.summary ?? reason.message),
		})),
		...listOverviewRows(plan, isFull),
	];
	if (!isFull) {
		return [...decision, ...listMainChanges(plan), ...toTextRows('notes', notes), ...listMainSteps(plan)];
	}

	return [
		...decision,
		...listAllChanges(plan),
		...listAllSteps(plan),
		...toTextRows('notes', [...notes, ...standardNotes, ...listSettings(plan), describeDigest(plan)]),
		...toTextRows(
			'prunes',
			prunes.map(({name}) => name),
		),
	];
}
