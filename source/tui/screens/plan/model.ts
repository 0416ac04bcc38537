import {getRemainingMembers} from '../../../actions/group/plan.ts';
import type {GroupPlan} from '../../../actions/group/types.ts';
import {minDigestLength} from '../../../actions/plan/build.ts';
import {summarizePlannedResources} from '../../../actions/plan/format.ts';
import type {Plan} from '../../../actions/plan/types.ts';
import {isWatching} from '../../../actions/view/progress.ts';
import type {PlanRow} from '../../../actions/view/rows.ts';
import {isGroupPlan, listForcedFields, type ListedBlocker, type PlanSummary} from '../../../actions/view/summary.ts';
import {shortenAddress} from '../../../diff/condense.ts';
import {formatCount, formatSafeCount} from '../../../shared/format.ts';
import {nameKeys} from '../../keys/name-keys.ts';
import {bind, keyTable, navigationBindings, type Binding, type KeyCommand} from '../../keys/table.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {withTone, type Glyph} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {createNotice, diffLineTones, toDiffRow, type DiffRow, type NoticeModel} from '../../state/text-pane.ts';
import {getRunningRelease} from './pods.ts';
import {describeBackgroundRun, selectRun, type RunModel} from './progress.ts';
import {
	findBlockerToAcknowledge,
	getPlanBusyReason,
	getPlanPolicies,
	getPlanRows,
	getPlanSummary,
	getPlanToggles,
	getReleasePlan,
	getRequestLabel,
	getRunDisabledReason,
	getUndoBackupId,
	initialFlow,
	isRunSuccessful,
	runsHelm,
	type FlowState,
	type PlanState,
} from './state.ts';
import {updateFlow} from './update.ts';

const bindIf = (verb: KeyCommand, applies: boolean, reason: string, label?: string): Binding =>
	bind(verb, {hint: true, label, unavailable: applies ? null : reason});

function getRunBindings(state: FlowState): readonly Binding[] {
	const {busy, value, problem} = state.run;
	const isGroup = state.kind === 'group';
	const canSkip = busy && value !== null && isWatching(value);
	const unavailable = getPlanBusyReason(state);
	const stopHint = isGroup ? 'stop' : 'interrupt';
	const noUndo = runsHelm(getReleasePlan(state))
		? 'Helm applied this change; use an upgrade or rollback instead'
		: 'there are no changes to undo';
	const noRelease = getRunningRelease(state) === null ? 'no release has started' : null;
	const isSuccessful = isRunSuccessful(state);
	const openHint = isSuccessful ? 'done' : 'triage';
	return [
		...navigationBindings,
		bind('open', {
			hint: !busy && openHint,
			label: isSuccessful ? 'go back' : 'open the release',
			unavailable: busy ? noRelease : null,
		}),
		...(isGroup ? [] : [bindIf('skip-watch', canSkip, 'no watch is in progress')]),
		bind('logs', {hint: true, label: 'show the log of the selected pod', unavailable: noRelease}),
		bind('events', {hint: true, unavailable: noRelease}),
		...(busy ? [bind('stop', {hint: !canSkip && !state.stopping && stopHint, label: `${stopHint} the run`})] : []),
		bind('reload', {
			hint: problem !== null && (isGroup ? 'resume' : 'replan'),
			label: 'plan this action again',
			unavailable,
		}),
		...(isGroup ? [] : [bindIf('undo', getUndoBackupId(state) !== null, noUndo, 'plan an undo of this action')]),
		bind('back', {hint: busy ? 'leave it running' : true, label: busy ? 'leave the action running' : 'back'}),
	];
}

