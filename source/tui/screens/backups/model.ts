import type {SavedPlan} from '../../../core/plan/saved-plan.ts';
import {actEnd} from '../../../core/report/acts.ts';
import type {OwnBackup} from '../../../core/report/own-backup.ts';
import {counted} from '../../../core/text/plural.ts';
import {ago} from '../../../core/text/times.ts';
import {bind, moving, type Binding} from '../../keys/binding.ts';
import type {Verb} from '../../keys/table.ts';
import type {EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {Intent} from '../../state/intent.ts';
import {follow, notLoaded, type Loading} from '../../state/loading.ts';
import type {Tone} from '../../state/model.ts';
import {next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import {releaseCrumbs, type Screen} from '../../state/screen.ts';
import {atTop, moveCursor, settle, type ListPosition} from '../../state/scroll.ts';
import {onListVerb} from '../../state/short-list.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {said, type SaidModel} from '../../state/text-model.ts';

/** A null `release` lists the backups of all releases in the cluster. */
type BackupsState = {
	readonly kind: 'backups';
	readonly release: ReleaseName | null;
	readonly listed: Loading<readonly OwnBackup[]>;
	readonly position: ListPosition;
};

/** Reserves rows for the headings and the details of the selected backup. */
const listRows = (height: number): number => Math.max(height - 7, 1);

const backupAtCursor = ({listed, position}: BackupsState): OwnBackup | null => listed.value?.[position.cursor] ?? null;

/** Returns null if the backup may be restorable. The undo plan makes the final check. */
const whyNotPutBack = ({plan}: OwnBackup): string | null => {
	if (plan === null) {
		return 'the saved plan is unreadable, but the backup files still exist';
	}

	return plan.writes.length === 0 ? 'Helm applied this change; use an upgrade or rollback instead' : null;
};

const backupsBindings = (state: BackupsState): readonly Binding[] => {
	const backup = backupAtCursor(state);
	const nothing = backup === null ? 'no backup is selected' : null;
	const why = backup === null ? nothing : whyNotPutBack(backup);
	return [
		...moving,
		bind('open', {hint: why === null ? 'preview' : false, label: 'plan to restore what helm-triage changed', unavailable: why}),
		bind('copy', {hint: nothing === null ? 'copy ID' : false, label: 'copy the backup ID', unavailable: nothing}),
		bind('reload'),
		bind('back', {hint: true}),
	];
};

type Next = Outcome<BackupsState>;

const reading = ({release}: BackupsState): EffectRequest => ({
	use: 'list-backups', key: 'backups', mode: 'latest', input: {release},
});

const putBack = (state: BackupsState): Intent | null => {
	const backup = backupAtCursor(state);
	const release = backup?.plan?.release ?? null;
	return backup === null || release === null || whyNotPutBack(backup) !== null
		? null
		: {
			kind: 'open-plan', release: {namespace: release.namespace, name: release.name}, goal: {kind: 'undo', backup: backup.id}, word: null,
		};
};

const onVerb = (state: BackupsState, verb: Verb, {height}: Surroundings): Next => {
	const moved = moveCursor(state.position, verb, state.listed.value?.length ?? 0, listRows(height));
	return moved === null
		? onListVerb(state, verb, {opens: putBack(state), text: backupAtCursor(state)?.id ?? null, reading: reading(state)})
		: next({...state, position: moved});
};

const updateBackups = (state: BackupsState, event: ScreenEvent, surroundings: Surroundings): Next => {
	switch (event.kind) {
		case 'opened':
		case 'changed': {
			return next(state, [reading(state)]);
		}

		case 'effect': {
			if (event.event.use !== 'list-backups') {
				return next(state);
			}

			// Keep the same backup selected if new ones were added.
			const chosen = backupAtCursor(state)?.id ?? null;
			const listed = follow(state.listed, event.event.report, surroundings.now);
			const at = chosen === null ? -1 : listed.value?.findIndex(({id}) => id === chosen) ?? -1;
			return next({...state, listed, position: settle(at === -1 ? state.position : {...state.position, cursor: at}, listed.value?.length ?? 0, listRows(surroundings.height))});
		}

		case 'verb': {
			return onVerb(state, event.verb, surroundings);
		}

		case 'resized': {
			return next({...state, position: settle(state.position, state.listed.value?.length ?? 0, listRows(surroundings.height))});
		}

		case 'answer':
		case 'filtered': {
			return next(state);
		}
	}
};

export type BackupRowModel = {
	readonly when: string;
	/** Displayed only when the list covers all releases. */
	readonly release: string;
	readonly action: string;
	readonly ended: string;
	readonly tone: Tone;
	readonly putBack: string;
	readonly open: boolean;
	readonly current: boolean;
};

export type ListModel = {
	readonly kind: 'list';
	readonly title: string;
	readonly where: string;
	/** Whether to display the release column. */
	readonly many: boolean;
	readonly rows: readonly BackupRowModel[];
	/** Details of the selected backup. */
	readonly detail: readonly string[];
};

export type BackupsModel = {readonly kind: 'backups'; readonly body: ListModel | SaidModel};

const unknown = '·';

const endTone = (end: string | null): Tone => end === 'succeeded' ? 'fine' : (end === null ? 'attention' : 'bad');

const putBackWords = (backup: OwnBackup): string => {
	const {plan} = backup;
	if (plan === null) {
		return 'manually: plan is unreadable';
	}

	if (plan.writes.length === 0) {
		return 'no: applied by Helm';
	}

	// Undoing an uninstall restores the release records but not the resources.
	return plan.action === 'uninstall' ? 'release records only' : `yes: ${counted(plan.writes.length, 'write')}`;
};

const rowModel = (backup: OwnBackup, now: number, current: boolean): BackupRowModel => {
	const {act, plan} = backup;
	return {
		when: act === null ? unknown : ago(Date.parse(act.began), now, 'sentence'),
		release: plan === null ? unknown : `${plan.release.namespace}/${plan.release.name}`,
		action: plan?.action ?? unknown,
		ended: act === null ? unknown : act.result ?? 'interrupted',
		tone: act === null ? 'quiet' : endTone(act.result),
		putBack: putBackWords(backup),
		open: whyNotPutBack(backup) === null,
		current,
	};
};

const sentence = (text: string): string => `${text}${text.endsWith('.') ? '' : '.'}`;

const most = 3;

const writesIn = ({writes}: SavedPlan): string => [
	...writes.slice(0, most).map(({operation, object}) => `${operation} ${object}`),
	...writes.length > most ? [counted(writes.length - most, 'more write')] : [],
].join(', ');

const detailOf = (backup: OwnBackup): readonly string[] => {
	const {id, act, records, plan} = backup;
	const why = whyNotPutBack(backup);
	return [
		`${id}: ${counted(records, 'record')} saved${plan === null || plan.writes.length === 0 ? '' : `; then ${writesIn(plan)}`}`,
		act === null ? 'The local journal has no entry for this backup.' : `${act.began}${act.person === null ? '' : ` by ${act.person}`}: ${actEnd(act)}${act.about === null ? '' : `, ${act.about}`}`,
		why === null ? 'It can be restored only if the release records have not changed since the action.' : sentence(`Cannot restore: ${why}`),
	];
};

const whereOf = ({position}: BackupsState, count: number, rows: number): string => count <= rows ? counted(count, 'backup') : `${position.cursor + 1} of ${count} backups`;

const selectBackups = (state: BackupsState, {now, height}: Pick<Surroundings, 'now' | 'height'>): BackupsModel => {
	const {listed: {value, problem}, release, position} = state;
	if (value === null) {
		return {kind: 'backups', body: problem === null ? said('Loading backups …') : said(problem.message, 'bad', problem.hint)};
	}

	const whose = release?.name ?? 'any release in this cluster';

	if (value.length === 0) {
		return {kind: 'backups', body: said(`Nothing to undo: helm-triage has not changed ${whose} from this machine.`, 'plain', 'Every action backs up the release records first. Those backups appear here.')};
	}

	const rows = listRows(height);
	const current = backupAtCursor(state);
	return {
		kind: 'backups',
		body: {
			kind: 'list',
			title: `Backups of ${release === null ? 'all releases in this cluster' : whose}`,
			where: whereOf(state, value.length, rows),
			many: release === null,
			rows: value.slice(position.top, position.top + rows).map((backup, index) => rowModel(backup, now, position.top + index === position.cursor)),
			detail: current === null ? [] : detailOf(current),
		},
	};
};

export const backupsScreen: Screen<BackupsState, BackupsModel, Pick<BackupsState, 'release'>> = {
	open: ({release}) => ({
		kind: 'backups', release, listed: notLoaded, position: atTop,
	}),
	update: updateBackups,
	select: selectBackups,
	bindings: backupsBindings,
	helpTitle: () => 'backups',
	header: ({release, listed}) => ({crumbs: [...release === null ? [] : releaseCrumbs(release), 'undo'], loading: listed}),
};
