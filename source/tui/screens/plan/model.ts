import type {ActionRequest} from '../../../actions/action.ts';
import {summarizePlannedResources} from '../../../actions/plan/format.ts';
import type {FormattedPlan} from '../../../actions/plan/overview.ts';
import type {Plan, PlannedObject} from '../../../actions/plan/types.ts';
import {describeRequest, getAction} from '../../../actions/registry.ts';
import {shortenAddress} from '../../../diff/condense.ts';
import {quoteCommand} from '../../../helm/command.ts';
import {formatCount, formatSafeCount} from '../../../shared/format.ts';
import type {LineStyle} from '../../../shared/styled-line.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone, type Glyph, type Tone} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import type {NoticeModel} from '../../state/text-pane.ts';
import {
	bindOptions,
	buildGoVerdict,
	getBlockerHint,
	getToggleBindings,
	hasStarted,
	initialFlow,
	selectPlanningNotice,
	selectPlanSummary,
	type PlanSummaryModel,
	type PreflightVerdictModel,
} from './flow.ts';
import {selectRun, type RunModel} from './progress.ts';
import {
	findBlockerToAcknowledge,
	getPlanBlockers,
	getPlanBusyReason,
	getPlanPolicies,
	getRunDisabledReason,
	getUndoBackupId,
	listForcedFields,
	listPlanLines,
	runsHelm,
	updatePlan,
	type PlanLine,
	type PlanState,
} from './update.ts';

const hasCopyableCommand = ({plan}: PlanState): boolean =>
	plan.value?.steps.some(({command}) => command !== null) === true;

const getRunBindings = (state: PlanState): readonly Binding[] => {
	const {busy, value} = state.run;
	const isWatching = busy && value?.phase === 'watch';
	const usesHelm = runsHelm(state.plan.value);
	const busyReason = getPlanBusyReason(state);
	const backupId = getUndoBackupId(state);
	return [
		bind('skip-watch', {hint: isWatching, unavailable: isWatching ? null : 'no watch is in progress'}),
		...(busy
			? [
					bind('stop', {
						hint: isWatching ? false : 'interrupt',
						label: isWatching
							? 'stop watching the release records'
							: usesHelm
								? 'interrupt Helm'
								: 'cancel before the first write',
					}),
				]
			: []),
		bind('reload', {hint: busy ? false : 'replan', label: 'refresh the plan', unavailable: busyReason}),
		bind('undo', {
			hint: backupId !== null,
			label: 'plan an undo of this action',
			unavailable:
				backupId === null
					? usesHelm
						? 'Helm applied this change; use an upgrade or rollback instead'
						: 'there are no changes to undo'
					: null,
		}),
		bind('back', {hint: !busy, unavailable: busyReason}),
	];
};

const getPlanBindings = (state: PlanState): readonly Binding[] => {
	if (hasStarted(state)) {
		return [...navigationBindings, ...getRunBindings(state)];
	}

	const disabledReason = getRunDisabledReason(state);
	const blocker = findBlockerToAcknowledge(state);
	const isLocked =
		state.plan.value?.reasons.some(({code, acknowledged}) => code === 'lock-not-stale' && !acknowledged) === true;

	return [
		...navigationBindings,
		bind('run', {hint: disabledReason === null, unavailable: disabledReason}),
		bind('open', {label: 'run the plan', unavailable: disabledReason}),
		bind('acknowledge', {
			hint: blocker !== null,
			unavailable: blocker === null ? 'select a blocker that can be acknowledged' : null,
		}),
		...getToggleBindings(state, getPlanBlockers(state)),
		bind('client-dead', {
			hint: isLocked,
			unavailable: isLocked ? null : 'the plan is not blocked by a pending operation',
		}),
		bind('fold', {
			hint:
				state.plan.value?.objects.some(({fields}) => fields.length > 0) === true &&
				(state.expanded === true ? 'collapse' : 'expand'),
			label: 'show or hide every changed field',
		}),
		bindOptions(state, getPlanPolicies(state)),
		bind('copy', {
			hint: hasCopyableCommand(state),
			unavailable: hasCopyableCommand(state) ? null : 'there is no command to copy',
		}),
		bind('reload', {hint: 'replan', label: 'refresh the plan'}),
		bind('back', {hint: true}),
	];
};

