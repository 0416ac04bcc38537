import type {DescriptionKind} from './description.ts';
import {isPending} from './status.ts';
import type {Status} from './types.ts';

export type Operation = 'install' | 'upgrade' | 'rollback' | 'uninstall' | 'unlock';

/** The records that a transition updates. `original` is the base of an upgrade; `every` means all decodable records. */
export type WrittenRecord = 'new' | 'last' | 'original' | 'every-deployed' | 'every';

/**
 * One status change that Helm writes.
 * A null `from` creates the record, a null `to` deletes it, and a null `description` leaves the description unchanged.
 * `over` lists the statuses of the latest record that allow the operation to start, where null means no record.
 */
type Transition = {
	readonly operation: Operation;
	readonly record: WrittenRecord;
	readonly from: Status | null;
	readonly to: Status | null;
	readonly moment: string;
	readonly description: DescriptionKind | null;
	readonly over: ReadonlyArray<Status | null> | null;
};

const write = (transition: Pick<Transition, 'operation' | 'record' | 'from' | 'to' | 'moment'> & Partial<Transition>): Transition => ({description: null, over: null, ...transition});

const anyStatus: readonly Status[] = ['deployed', 'superseded', 'failed', 'pending-install', 'pending-upgrade', 'pending-rollback', 'uninstalling', 'uninstalled'];

const install: readonly Transition[] = [
	write({
		operation: 'install', record: 'last', from: 'uninstalled', to: 'superseded', moment: 'a new release reuses the name', description: 'superseded-by-new',
	}),
	write({
		operation: 'install', record: 'new', from: null, to: 'pending-install', moment: 'before anything is applied', description: 'install-underway', over: [null, 'uninstalled', 'failed', 'superseded'],
	}),
	write({
		operation: 'install', record: 'new', from: 'pending-install', to: 'deployed', moment: 'everything was applied, waits and hooks passed', description: 'install-complete',
	}),
	write({
		operation: 'install', record: 'new', from: 'pending-install', to: 'failed', moment: 'something failed, or the client was interrupted', description: 'release-failed',
	}),
];

const upgrade: readonly Transition[] = [
	write({
		operation: 'upgrade', record: 'new', from: null, to: 'pending-upgrade', moment: 'before anything is applied', description: 'upgrade-preparing', over: anyStatus.filter(status => !isPending(status)),
	}),
	write({
		operation: 'upgrade', record: 'original', from: 'deployed', to: 'superseded', moment: 'everything was applied, waits and hooks passed: first write',
	}),
	write({
		operation: 'upgrade', record: 'original', from: 'failed', to: 'superseded', moment: 'an upgrade from a failed revision succeeded: first write',
	}),
	write({
		operation: 'upgrade', record: 'new', from: 'pending-upgrade', to: 'deployed', moment: 'the upgrade succeeded: second write', description: 'upgrade-complete',
	}),
	write({
		operation: 'upgrade', record: 'new', from: 'pending-upgrade', to: 'failed', moment: 'something failed, or the client was interrupted', description: 'upgrade-failed',
	}),
];

const rollback: readonly Transition[] = [
	write({
		operation: 'rollback', record: 'new', from: null, to: 'pending-rollback', moment: 'before anything is built or applied', description: 'rollback-to', over: anyStatus,
	}),
	write({
		operation: 'rollback', record: 'every-deployed', from: 'deployed', to: 'superseded', moment: 'everything was applied, waits and hooks passed: first write',
	}),
	write({
		operation: 'rollback', record: 'new', from: 'pending-rollback', to: 'deployed', moment: 'the rollback succeeded: second write',
	}),
	...anyStatus.filter(status => status !== 'superseded').map(from => write({
		operation: 'rollback', record: 'last', from, to: 'superseded', moment: 'the apply failed: first write',
	})),
	write({
		operation: 'rollback', record: 'new', from: 'pending-rollback', to: 'failed', moment: 'the apply failed: second write', description: 'rollback-failed',
	}),
	write({
		operation: 'rollback', record: 'new', from: 'pending-rollback', to: 'failed', moment: 'the wait failed', description: 'release-failed',
	}),
];

const uninstall: readonly Transition[] = [
	...anyStatus.filter(status => status !== 'uninstalling' && status !== 'uninstalled').map(from => write({
		operation: 'uninstall', record: 'last', from, to: 'uninstalling', moment: 'before anything is deleted', description: 'deleting',
	})),
	write({
		operation: 'uninstall', record: 'last', from: 'uninstalling', to: 'uninstalled', moment: 'all resources were deleted and the history is kept', description: 'uninstall-complete',
	}),
	write({
		operation: 'uninstall', record: 'every-deployed', from: 'deployed', to: 'superseded', moment: 'all resources were deleted and the history is kept',
	}),
	...anyStatus.map(from => write({
		operation: 'uninstall', record: 'every', from, to: null, moment: 'all resources were deleted and the history is purged, oldest record first',
	})),
];

const unlock: readonly Transition[] = anyStatus.filter(status => isPending(status)).map(from => write({
	operation: 'unlock', record: 'last', from, to: 'failed', moment: 'Flux helm-controller finds the release locked', description: 'unlocked-by-flux',
}));

/**
 * Every status change that Helm writes, in order, plus the unlock that Flux performs on pending records.
 * Taken from `pkg/action` and verified by watching records on Helm 3.22.0 and 4.3.1. Writes that keep the status (a
 * hook starting, `helm test`, the base of a failed upgrade) are not listed.
 */
export const transitions: readonly Transition[] = [...install, ...upgrade, ...rollback, ...uninstall, ...unlock];

export const startOf = (operation: Operation): Transition | null => transitions.find(transition => transition.operation === operation && transition.from === null) ?? null;

/** The result includes the starting statuses. */
export const reachable = (from: readonly Status[]): ReadonlySet<Status> => {
	const found = new Set(from);
	let known = 0;
	while (known < found.size) {
		known = found.size;
		for (const transition of transitions) {
			if (transition.from !== null && transition.to !== null && found.has(transition.from)) {
				found.add(transition.to);
			}
		}
	}

	return found;
};
