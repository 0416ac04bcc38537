import {isPending, type DescriptionKind} from './status.ts';
import type {ReleaseStatus} from './types.ts';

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
	readonly moment: string;
	readonly description: DescriptionKind | null;
	readonly over: ReadonlyArray<ReleaseStatus | null> | null;
};

const defineTransition = (
	transition: Pick<StatusTransition, 'operation' | 'record' | 'from' | 'to' | 'moment'> & Partial<StatusTransition>,
): StatusTransition => ({description: null, over: null, ...transition});

const storedStatuses: readonly ReleaseStatus[] = [
	'deployed',
	'superseded',
	'failed',
	'pending-install',
	'pending-upgrade',
	'pending-rollback',
	'uninstalling',
	'uninstalled',
];

const installTransitions: readonly StatusTransition[] = [
	defineTransition({
		operation: 'install',
		record: 'last',
		from: 'uninstalled',
		to: 'superseded',
		moment: 'a new release reuses the name',
		description: 'superseded-by-new',
	}),
	defineTransition({
		operation: 'install',
		record: 'new',
		from: null,
		to: 'pending-install',
		moment: 'before anything is applied',
		description: 'install-underway',
		over: [null, 'uninstalled', 'failed', 'superseded'],
	}),
	defineTransition({
		operation: 'install',
		record: 'new',
		from: 'pending-install',
		to: 'deployed',
		moment: 'everything was applied, waits and hooks passed',
		description: 'install-complete',
	}),
	defineTransition({
		operation: 'install',
		record: 'new',
		from: 'pending-install',
		to: 'failed',
		moment: 'something failed, or the client was interrupted',
		description: 'release-failed',
	}),
];

const upgradeTransitions: readonly StatusTransition[] = [
	defineTransition({
		operation: 'upgrade',
		record: 'new',
		from: null,
		to: 'pending-upgrade',
		moment: 'before anything is applied',
		description: 'upgrade-preparing',
		over: storedStatuses.filter(status => !isPending(status)),
	}),
	defineTransition({
		operation: 'upgrade',
		record: 'original',
		from: 'deployed',
		to: 'superseded',
		moment: 'everything was applied, waits and hooks passed: first write',
	}),
	defineTransition({
		operation: 'upgrade',
		record: 'original',
		from: 'failed',
		to: 'superseded',
		moment: 'an upgrade from a failed revision succeeded: first write',
	}),
	defineTransition({
		operation: 'upgrade',
		record: 'new',
		from: 'pending-upgrade',
		to: 'deployed',
		moment: 'the upgrade succeeded: second write',
		description: 'upgrade-complete',
	}),
	defineTransition({
		operation: 'upgrade',
		record: 'new',
		from: 'pending-upgrade',
		to: 'failed',
		moment: 'something failed, or the client was interrupted',
		description: 'upgrade-failed',
	}),
];

const rollbackTransitions: readonly StatusTransition[] = [
	defineTransition({
		operation: 'rollback',
		record: 'new',
		from: null,
		to: 'pending-rollback',
		moment: 'before anything is built or applied',
		description: 'rollback-to',
		over: storedStatuses,
	}),
	defineTransition({
		operation: 'rollback',
		record: 'every-deployed',
		from: 'deployed',
		to: 'superseded',
		moment: 'everything was applied, waits and hooks passed: first write',
	}),
	defineTransition({
		operation: 'rollback',
		record: 'new',
		from: 'pending-rollback',
		to: 'deployed',
		moment: 'the rollback succeeded: second write',
	}),
	...storedStatuses
		.filter(status => status !== 'superseded')
		.map(from =>
			defineTransition({
				operation: 'rollback',
				record: 'last',
				from,
				to: 'superseded',
				moment: 'the apply failed: first write',
			}),
		),
	defineTransition({
		operation: 'rollback',
		record: 'new',
		from: 'pending-rollback',
		to: 'failed',
		moment: 'the apply failed: second write',
		description: 'rollback-failed',
	}),
	defineTransition({
		operation: 'rollback',
		record: 'new',
		from: 'pending-rollback',
		to: 'failed',
		moment: 'the wait failed',
		description: 'release-failed',
	}),
];

const uninstallTransitions: readonly StatusTransition[] = [
	...storedStatuses
		.filter(status => status !== 'uninstalling' && status !== 'uninstalled')
		.map(from =>
			defineTransition({
				operation: 'uninstall',
				record: 'last',
				from,
				to: 'uninstalling',
				moment: 'before anything is deleted',
				description: 'deleting',
			}),
		),
	defineTransition({
		operation: 'uninstall',
		record: 'last',
		from: 'uninstalling',
		to: 'uninstalled',
		moment: 'all resources were deleted and the history is kept',
		description: 'uninstall-complete',
	}),
	defineTransition({
		operation: 'uninstall',
		record: 'every-deployed',
		from: 'deployed',
		to: 'superseded',
		moment: 'all resources were deleted and the history is kept',
	}),
	...storedStatuses.map(from =>
		defineTransition({
			operation: 'uninstall',
			record: 'every',
			from,
			to: null,
			moment: 'all resources were deleted and the history is purged, oldest record first',
		}),
	),
];

const unlockTransitions: readonly StatusTransition[] = storedStatuses
	.filter(status => isPending(status))
	.map(from =>
		defineTransition({
			operation: 'unlock',
			record: 'last',
			from,
			to: 'failed',
			moment: 'Flux helm-controller finds the release locked',
			description: 'unlocked-by-flux',
		}),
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
	let previousSize = 0;
	while (previousSize < found.size) {
		previousSize = found.size;
		for (const transition of statusTransitions) {
			if (transition.from !== null && transition.to !== null && found.has(transition.from)) {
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
	descriptionKind === 'other' ||
	descriptionKind === 'none' ||
	descriptionKind === 'marked-failed' ||
	descriptionKind === 'apis-mapped' ||
	reachableRecordStates.has(getRecordStateKey({status, parsed: descriptionKind}));
