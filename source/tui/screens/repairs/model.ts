import type {ActionRequest} from '../../../actions/action.ts';
import {parseOptionRequest} from '../../../actions/arguments.ts';
import {quoteCommand} from '../../../helm/command.ts';
import type {RepairSuggestion} from '../../../triage/detect/records/repairs/offer.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {Intent, LockOverride} from '../../state/intent.ts';
import {updateListScreen} from '../../state/list-actions.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import {riskTones, type Tone} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {initialListPosition, type ListPosition} from '../../state/scroll.ts';
import {createLoadingNotice, createNotice, type NoticeModel} from '../../state/text-pane.ts';

type RepairsState = {
	readonly kind: 'repairs';
	readonly release: ReleaseName;
	readonly clientDeadOverride: LockOverride | null;
	readonly listed: LoadState<readonly RepairSuggestion[]>;
	readonly position: ListPosition;
};

const getSelectedRepair = ({listed, position}: RepairsState): RepairSuggestion | null =>
	listed.value?.[position.cursor] ?? null;

/** Returns null if the repair needs more input from the user. */
const repairToActionRequest = ({command, fix, more}: RepairSuggestion): ActionRequest | null =>
	command === null ? null : parseOptionRequest({action: 'repair', arguments: [`--fix=${fix}`, ...more]});

const formatRepairCommand = ({command}: RepairSuggestion): string | null =>
	command === null ? null : quoteCommand(command);

const getRepairsBindings = (state: RepairsState): readonly Binding[] => {
	const repair = getSelectedRepair(state);
	const disabledReason =
		repair === null
			? 'no repair is selected'
			: repairToActionRequest(repair) === null
				? `this repair requires ${repair.needs ?? 'more input'}`
				: null;
	const hasCommand = repair !== null && repair.command !== null;
	return [
		...navigationBindings,
		bind('open', {
			hint: disabledReason === null ? 'preview' : false,
			label: 'preview the plan for this repair',
			unavailable: disabledReason,
		}),
		bind('copy', {hint: hasCommand, unavailable: hasCommand ? null : 'there is no command to copy'}),
		bind('reload'),
		bind('back', {hint: true}),
	];
};

const requestRepairs = ({release, clientDeadOverride}: RepairsState): EffectRequest => ({
	use: 'list-repairs',
	key: 'repairs',
	mode: 'latest',
	input: {...release, clientDead: clientDeadOverride?.reason ?? null},
});

const openRepairPlan = (state: RepairsState): Intent | null => {
	const repair = getSelectedRepair(state);
	const actionRequest = repair === null ? null : repairToActionRequest(repair);
	return actionRequest === null
		? null
		: {kind: 'open-plan', release: state.release, actionRequest, clientDeadOverride: state.clientDeadOverride};
};

export type RepairRowModel = {
	readonly title: string;
	readonly risk: string;
	readonly tone: Tone;
	/** The evidence, effect and prerequisites, displayed below the selected repair. */
	readonly detail: readonly string[];
	readonly command: string | null;
	readonly current: boolean;
};

export type RepairListModel = {
	readonly kind: 'list';
	readonly title: string;
	readonly offers: readonly RepairRowModel[];
};

type RepairsModel = {readonly kind: 'repairs'; readonly body: RepairListModel | NoticeModel};

const toRepairRow = (repair: RepairSuggestion, current: boolean): RepairRowModel => {
	const {title, risk, evidence, effect, needs} = repair;
	return {
		title,
		risk,
		tone: riskTones[risk],
		detail: [
			...evidence.map(text => `evidence: ${text}`),
			effect,
			...(needs === null ? [] : [`requires: ${needs}`]),
		],
		command: formatRepairCommand(repair),
		current,
	};
};

const selectRepairs = ({listed, release: {name}, position: {cursor}}: RepairsState): RepairsModel => {
	const {value} = listed;
	if (value === null) {
		return {kind: 'repairs', body: createLoadingNotice(listed, listed.progress?.what ?? 'reading release records')};
	}

	const body =
		value.length === 0
			? createNotice(
					`No repairs are available for the release records of ${name}.`,
					'plain',
					'See the Triage tab for a diagnosis (press Escape, then 1).',
				)
			: ({
					kind: 'list',
					title: `Available repairs for ${name}`,
					offers: value.map((repair, index) => toRepairRow(repair, index === cursor)),
				} as const);
	return {kind: 'repairs', body};
};

export const repairsScreen: Screen<RepairsState, RepairsModel, Pick<RepairsState, 'release' | 'clientDeadOverride'>> = {
	open: ({release, clientDeadOverride}) => ({
		kind: 'repairs',
		release,
		clientDeadOverride,
		listed: notLoaded,
		position: initialListPosition,
	}),
	update(state, event, context) {
		const repair = getSelectedRepair(state);
		return updateListScreen(state, event, context, {
			request: requestRepairs(state),
			listIds: repairs => repairs.map(({title}) => title),
			pageSize: context.height,
			opens: openRepairPlan(state),
			text: repair && formatRepairCommand(repair),
		});
	},
	select: selectRepairs,
	bindings: getRepairsBindings,
	helpTitle: () => 'repairs',
	header: ({release, listed}) => ({crumbs: [...getReleaseBreadcrumbs(release), 'repair'], loading: listed}),
};
