import {createInitialGroupOutcome, describeMemberOutcome, describeMemberPlan} from '../../../actions/group/outcome.ts';
import {formatGroupScope, getRemainingMembers} from '../../../actions/group/plan.ts';
import type {GroupMember, GroupOutcome, GroupPlan, MemberOutcome, MemberState} from '../../../actions/group/types.ts';
import {summarizePlannedResources} from '../../../actions/plan/format.ts';
import {formatPlanPolicy} from '../../../actions/plan/policy.ts';
import {getUnacknowledgedBlockers} from '../../../actions/plan/types.ts';
import {getGroupSupport} from '../../../actions/registry.ts';
import {capitalizeSentence, formatCount, joinWithAnd} from '../../../shared/format.ts';
import {formatDuration} from '../../../shared/time.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone, type Glyph, type Tone} from '../../state/model.ts';
import type {Screen} from '../../state/screen.ts';
import {
	bindOptions,
	buildGoVerdict,
	getBlockerHint,
	getToggleBindings,
	hasStarted,
	initialFlow,
	selectPlanningNotice,
	selectPlanSummary,
	type PreflightVerdictModel,
} from '../plan/flow.ts';
import type {PlanLineModel, PlanModel, PlanPreviewModel} from '../plan/model.ts';
import {getRunStatusStyle, selectHealth, type RunModel} from '../plan/progress.ts';
import {
	findGroupBlockerToAcknowledge,
	getGroupBlockers,
	getGroupBusyReason,
	getGroupPolicies,
	getGroupRunDisabledReason,
	getSelectedGroupLine,
	listGroupLines,
	updateGroup,
	type GroupLine,
	type GroupState,
} from './update.ts';

const getGroupRunBindings = (state: GroupState): readonly Binding[] => {
	const {busy, problem} = state.run;
	const busyReason = getGroupBusyReason(state);
	return [
		...(busy ? [bind('stop', {hint: state.stopping ? false : 'stop', label: 'stop before the next release'})] : []),
		bind('reload', {
			hint: busy ? false : problem === null ? 'replan' : 'resume',
			label: 'replan the remaining releases',
			unavailable: busyReason,
		}),
		bind('back', {hint: !busy, unavailable: busyReason}),
	];
};

const getGroupBindings = (state: GroupState): readonly Binding[] => {
	if (hasStarted(state)) {
		return getGroupRunBindings(state);
	}

	const disabledReason = getGroupRunDisabledReason(state);
	const blocker = findGroupBlockerToAcknowledge(state);
	const line = getSelectedGroupLine(state);
	const busy = state.plan.busy ? 'planning is in progress' : null;
	return [
		...navigationBindings,
		bind('run', {
			hint: disabledReason === null,
			label: 'run the plan (asks for the release count and location)',
			unavailable: disabledReason,
		}),
		bind('open', {
			hint: 'open plan',
			label: 'open the plan for the selected release',
			unavailable:
				line === null || line.kind === 'note' || line.member.plan === null
					? 'select a release that has a plan'
					: null,
		}),
		bind('acknowledge', {
			hint: blocker !== null,
			unavailable: blocker === null ? 'select a blocker that can be acknowledged' : null,
		}),
		...getToggleBindings(state, getGroupBlockers(state)),
		bind('dependents', {
			hint: state.withDependents ? 'without dependents' : true,
			label: state.withDependents ? 'exclude dependent releases' : undefined,
			unavailable: busy,
		}),
		bindOptions(state, getGroupPolicies(state)),
		bind('reload', {hint: 'replan', label: 'refresh the plan'}),
		bind('back', {hint: true}),
	];
};

const memberStateStyles: Readonly<Record<MemberState, {readonly glyph: Glyph | null; readonly tone: Tone}>> = {
	waiting: {glyph: null, tone: 'quiet'},
	running: {glyph: 'progress', tone: 'progress'},
	done: {glyph: 'fine', tone: 'fine'},
	skipped: {glyph: 'fine', tone: 'quiet'},
	failed: {glyph: 'broken', tone: 'bad'},
	moved: {glyph: 'broken', tone: 'bad'},
	blocked: {glyph: 'attention', tone: 'attention'},
	'not-run': {glyph: 'attention', tone: 'attention'},
};

