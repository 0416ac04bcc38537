import type {LocalBackup} from '../../../actions/plan/saved-plan.ts';
import {formatAuditResult} from '../../../audit/entries.ts';
import {describeRestorable, type SavedPlan} from '../../../session/backups.ts';
import {formatCount} from '../../../shared/format.ts';
import {formatAge} from '../../../shared/time.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {openPlanFor, type Intent} from '../../state/intent.ts';
import {updateListScreen} from '../../state/list-actions.ts';
import {notLoaded, type LoadState} from '../../state/loading.ts';
import {withTone, type Tone} from '../../state/model.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {initialListPosition, type ListPosition} from '../../state/scroll.ts';
import {buildTable, type Column, type TableModel} from '../../state/table.ts';
import {createLoadingNotice, createNotice, type NoticeModel} from '../../state/text-pane.ts';

/** A null `release` lists the backups of all releases in the cluster. */
type BackupsState = {
	readonly kind: 'backups';
	readonly release: ReleaseName | null;
	readonly listed: LoadState<readonly LocalBackup[]>;
	readonly position: ListPosition;
};

/** Reserves rows for the headings and the details of the selected backup. */
const getBackupListHeight = (height: number): number => Math.max(height - 7, 1);

const getSelectedBackup = ({listed, position}: BackupsState): LocalBackup | null =>
	listed.value?.[position.cursor] ?? null;

/** Returns null if the backup may be restorable. The undo plan makes the final check. */
const getRestoreDisabledReason = ({plan}: LocalBackup): string | null => {
	if (plan === null) {
		return 'the saved plan is unreadable, but the backup files still exist';
	}

	const reason =
		plan.writes.length === 0
			? 'Helm applied this change; use an upgrade or rollback instead'
			: 'a deletion cannot be undone';
	return describeRestorable(plan) === null ? reason : null;
};

const getBackupsBindings = (state: BackupsState): readonly Binding[] => {
	const backup = getSelectedBackup(state);
	const noSelectionReason = backup === null ? 'no backup is selected' : null;
	const disabledReason = backup === null ? noSelectionReason : getRestoreDisabledReason(backup);
	return [
		...navigationBindings,
		bind('open', {hint: 'preview', label: 'plan to restore what helm-triage changed', unavailable: disabledReason}),
		bind('copy', {hint: 'copy ID', label: 'copy the backup ID', unavailable: noSelectionReason}),
		bind('reload'),
		bind('back', {hint: true}),
	];
};

const openRestorePlan = (backup: LocalBackup | null): Intent | null =>
	backup?.plan ? openPlanFor(backup.plan.release, {kind: 'undo', backup: backup.id}) : null;

export type BackupListModel = {
	readonly kind: 'list';
	readonly title: string;
	readonly where: string;
	readonly table: TableModel;
	/** Details of the selected backup. */
	readonly detail: readonly string[];
};

type BackupsModel = BackupListModel | NoticeModel;

const unknownCell = '·';

const getResultTone = (result: string | null): Tone =>
	result === 'succeeded' ? 'fine' : result === null ? 'attention' : 'bad';

const formatRestorability = (backup: LocalBackup): string => {
	const {plan} = backup;
	if (plan === null) {
		return 'manually: plan is unreadable';
	}

	return describeRestorable(plan) ?? (plan.writes.length === 0 ? 'no: applied by Helm' : 'no: deleted');
};

const defineColumns = (now: number): ReadonlyArray<Column<LocalBackup>> => [
	{title: 'WHEN', cell: ({act}) => (act === null ? unknownCell : formatAge(Date.parse(act.began), now, 'sentence'))},
	{
		title: 'RELEASE',
		kind: 'qualified',
		min: 12,
		cell: ({plan}) => (plan === null ? unknownCell : `${plan.release.namespace}/${plan.release.name}`),
	},
	{title: 'ACTION', cell: ({plan}) => plan?.action ?? unknownCell},
	{
		title: 'RESULT',
		cell: ({act}) =>
			act === null
				? withTone(unknownCell, 'quiet')
				: withTone(act.result ?? 'interrupted', getResultTone(act.result)),
	},
	{
		title: 'RESTORABLE',
		min: 10,
		comfortable: 20,
		cell: backup =>
			withTone(formatRestorability(backup), getRestoreDisabledReason(backup) === null ? 'plain' : 'quiet'),
	},
];

const maxListedWrites = 3;

const formatSavedWrites = ({writes}: SavedPlan): string =>
	[
		...writes.slice(0, maxListedWrites).map(({operation, object}) => `${operation} ${object}`),
		...(writes.length > maxListedWrites ? [formatCount(writes.length - maxListedWrites, 'more write')] : []),
	].join(', ');

const formatBackupDetails = (backup: LocalBackup): readonly string[] => {
	const {id, act, records, plan} = backup;
	const disabledReason = getRestoreDisabledReason(backup);
	return [
		`${id}: ${formatCount(records, 'record')} ` +
			`saved${plan === null || plan.writes.length === 0 ? '' : `; then ${formatSavedWrites(plan)}`}`,
		act === null
			? 'The local journal has no entry for this backup.'
			: `${act.began}${act.person === null ? '' : ` by ${act.person}`}: ` +
				`${formatAuditResult(act)}${act.about === null ? '' : `, ${act.about}`}`,
		disabledReason === null
			? 'It can be restored only if the release records have not changed since the action.'
			: `Cannot restore: ${disabledReason}.`,
	];
};

const formatBackupPosition = ({position}: BackupsState, count: number, rows: number): string =>
	count <= rows ? formatCount(count, 'backup') : `${position.cursor + 1} of ${count} backups`;

const selectBackups = (state: BackupsState, {now, height}: Pick<ScreenContext, 'now' | 'height'>): BackupsModel => {
	const {listed, release, position} = state;
	const {value} = listed;
	if (value === null) {
		return createLoadingNotice(listed, 'Loading backups');
	}

	const scopeLabel = release?.name ?? 'any release in this cluster';

	if (value.length === 0) {
		return createNotice(
			`Nothing to undo: helm-triage has not changed ${scopeLabel} from this machine.`,
			'plain',
			'Every action backs up the release records first. Those backups appear here.',
		);
	}

	const rows = getBackupListHeight(height);
	const current = getSelectedBackup(state);
	return {
		kind: 'list',
		title: `Backups of ${release === null ? 'all releases in this cluster' : scopeLabel}`,
		where: formatBackupPosition(state, value.length, rows),
		table: buildTable(
			defineColumns(now).filter(({title}) => title !== 'RELEASE' || release === null),
			value.slice(position.top, position.top + rows),
			(_, index) => ({selected: position.top + index === position.cursor}),
		),
		detail: current === null ? [] : formatBackupDetails(current),
	};
};

export const backupsScreen: Screen<BackupsState, BackupsModel, Pick<BackupsState, 'release'>> = {
	open: ({release}) => ({kind: 'backups', release, listed: notLoaded, position: initialListPosition}),
	update: (state, event, context) =>
		updateListScreen(state, event, context, {
			request: {use: 'list-backups', input: {release: state.release}},
			listIds: backups => backups.map(({id}) => id),
			pageSize: getBackupListHeight(context.height),
			opens: openRestorePlan(getSelectedBackup(state)),
			text: getSelectedBackup(state)?.id ?? null,
		}),
	select: selectBackups,
	bindings: getBackupsBindings,
	helpTitle: () => 'backups',
	header: ({release, listed}) => ({
		crumbs: [...(release === null ? [] : getReleaseBreadcrumbs(release)), 'undo'],
		loading: listed,
	}),
};
