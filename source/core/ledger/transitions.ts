import type {DescriptionKind} from './description.ts';
import {isPending} from './status.ts';
import type {ReleaseStatus} from './types.ts';

export type ReleaseOperation = 'install' | 'upgrade' | 'rollback' | 'uninstall' | 'unlock';

/** The records that a transition updates. `original` is the base of an upgrade; `every` means all decodable records. */
export type TransitionTarget = 'new' | 'last' | 'original' | 'every-deployed' | 'every';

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

const defineTransition = (transition: Pick<StatusTransition, 'operation' | 'record' | 'from' | 'to' | 'moment'> & Partial<StatusTransition>): StatusTransition => ({description: null, over: null, ...transition});

const storedStatuses: readonly ReleaseStatus[] = ['deployed', 'superseded', 'failed', 'pending-install', 'pending-upgrade', 'pending-rollback', 'uninstalling', 'uninstalled'];

const installTransitions: readonly StatusTransition[] = [
	defineTransition({
		operation: 'install', record: 'last', from: 'uninstalled', to: 'superseded', moment: 'a new release reuses the name', description: 'superseded-by-new',
	}),
	defineTransition({
		operation: 'install', record: 'new', from: null, to: 'pending-install', moment: 'before anything is applied', description: 'install-underway', over: [null, 'uninstalled', 'failed', 'superseded'],
	}),
	defineTransition({
		operation: 'install', record: 'new', from: 'pending-install', to: 'deployed', moment: 'everything was applied, waits and hooks passed', description: 'install-complete',
	}),
	defineTransition({
		operation: 'install', record: 'new', from: 'pending-install', to: 'failed', moment: 'something failed, or the client was interrupted', description: 'release-failed',
	}),
];

const upgradeTransitions: readonly StatusTransition[] = [
	defineTransition({
		operation: 'upgrade', record: 'new', from: null, to: 'pending-upgrade', moment: 'before anything is applied', description: 'upgrade-preparing', over: storedStatuses.filter(status => !isPending(status)),
	}),
	defineTransition({
		operation: 'upgrade', record: 'original', from: 'deployed', to: 'superseded', moment: 'everything was applied, waits and hooks passed: first write',
	}),
	defineTransition({
		operation: 'upgrade', record: 'original', from: 'failed', to: 'superseded', moment: 'an upgrade from a failed revision succeeded: first write',
	}),
	defineTransition({
		operation: 'upgrade', record: 'new', from: 'pending-upgrade', to: 'deployed', moment: 'the upgrade succeeded: second write', description: 'upgrade-complete',
	}),
	defineTransition({
		operation: 'upgrade', record: 'new', from: 'pending-upgrade', to: 'failed', moment: 'something failed, or the client was interrupted', description: 'upgrade-failed',
	}),
];

const rollbackTransitions: readonly StatusTransition[] = [
	defineTransition({
		operation: 'rollback', record: 'new', from: null, to: 'pending-rollback', moment: 'before anything is built or applied', description: 'rollback-to', over: storedStatuses,
	}),
	defineTransition({
		operation: 'rollback', record: 'every-deployed', from: 'deployed', to: 'superseded', moment: 'everything was applied, waits and hooks passed: first write',
	}),
	defineTransition({
		operation: 'rollback', record: 'new', from: 'pending-rollback', to: 'deployed', moment: 'the rollback succeeded: second write',
	}),
	...storedStatuses.filter(status => status !== 'superseded').map(from => defineTransition({
		operation: 'rollback', record: 'last', from, to: 'superseded', moment: 'the apply failed: first write',
	})),
	defineTransition({
		operation: 'rollback', record: 'new', from: 'pending-rollback', to: 'failed', moment: 'the apply failed: second write', description: 'rollback-failed',
	}),
	defineTransition({
		operation: 'rollback', record: 'new', from: 'pending-rollback', to: 'failed', moment: 'the wait failed', description: 'release-failed',
	}),
];

const uninstallTransitions: readonly StatusTransition[] = [
	...storedStatuses.filter(status => status !== 'uninstalling' && status !== 'uninstalled').map(from => defineTransition({
		operation: 'uninstall', record: 'last', from, to: 'uninstalling', moment: 'before anything is deleted', description: 'deleting',
	})),
	defineTransition({
		operation: 'uninstall', record: 'last', from: 'uninstalling', to: 'uninstalled', moment: 'all resources were deleted and the history is kept', description: 'uninstall-complete',
	}),
	defineTransition({
		operation: 'uninstall', record: 'every-deployed', from: 'deployed', to: 'superseded', moment: 'all resources were deleted and the history is kept',
	}),
	...storedStatuses.map(from => defineTransition({
		operation: 'uninstall', record: 'every', from, to: null, moment: 'all resources were deleted and the history is purged, oldest record first',
	})),
];

const unlockTransitions: readonly StatusTransition[] = storedStatuses.filter(status => isPending(status)).map(from => defineTransition({
	operation: 'unlock', record: 'last', from, to: 'failed', moment: 'Flux helm-controller finds the release locked', description: 'unlocked-by-flux',
}));

/**
 * Every status change that Helm writes, in order, plus the unlock that Flux performs on pending records.
 * Taken from `pkg/action` and verified by watching records on Helm 3.22.0 and 4.3.1. Writes that keep the status (a
 * hook starting, `helm test`, the base of a failed upgrade) are not listed.
 */
export const statusTransitions: readonly StatusTransition[] = [...installTransitions, ...upgradeTransitions, ...rollbackTransitions, ...uninstallTransitions, ...unlockTransitions];

export const getInitialTransition = (operation: ReleaseOperation): StatusTransition | null => statusTransitions.find(transition => transition.operation === operation && transition.from === null) ?? null;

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