const formatMemberPhase = ({outcome}: MemberOutcome): string => {
	const {watch, phase} = outcome ?? {watch: null, phase: null};
	if (phase === 'watch' && watch !== null) {
		return `, watching its records (${watch.total - watch.passed} s left)`;
	}

	return phase === 'check' ? ', verifying' : '';
};

const formatGroupRunTitle = (
	{plan, members}: GroupOutcome,
	{ended, failed}: {readonly ended: boolean; readonly failed: boolean},
): string => {
	const scopeLabel = formatGroupScope(getRemainingMembers(plan).map(({release}) => release));
	const {verb} = getGroupSupport(plan.action);
	if (!ended) {
		return `${capitalizeSentence(verb.progressive)} ${scopeLabel}`;
	}

	const doneCount = members.filter(({state}) => state === 'done').length;
	return failed
		? `${capitalizeSentence(verb.past)} ${doneCount} of ${scopeLabel}`
		: `${capitalizeSentence(verb.past)} ${scopeLabel}`;
};

const formatGroupRunFooter = (stopping: boolean, ended: boolean): string | null => {
	if (ended) {
		return null;
	}

	return stopping
		? 'Stopping after the current release finishes.'
		: 'Press ctrl-c to stop after the current release finishes.';
};

const selectGroupRun = (state: GroupState, {now, height}: ScreenContext): RunModel => {
	const {run, plan} = state;
	const outcome = run.value ?? createInitialGroupOutcome(plan.value!);
	const ended = !run.busy && (run.at !== null || run.problem !== null);
	const failed = run.problem !== null;
	const latestMember =
		outcome.members.find(({state: memberState}) => memberState === 'running') ??
		outcome.members.findLast(({outcome: memberOutcome}) => memberOutcome !== null);
	const neverRan = failed && run.value === null;
	return {
		kind: 'run',
		...getRunStatusStyle({ended, failed}),
		ended,
		phases: [],
		factsTitle: '',
		facts: [],
		histories: [],
		title: neverRan ? run.problem.message : formatGroupRunTitle(outcome, {ended, failed}),
		took: formatDuration(((run.at ?? now) - (state.startedAt ?? now)) / 1000),
		members: outcome.members.map(member => ({
			...memberStateStyles[member.state],
			release: member.release,
			text: `${describeMemberOutcome(member, outcome.plan.action)}${member.state === 'running' ? formatMemberPhase(member) : ''}`,
		})),
		health:
			latestMember?.state === 'running' && latestMember.outcome !== null
				? selectHealth(latestMember.outcome, {ended})
				: null,
		output: latestMember?.outcome?.output.lines.slice(-height) ?? [],
		outputTitle: latestMember === undefined ? 'Helm output' : `Helm output for ${latestMember.release}`,
		hint: ended ? (run.problem?.hint ?? null) : null,
		foot: formatGroupRunFooter(state.stopping, ended),
	};
};

type GroupModel = Pick<PlanModel, 'body'> & {readonly kind: 'group'};

const getMemberVerdict = ({skip, reasons}: GroupMember): {readonly verdict: string; readonly tone: Tone} => {
	if (skip !== null) {
		return {verdict: 'skipped', tone: 'quiet'};
	}

	return getUnacknowledgedBlockers({reasons}).length > 0
		? {verdict: 'blocked', tone: 'bad'}
		: {verdict: 'go', tone: 'fine'};
};

