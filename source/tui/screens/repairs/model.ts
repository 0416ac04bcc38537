import {shortenAddress} from '../../../diff/condense.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {EffectRequest, ReleaseName, RepairChoice} from '../../state/effect.ts';
import {openPlanFor, type LockOverride} from '../../state/intent.ts';
import {updateListScreen} from '../../state/list-actions.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import {riskTones, type Tone} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {initialListPosition, type ListPosition} from '../../state/scroll.ts';
import {createLoadingNotice, createNotice, type NoticeModel} from '../../state/text-pane.ts';

type RepairsInput = {
	readonly release: ReleaseName;
	readonly clientDeadOverride: LockOverride | null;
	/** The edited resource, if the screen was opened from the Drift tab. It then offers to revert or keep its edits. */
	readonly address?: string;
};

type RepairsState = RepairsInput & {
	readonly kind: 'repairs';
	readonly listed: LoadState<readonly RepairChoice[]>;
	readonly position: ListPosition;
};

const getSelectedRepair = ({listed, position}: RepairsState): RepairChoice | null =>
	listed.value?.[position.cursor] ?? null;

const getRepairsBindings = (state: RepairsState): readonly Binding[] => {
	const repair = getSelectedRepair(state);
	const disabledReason =
		repair === null
			? 'no option is selected'
			: repair.request === null
				? `this option requires ${repair.needs ?? 'more input'}`
				: null;
	return [
		...navigationBindings,
		bind('open', {hint: 'preview', label: 'preview the plan for this option', unavailable: disabledReason}),
		bind('copy', {hint: true, unavailable: repair?.command ? null : 'there is no command to copy'}),
		bind('reload'),
		bind('back', {hint: true}),
	];
};

const requestRepairs = ({release, clientDeadOverride, address}: RepairsState): EffectRequest => ({
	use: 'list-repairs',
	input: {...release, address, clientDead: clientDeadOverride?.reason ?? null},
});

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

type RepairsModel = RepairListModel | NoticeModel;

const toRepairRow = (repair: RepairChoice, current: boolean): RepairRowModel => {
	const {title, risk, evidence, effect, needs, command} = repair;
	return {
		title,
		risk,
		tone: riskTones[risk],
		detail: [
			...evidence.map(text => `evidence: ${text}`),
			effect,
			...(needs === null ? [] : [`requires: ${needs}`]),
		],
		command,
		current,
	};
};

function selectBody({listed, release: {name}, address, position: {cursor}}: RepairsState): RepairsModel {
	const {value, busy, problem} = listed;
	if (value === null || (value.length === 0 && (busy || problem !== null))) {
		return createLoadingNotice(listed, listed.progress?.what ?? 'reading release records');
	}

	const resource = address === undefined ? null : shortenAddress(address);
	if (value.length === 0) {
		return createNotice(
			resource === null
				? `No repairs are available for the release records of ${name}.`
				: `${resource} has no edit to revert or keep: it matches the latest revision, or the latest revision is not deployed.`,
			'plain',
			'See the Triage tab for a diagnosis (press Escape, then 1).',
		);
	}

	return {
		kind: 'list',
		title: resource === null ? `Available repairs for ${name}` : `Revert or keep the edit of ${resource}`,
		offers: value.map((repair, index) => toRepairRow(repair, index === cursor)),
	};
}

export const repairsScreen: Screen<RepairsState, RepairsModel, RepairsInput> = {
	open: input => ({...input, kind: 'repairs', listed: notLoaded, position: initialListPosition}),
	update(state, event, context) {
		const repair = getSelectedRepair(state);
		return updateListScreen(state, event, context, {
			request: requestRepairs(state),
			listIds: repairs => repairs.map(({title}) => title),
			pageSize: context.height,
			opens: repair?.request ? openPlanFor(state.release, repair.request, state.clientDeadOverride) : null,
			text: repair?.command ?? null,
		});
	},
	select: selectBody,
	bindings: getRepairsBindings,
	helpTitle: () => 'repairs',
	header: ({release, address, listed}) => ({
		crumbs: [...getReleaseBreadcrumbs(release), address === undefined ? 'repair' : 'drift'],
		loading: listed,
	}),
};