export type PlanLineModel =
	| {
			readonly kind: 'overview';
			readonly tone: Tone;
			readonly label: string;
			readonly text: string;
			readonly current: boolean;
	  }
	| {
			readonly kind: 'member';
			readonly number: string;
			readonly release: string;
			readonly activity: string;
			readonly verdict: string;
			readonly tone: Tone;
			readonly after: string;
			readonly current: boolean;
	  }
	| {
			readonly kind: 'member-reason';
			readonly tone: Tone;
			readonly glyph: Glyph;
			readonly text: string;
			readonly current: boolean;
	  }
	| {
			readonly kind: 'reason';
			readonly tone: Tone;
			readonly mark: string;
			readonly text: string;
			readonly object: string | null;
			readonly current: boolean;
	  }
	| {
			readonly kind: 'object';
			readonly tone: Tone;
			readonly change: string;
			readonly address: string;
			readonly why: string;
			readonly current: boolean;
	  }
	| {readonly kind: 'field' | 'write'; readonly tone: Tone; readonly text: string; readonly current: boolean}
	| {
			readonly kind: 'step';
			readonly tone: Tone;
			readonly number: string;
			readonly title: string;
			readonly command: string | null;
			readonly current: boolean;
	  }
	| {readonly kind: 'note'; readonly text: string; readonly current: boolean};

export type PlanPreviewModel = PlanSummaryModel & {
	readonly where: string;
	readonly lines: readonly PlanLineModel[];
	/** A summary of the resource changes. Null for a group. */
	readonly counts: string | null;
	/** Details of the selected line. */
	readonly detail: readonly string[];
};

export type PlanModel = {readonly kind: 'plan'; readonly body: PlanPreviewModel | RunModel | NoticeModel};

const resourceChangeStyles: Readonly<Record<PlannedObject['change'], {readonly label: string; readonly tone: Tone}>> = {
	create: {label: 'created', tone: 'plain'},
	patch: {label: 'changed', tone: 'plain'},
	delete: {label: 'deleted', tone: 'attention'},
	keep: {label: 'kept', tone: 'quiet'},
	same: {label: 'same', tone: 'quiet'},
	unknown: {label: 'unknown', tone: 'attention'},
};

const rejectedChangeStyle = {label: 'rejected', tone: 'bad'} as const;

/** Old and new values avoid red and green, which would suggest bad and good. Their markers distinguish them. */
const fieldTones: Readonly<Record<LineStyle, Tone>> = {
	good: 'fine',
	attention: 'attention',
	bad: 'bad',
	quiet: 'quiet',
	strong: 'strong',
	before: 'progress',
	after: 'accent',
	plain: 'plain',
};

const toPlanLineModel = (line: PlanLine, current: boolean): PlanLineModel => {
	switch (line.kind) {
		case 'reason': {
			const {acknowledged, code, message, object} = line.reason;
			return {
				kind: 'reason',
				tone: acknowledged ? 'quiet' : 'bad',
				mark: acknowledged ? 'acknowledged' : 'blocker',
				text: `${code}: ${object === null ? '' : `${object}: `}${message}`,
				object,
				current,
			};
		}

		case 'object': {
			const {change, address, why, refusal} = line.object;
			const {label, tone} = refusal === null ? resourceChangeStyles[change] : rejectedChangeStyle;
			const [first = why, ...others] = line.fields ?? [];
			// The details pane has the container's name.
			const summary = `${first.replace(/^containers\[.*?\]\./v, '')}${others.length === 0 ? '' : `, ${others.length} more`}`;
			return {
				kind: 'object',
				tone,
				change: label,
				address: line.fields === undefined ? address : shortenAddress(address),
				why: summary,
				current,
			};
		}

		case 'repeated': {
			return {
				kind: 'object',
				tone: 'quiet',
				change: 'changed',
				address: `${line.count} resources`,
				why: line.field,
				current,
			};
		}

		case 'overview': {
			return {...line, tone: line.label === 'Warning' ? 'attention' : 'strong', current};
		}

		case 'field':
		case 'write': {
			return {kind: line.kind, tone: fieldTones[line.line.role], text: line.line.text, current};
		}

		case 'note': {
			return {kind: 'note', text: line.note, current};
		}

		case 'step': {
			const {title, command} = line.step;
			return {
				kind: 'step',
				tone: 'plain',
				number: String(line.number),
				title,
				command: command === null ? null : quoteCommand(command),
				current,
			};
		}
	}
};