const toGroupLineModel = (line: GroupLine, plan: GroupPlan, current: boolean): PlanLineModel => {
	switch (line.kind) {
		case 'member': {
			const {member, number} = line;
			const {verdict, tone} = getMemberVerdict(member);
			return {
				kind: 'member',
				number: String(number),
				release: member.release,
				activity: describeMemberPlan(member, plan),
				verdict,
				tone,
				after: member.after.length === 0 ? '' : `after ${joinWithAnd(member.after)}`,
				current,
			};
		}

		case 'reason': {
			const {code, object, message, acknowledged} = line.reason;
			return {
				kind: 'member-reason',
				tone: acknowledged ? 'quiet' : 'bad',
				glyph: acknowledged ? 'attention' : 'broken',
				text: `${code}: ${object === null ? '' : `${object}: `}${message}${acknowledged ? ' (acknowledged)' : ''}`,
				current,
			};
		}

		case 'note': {
			return {kind: 'note', text: line.note, current};
		}
	}
};

const formatGroupLineDetails = (line: GroupLine | undefined): readonly string[] => {
	switch (line?.kind) {
		case 'member': {
			const {release, skip, plan, named} = line.member;
			const dependencyNote = named ? [] : ['Included because it depends on a marked release.'];
			return skip === null
				? [
						...dependencyNote,
						...(plan === null
							? []
							: [
									`${release}: ${summarizePlannedResources(plan.objects)}. Press Enter to open its plan.`,
									...(plan.policy === null
										? []
										: [`Helm runs with: ${formatPlanPolicy(plan.policy, plan)}.`]),
								]),
					]
				: [...dependencyNote, `${release} is skipped: ${skip}.`];
		}

		case 'reason': {
			return [getBlockerHint(line.reason)];
		}

		case 'note':
		case undefined: {
			return [];
		}
	}
};

const getGroupVerdict = (plan: GroupPlan): PreflightVerdictModel => {
	const remaining = getRemainingMembers(plan);
	if (remaining.length === 0) {
		return {glyph: 'fine', tone: 'fine', text: 'nothing left to do'};
	}

	if (plan.verdict === 'stop') {
		const blockedCount = remaining.filter(({reasons}) => getUnacknowledgedBlockers({reasons}).length > 0).length;
		return {
			glyph: 'broken',
			tone: 'bad',
			text: `STOP, ${blockedCount} of ${formatCount(remaining.length, 'release')} blocked`,
		};
	}

	return buildGoVerdict(remaining.flatMap(({reasons}) => reasons).length, plan.unavailable);
};

const selectGroupPreview = (state: GroupState, plan: GroupPlan): PlanPreviewModel => {
	const lines = listGroupLines(plan);
	const cursor = Math.min(state.cursor, Math.max(lines.length - 1, 0));
	return {
		...selectPlanSummary(state.plan, plan.digest, getGroupVerdict(plan)),
		where: `${plan.where}: ${getGroupSupport(plan.action).verb.base}`,
		counts: null,
		lines: lines.map((line, index) => toGroupLineModel(line, plan, index === cursor)),
		detail: [
			...(plan.unavailable === null ? [] : [plan.unavailable.message]),
			...formatGroupLineDetails(lines[cursor]),
		],
	};
};

const selectGroupBody = (state: GroupState, context: ScreenContext): GroupModel['body'] => {
	const {plan} = state;
	if (hasStarted(state)) {
		return selectGroupRun(state, context);
	}

	return plan.problem !== null || plan.value === null
		? selectPlanningNotice(plan)
		: selectGroupPreview(state, plan.value);
};

const selectGroup = (state: GroupState, context: ScreenContext): GroupModel => ({
	kind: 'group',
	body: selectGroupBody(state, context),
});

export const groupScreen: Screen<GroupState, GroupModel, Pick<GroupState, 'actionRequest' | 'releases'>> = {
	open: ({actionRequest, releases}) => ({
		...initialFlow,
		kind: 'group',
		actionRequest,
		releases,
		withDependents: false,
		chosen: new Map(),
		stopping: false,
	}),
	update: updateGroup,
	select: selectGroup,
	bindings: getGroupBindings,
	helpTitle: ({startedAt}) => (startedAt === null ? 'group plan' : 'group progress'),
	header: ({actionRequest, plan}) => ({
		crumbs: ['group'],
		title: withTone(`${getGroupSupport(actionRequest.kind).verb.base} a group`, 'accent'),
		loading: plan,
	}),
	busyReason: getGroupBusyReason,
};
