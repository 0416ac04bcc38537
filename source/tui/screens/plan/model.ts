import type {Remedy} from '../../../actions/plan/types.ts';
import {describePlanHeadline} from '../../../actions/view/headline.ts';
import {isWatching} from '../../../actions/view/progress.ts';
import {sectionHeadings, type PlanRow} from '../../../actions/view/row.ts';
import {isGroupPlan, type ListedBlocker} from '../../../actions/view/summary.ts';
import {shortenAddress} from '../../../diff/condense.ts';
import {compact} from '../../../shared/compact.ts';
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
						hint: state.expanded ? 'summary' : 'details',
						label: 'show or hide every field, step and setting',
						unavailable: rows.length === 0 ? 'there is no plan' : null,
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
	/** The title of the row's section, if it has one. */
	readonly heading: string | null;
	/** The resource that a blocker is about, and whether the blocker was acknowledged. */
	readonly subject: string | null;
};

export type PlanPreviewModel = {
	readonly kind: 'planned';
	readonly glyph: Glyph;
	readonly headline: string;
	readonly isReplanning: boolean;
	/** The releases of a group. The header already names a single release. */
	readonly where: string | null;
	readonly rows: readonly RowModel[];
	readonly cursor: number;
	/** Details of the selected row. */
	readonly detail: readonly string[];
};

export type PlanModel = PlanPreviewModel | RunModel | NoticeModel;

/** Matches `Deployment.apps/shop/web`. A blocker can also be about an API version, a tool or a program. */
const addressPattern = /^[A-Z][\w.-]*\//u;

function describeSubject({object, acknowledged}: ListedBlocker): string | null {
	const name = object !== null && addressPattern.test(object) && shortenAddress(object);
	return compact([name, acknowledged && '(acknowledged)']).join(' ') || null;
}

function toRowModel(row: PlanRow): RowModel {
	const {section, cells = [], text, style = 'plain', isNested = false, command = null, line, blocker} = row;
	return {
		kind: section,
		cells,
		isNested,
		command,
		heading: sectionHeadings[section] ?? null,
		subject: blocker === undefined ? null : describeSubject(blocker),
		...(line === undefined ? {tone: diffLineTones[style], text, diff: undefined} : toDiffRow(line)),
	};
}

/** The remedies that the options form offers. The others have a key of their own. */
const settingsByRemedy: Readonly<Partial<Record<Remedy, string>>> = {
	'no-hooks': 'skip hooks',
	'wait-legacy': 'set Wait to legacy',
	'wait-ordered': 'set Wait to ordered',
};

/** Names every key that gets past a blocker. */
function describeBlocker(state: FlowState, blocker: ListedBlocker): string {
	if (blocker.acknowledged) {
		return 'You acknowledged this blocker.';
	}

	const listAvailable = (blockers: readonly ListedBlocker[]) =>
		getPlanToggles(state, blockers).filter(({unavailable = null}) => unavailable === null);
	const general = new Set(listAvailable([]).map(({verb}) => verb));
	const setting = blocker.remedy && settingsByRemedy[blocker.remedy];
	const choices = [
		...listAvailable([blocker])
			.filter(({verb}) => !general.has(verb))
			.map(({verb, hint}) => `${keyTable[verb].keys[0]} to ${hint}`),
		...(blocker.code === 'lock-not-stale' && state.kind === 'plan' ? ['K if the Helm client has stopped'] : []),
		...(setting === undefined ? [] : [`${keyTable.options.keys[0]} to ${setting}`]),
		...(blocker.acknowledge === null ? [] : ['a to acknowledge it']),
	];
	return choices.length === 0
		? 'This blocker cannot be acknowledged. Fix its cause, then press ctrl-r.'
		: `Press ${choices.join(', or ')}.`;
}

const headlineGlyphs = {good: 'fine', attention: 'attention', bad: 'broken'} as const;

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
	const {blocker, details = [], section} = rows[state.cursor] ?? {};
	// What holds for one step must not be read as holding for the plan.
	const isStep = (section === 'steps' || section === 'run') && details.length > 0;
	const texts = isStep ? [`This step: ${details.join('; ')}`] : details;
	// The cursor starts on the first row, whose details would crowd out the summary.
	const rowDetails = state.cursor === 0 && section === 'changes' ? [] : texts;
	const {text, style} = describePlanHeadline(getPlanSummary(state)!);
	return {
		kind: 'planned',
		glyph: headlineGlyphs[style],
		headline: text,
		isReplanning: busy,
		where: isGroupPlan(plan) ? plan.where : null,
		rows: rows.map(row => toRowModel(row)),
		cursor: state.cursor,
		detail: blocker === undefined ? rowDetails : [`${describeBlocker(state, blocker)} (Blocker ${blocker.code})`],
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