const formatPlanLineDetails = (line: PlanLine | undefined): readonly string[] => {
	switch (line?.kind) {
		case 'reason': {
			return [getBlockerHint(line.reason)];
		}

		case 'object': {
			const {address, why, owner, refusal} = line.object;
			return [
				`${address}: ${why}`,
				...(refusal === null ? [] : [refusal.message]),
				...(line.fields ?? []),
				...(owner === null ? [] : [`owned by ${owner}`]),
			];
		}

		case 'step': {
			const {effect, precondition, reverse} = line.step;
			return [`effect: ${effect}`, `undo: ${reverse}`, `requires: ${precondition}`];
		}

		case 'field':
		case 'write': {
			return [line.line.text.trim()];
		}

		case 'repeated': {
			return [line.field];
		}

		case 'overview':
		case 'note':
		case undefined: {
			return [];
		}
	}
};

const formatPlanCounts = (plan: Plan): string => {
	const {objects, prunes, policy, steps} = plan;
	if (policy === null) {
		const written = steps.flatMap(({patch}) => (patch === null ? [] : [patch.subject]));
		const resourceCount = written.filter(subject => subject === 'object').length;
		return (
			`${resourceCount === 0 ? 'no resources changed' : `${formatCount(resourceCount, 'live resource')} changed`}; ` +
			`${formatSafeCount(written.length - resourceCount, 'release record')} written`
		);
	}

	const forcedFieldCount = listForcedFields(plan).length;
	return [
		summarizePlannedResources(objects),
		...(forcedFieldCount === 0 ? [] : [`${formatCount(forcedFieldCount, 'field conflict')} forced`]),

		...(prunes.length === 0 ? [] : [`${formatSafeCount(prunes.length, 'record')} deleted`]),
	].join(' '.repeat(3));
};

const getPlanVerdict = ({verdict, reasons, unavailable}: Plan): PreflightVerdictModel =>
	verdict === 'stop'
		? {
				glyph: 'broken',
				tone: 'bad',
				text: `STOP, ${formatSafeCount(reasons.filter(({acknowledged}) => !acknowledged).length, 'blocker')}`,
			}
		: buildGoVerdict(reasons.length, unavailable);

const formatPlanHeading = (actionRequest: ActionRequest, plan: Plan): string =>
	getAction(actionRequest.kind).describePlan(plan).heading ??
	`${describeRequest(actionRequest, plan.release.name, plan).label}${plan.from === null ? '' : `: revision ${plan.from}`}`;

const selectPlanPreview = (state: PlanState, plan: FormattedPlan): PlanPreviewModel => {
	const lines = listPlanLines(plan, state);
	const cursor = Math.min(state.cursor, Math.max(lines.length - 1, 0));
	return {
		...selectPlanSummary(state.plan, plan.digest, getPlanVerdict(plan)),
		where: `${plan.where}: ${formatPlanHeading(state.actionRequest, plan)}`,
		lines: lines.map((line, index) => toPlanLineModel(line, index === cursor)),
		counts: formatPlanCounts(plan),
		detail: formatPlanLineDetails(lines[cursor]),
	};
};

const selectPlanBody = (state: PlanState, context: ScreenContext): PlanModel['body'] => {
	const {plan} = state;
	if (hasStarted(state)) {
		return selectRun(state, context);
	}

	return plan.problem !== null || plan.value === null
		? selectPlanningNotice(plan)
		: selectPlanPreview(state, plan.value);
};

const selectPlan = (state: PlanState, context: ScreenContext): PlanModel => ({
	kind: 'plan',
	body: selectPlanBody(state, context),
});

export const planScreen: Screen<
	PlanState,
	PlanModel,
	Pick<PlanState, 'release' | 'actionRequest' | 'clientDeadOverride'>
> = {
	open: ({release, actionRequest, clientDeadOverride}) => ({
		...initialFlow,
		kind: 'plan',
		release,
		actionRequest,
		clientDeadOverride,
	}),
	update: updatePlan,
	select: selectPlan,
	bindings: getPlanBindings,
	helpTitle: ({startedAt}) => (startedAt === null ? 'plan' : 'action progress'),
	header: ({release, actionRequest, plan}) => ({
		crumbs: getReleaseBreadcrumbs(release),
		title: withTone(describeRequest(actionRequest, release.name, plan.value).label, 'accent'),
		loading: plan,
	}),
	busyReason: getPlanBusyReason,
};
