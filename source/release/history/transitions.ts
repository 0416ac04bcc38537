import {isPending, type DescriptionKind} from './status.ts';
import {releaseStatuses, type ReleaseStatus} from './types.ts';

export type ReleaseOperation = 'install' | 'upgrade' | 'rollback' | 'uninstall' | 'unlock';

/** The records that a transition updates. `original` is the base of an upgrade; `every` means all decodable records. */
type TransitionTarget = 'new' | 'last' | 'original' | 'every-deployed' | 'every';

/**
 * One status change that Helm writes.
 * A null `from` creates the record, a null `to` deletes it, and a null `description` leaves the description unchanged.
 * `over` lists the statuses of the latest record that allow the operation to start, where null means no record.
 */
type StatusTransition = {
	readonly operation: ReleaseOperation;
	readonly record: TransitionTarget;
	readonly from: ReleaseStatus | null;
	readonly to: ReleaseStatus | null;
	readonly description: DescriptionKind | null;
	readonly over: ReadonlyArray<ReleaseStatus | null> | null;
};

type TransitionStep = Pick<StatusTransition, 'record' | 'from' | 'to'> & Partial<StatusTransition>;

const defineTransitions = (
	operation: ReleaseOperation,
	steps: readonly TransitionStep[],
): readonly StatusTransition[] => steps.map(step => ({operation, description: null, over: null, ...step}));

const storedStatuses: readonly ReleaseStatus[] = releaseStatuses.filter(status => status !== 'unknown');

const listStatusesExcept = (...excluded: readonly ReleaseStatus[]): readonly ReleaseStatus[] =>
	storedStatuses.filter(status => !excluded.includes(status));

const lockStatuses = storedStatuses.filter(status => isPending(status));

const installTransitions = defineTransitions('install', [
	// A new release reuses the name.
	{record: 'last', from: 'uninstalled', to: 'superseded', description: 'superseded-by-new'},
	{
		record: 'new',
		from: null,
		to: 'pending-install',
		description: 'install-underway',
		over: [null, 'uninstalled', 'failed', 'superseded'],
	},
	{record: 'new', from: 'pending-install', to: 'deployed', description: 'install-complete'},
	// Something failed, or the client was interrupted.
	{record: 'new', from: 'pending-install', to: 'failed', description: 'release-failed'},
]);

const upgradeTransitions = defineTransitions('upgrade', [
	{
		record: 'new',
		from: null,
		to: 'pending-upgrade',
		description: 'upgrade-preparing',
		over: listStatusesExcept(...lockStatuses),
	},
	// After waits and hooks have passed, Helm writes twice: first the base, then the new record.
	{record: 'original', from: 'deployed', to: 'superseded'},
	{record: 'original', from: 'failed', to: 'superseded'},
	{record: 'new', from: 'pending-upgrade', to: 'deployed', description: 'upgrade-complete'},
	// Something failed, or the client was interrupted.
	{record: 'new', from: 'pending-upgrade', to: 'failed', description: 'upgrade-failed'},
]);

const rollbackTransitions = defineTransitions('rollback', [
	// This is written before the resources are even built.
	{record: 'new', from: null, to: 'pending-rollback', description: 'rollback-to', over: storedStatuses},
	{record: 'every-deployed', from: 'deployed', to: 'superseded'},
	{record: 'new', from: 'pending-rollback', to: 'deployed'},
	// A failed apply causes two writes.
	...listStatusesExcept('superseded').map((from): TransitionStep => ({record: 'last', from, to: 'superseded'})),
	{record: 'new', from: 'pending-rollback', to: 'failed', description: 'rollback-failed'},
	// A failed wait causes one.
	{record: 'new', from: 'pending-rollback', to: 'failed', description: 'release-failed'},
]);

const uninstallTransitions = defineTransitions('uninstall', [
	...listStatusesExcept('uninstalling', 'uninstalled').map((from): TransitionStep => ({
		record: 'last',
		from,
		to: 'uninstalling',
		description: 'deleting',
	})),
	// After the resources are deleted, --keep-history updates the records.
	{record: 'last', from: 'uninstalling', to: 'uninstalled', description: 'uninstall-complete'},
	{record: 'every-deployed', from: 'deployed', to: 'superseded'},
	// Otherwise they are purged, oldest first.
	...storedStatuses.map((from): TransitionStep => ({record: 'every', from, to: null})),
]);

const unlockTransitions = defineTransitions(
	'unlock',
	lockStatuses.map(from => ({record: 'last', from, to: 'failed', description: 'unlocked-by-flux'})),
);

/**
 * Every status change that Helm writes, in order, plus the unlock that Flux performs on pending records.
 * Taken from `pkg/action` and verified by watching records on Helm 3.22.0 and 4.3.1. Writes that keep the status (a
 * hook starting, `helm test`, the base of a failed upgrade) are not listed.
 */
export const statusTransitions: readonly StatusTransition[] = [
	...installTransitions,
	...upgradeTransitions,
	...rollbackTransitions,
	...uninstallTransitions,
	...unlockTransitions,
];

export const getInitialTransition = (operation: ReleaseOperation): StatusTransition | null =>
	statusTransitions.find(transition => transition.operation === operation && transition.from === null) ?? null;

/** The result includes the starting statuses. */
export const findReachableStatuses = (from: readonly ReleaseStatus[]): ReadonlySet<ReleaseStatus> => {
	const found = new Set(from);
	for (const status of found) {
		for (const transition of statusTransitions) {
			if (transition.from === status && transition.to !== null) {
				found.add(transition.to);
			}
		}
	}

	return found;
};

type RecordState = {readonly status: string; readonly parsed: DescriptionKind};

const getRecordStateKey = ({status, parsed: descriptionKind}: RecordState): string => `${status} ${descriptionKind}`;

/** `--description` can set any text on a successful operation, and on a pending rollback since Helm 4.3. */
const statusesWithCustomDescription = new Set(['deployed', 'pending-rollback', 'uninstalled']);

const findReachableRecordStates = (): ReadonlyMap<string, RecordState> => {
	const reachableRecordStates = new Map<string, RecordState>();
	const add = (status: string, descriptionKind: DescriptionKind): void => {
		const kinds: readonly DescriptionKind[] = statusesWithCustomDescription.has(status)
			? [descriptionKind, 'other', 'none']
			: [descriptionKind];
		for (const kind of kinds) {
			reachableRecordStates.set(getRecordStateKey({status, parsed: kind}), {status, parsed: kind});
		}
	};

	for (const {from, to, description} of statusTransitions) {
		if (from === null && to !== null && description !== null) {
			add(to, description);
		}
	}

	// Map iteration also visits entries added during the loop, so this finds every reachable state.
	for (const state of reachableRecordStates.values()) {
		for (const {from, to, description} of statusTransitions) {
			if (from === state.status && to !== null) {
				add(to, description ?? state.parsed);
			}
		}
	}

	return reachableRecordStates;
};

const reachableRecordStates = findReachableRecordStates();

/**
 * Checks whether Helm can produce this combination of status and description. Custom descriptions are always accepted,
 * because tools that unlock releases write their own.
 */
export const isReachableRecordState = (status: string, descriptionKind: DescriptionKind): boolean =>
	['other', 'none', 'marked-failed', 'apis-mapped'].includes(descriptionKind) ||
	reachableRecordStates.has(getRecordStateKey({status, parsed: descriptionKind}));