function getPreviewBindings(state: FlowState): readonly Binding[] {
	const rows = getPlanRows(state);
	const cannotRun = getRunDisabledReason(state);
	const planning = state.plan.busy ? 'planning is in progress' : null;
	const hasOptions = getPlanPolicies(state).length > 0;
	const isLocked = rows.some(({blocker}) => blocker?.code === 'lock-not-stale' && !blocker.acknowledged);
	const hasFields = getReleasePlan(state)?.objects.some(({fields}) => fields.length > 0) === true;
	const options = bind('options', {
		hint: true,
		unavailable: planning ?? (hasOptions ? null : 'this plan does not run Helm'),
	});
	return [
		...navigationBindings,
		bind('run', {hint: cannotRun === null, unavailable: cannotRun}),
		state.kind === 'plan'
			? bind('open', {label: 'run the plan', unavailable: cannotRun})
			: bind('open', {
					hint: 'open plan',
					label: 'open the plan for the selected release',
					unavailable: rows[state.cursor]?.member?.plan ? null : 'select a release that has a plan',
				}),
		bindIf(
			'acknowledge',
			findBlockerToAcknowledge(state) !== undefined,
			'select a blocker that can be acknowledged',
		),
		...getPlanToggles(state).map(({verb, hint, label, unavailable = null}) =>
			bind(verb, {hint, label, unavailable: unavailable ?? planning}),
		),
		...(state.kind === 'plan'
			? [
					bindIf('client-dead', isLocked, 'the plan is not blocked by a pending operation'),
					bind('fold', {
						hint: (hasFields || state.expanded) && (state.expanded ? 'collapse' : 'expand'),
						label: 'show or hide every changed field',
					}),
					options,
					bindIf('copy', runsHelm(getReleasePlan(state)), 'there is no command to copy'),
				]
			: [
					bind('dependents', {
						hint: !state.withDependents || 'without dependents',
						label: 'include or exclude dependent releases',
						unavailable: planning,
					}),
					options,
				]),
		bind('reload', {hint: 'replan', label: 'refresh the plan'}),
		bind('back', {hint: true}),
	];
}

export type RowModel = DiffRow & {
	readonly kind: PlanRow['section'];
	readonly cells: readonly string[];
	readonly isNested: boolean;
	readonly command: string | null;
};

export type PlanPreviewModel = {
	readonly kind: 'planned';
	readonly glyph: Glyph;
	readonly verdict: string;
	/** The shortest prefix of the digest that the CLI accepts. */
	readonly digest: string;
	readonly isReplanning: boolean;
	/** The releases of a group. The header already names a single release. */
	readonly where: string | null;
	readonly counts: string;
	readonly rows: readonly RowModel[];
	readonly cursor: number;
	/** Details of the selected row. */
	readonly detail: readonly string[];
};

export type PlanModel = PlanPreviewModel | RunModel | NoticeModel;

const changeLabels: Readonly<Record<string, string>> = {
	create: 'created',
	patch: 'changed',
	delete: 'deleted',
	keep: 'kept',
};

function toRowModel(row: PlanRow, withKeys: (text: string) => string): RowModel {
	const {section, cells = [], text, style = 'plain', isNested = false, command = null, line, blocker} = row;
	const model = {kind: section, tone: diffLineTones[style], cells, text, diff: undefined, isNested, command};
	if (line !== undefined) {
		return {...model, ...toDiffRow(line)};
	}

	if (blocker !== undefined) {
		const object = blocker.object?.includes('/') === true ? shortenAddress(blocker.object) : '';
		const subject = blocker.message.includes(object) ? '' : `${object}: `;
		return {
			...model,
			text: `${blocker.acknowledged ? '(acknowledged) ' : ''}${subject}${withKeys(blocker.message)}`,
		};
	}

	if (section === 'resources' && cells.length > 0) {
		return {...model, cells: cells.with(0, changeLabels[cells[0]!] ?? cells[0]!)};
	}

	return section === 'settings'
		? {...model, kind: 'notes', text: `Helm runs with: ${text}.`}
		: {...model, text: withKeys(text)};
}

/** Names every key that gets past a blocker. */
function describeBlocker(state: FlowState, blocker: ListedBlocker): string {
	if (blocker.acknowledged) {
		return 'You acknowledged this blocker.';
	}

	const listAvailable = (blockers: readonly ListedBlocker[]) =>
		getPlanToggles(state, blockers).filter(({unavailable = null}) => unavailable === null);
	const general = new Set(listAvailable([]).map(({verb}) => verb));
	const choices = [
		...listAvailable([blocker])
			.filter(({verb}) => !general.has(verb))
			.map(({verb, hint}) => `${keyTable[verb].keys[0]} to ${hint}`),
		...(blocker.code === 'lock-not-stale' && state.kind === 'plan' ? ['K if the Helm client has stopped'] : []),
		...(blocker.acknowledge === null ? [] : ['a to acknowledge it']),
	];
	return choices.length === 0
		? 'This blocker cannot be acknowledged. Fix its cause, then press ctrl-r.'
		: `Press ${choices.join(', or ')}.`;
}

const formatPlanCounts = (plan: Plan): string => {
	const {objects, prunes, policy, steps} = plan;
	if (policy === null) {
		const written = [
			...new Map(steps.flatMap(({patch}) => (patch === null ? [] : [[patch.object, patch.subject]]))).values(),
		];
		const resourceCount = written.filter(subject => subject === 'object').length;
		return (
			`${resourceCount === 0 ? 'no resources changed' : `${formatCount(resourceCount, 'live resource')} changed`}; ` +
			`${formatSafeCount(written.length - resourceCount, 'release record')} written`
		);
	}

	const forcedFieldCount = listForcedFields(plan).length;
	return [
		summarizePlannedResources(objects, false),
		...(forcedFieldCount === 0 ? [] : [`${formatCount(forcedFieldCount, 'field conflict')} forced`]),

		...(prunes.length === 0 ? [] : [`${formatSafeCount(prunes.length, 'record')} deleted`]),
	].join(' '.repeat(3));
};

function selectVerdict(
	plan: Plan | GroupPlan,
	{blockers, isEmpty}: PlanSummary,
): Pick<PlanPreviewModel, 'glyph' | 'verdict'> {
	const open = blockers.filter(({acknowledged}) => !acknowledged);
	if (open.length > 0) {
		const {size} = new Set(open.map(({release}) => release));
		const extent = isGroupPlan(plan)
			? `${size} of ${formatCount(getRemainingMembers(plan).length, 'release')} blocked`
			: formatCount(open.length, 'blocker');
		return {glyph: 'broken', verdict: `STOP, ${extent}`};
	}

	if (plan.unavailable !== null) {
		return {glyph: 'attention', verdict: 'GO, but preview only'};
	}

	const go =
		blockers.length === 0
			? 'GO: all preflight checks passed'
			: `GO, with ${formatCount(blockers.length, 'acknowledged blocker')}`;
	return {glyph: 'fine', verdict: isEmpty ? 'nothing left to do' : go};
}

function selectPreview(state: FlowState): PlanPreviewModel | NoticeModel {
	const {value: plan, problem, progress, busy} = state.plan;
	if (problem !== null) {
		return createNotice(problem.message, 'bad', problem.hint);
	}

	if (plan === null) {
		return createNotice(
			`${progress?.what ?? 'Running preflight checks'} …`,
			'quiet',
			'Planning does not change the cluster.',
		);
	}

	const rows = getPlanRows(state);
	const {blocker, details = [], section, cells = []} = rows[state.cursor] ?? {};
	// What holds for one step must not be read as holding for the plan.
	const texts =
		section === 'steps' && cells.length > 0 && details.length > 0
			? [`Step ${cells[0]}: ${details.join('; ')}`]
			: details;
	const keys = new Set(
		getPreviewBindings(state).flatMap(({verb, unavailable}) => (unavailable === null ? [verb] : [])),
	);
	const withKeys = (text: string): string => nameKeys(text, keys);
	return {
		kind: 'planned',
		...selectVerdict(plan, getPlanSummary(state)!),
		digest: plan.digest.slice(0, minDigestLength),
		isReplanning: busy,
		where: isGroupPlan(plan) ? plan.where : null,
		counts: isGroupPlan(plan) ? '' : formatPlanCounts(plan),
		rows: rows.map(row => toRowModel(row, withKeys)),
		cursor: state.cursor,
		detail:
			blocker === undefined
				? texts.map(text => withKeys(text))
				: [`${describeBlocker(state, blocker)} (Blocker ${blocker.code})`],
	};
}

/** The members that the plan screen and the group screen share. */
export const flowScreen = {
	update: updateFlow,
	select: (state: FlowState, context: ScreenContext): PlanModel =>
		state.startedAt === null ? selectPreview(state) : selectRun(state, context),
	bindings: (state: FlowState): readonly Binding[] =>
		state.startedAt === null ? getPreviewBindings(state) : getRunBindings(state),
	busyReason: getPlanBusyReason,
	backgroundStatus: describeBackgroundRun,
};

export const planScreen: Screen<
	PlanState,
	PlanModel,
	Pick<PlanState, 'release' | 'actionRequest' | 'clientDeadOverride'>
> = {
	...flowScreen,
	open: input => ({...initialFlow, ...input, kind: 'plan'}),
	watches: ({release}) => release,
	helpTitle: ({startedAt}) => (startedAt === null ? 'plan' : 'action progress'),
	header: state => ({
		crumbs: getReleaseBreadcrumbs(state.release),
		title: withTone(getRequestLabel(state), 'accent'),
		loading: state.plan,
	}),
};
