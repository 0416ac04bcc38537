import type {ObjectDrift} from '../drift/types.ts';
import {millisecondsOf} from '../ledger/times.ts';
import {liveObjectOf} from '../object/live-object.ts';
import type {Writer} from '../object/stored-object.ts';
import {isHelm} from './movement.ts';

/** A write by Helm to the resource `what`. `at` is the server time in epoch milliseconds. */
export type LastWork = {readonly what: string; readonly manager: string; readonly at: number};

/** `objects` is the number of inspected resources that have managedFields. */
export type WorkSeen = {readonly newest: LastWork | null; readonly objects: number};

type Written = {readonly address: string; readonly writers: readonly Writer[]};

/** Omits resources that were not read or are not in a manifest. */
export const writtenObjects = (objects: ReadonlyArray<Pick<ObjectDrift, 'address' | 'state' | 'live'>>): readonly Written[] => objects
	.filter(({state, live}) => state !== 'unlisted' && live !== null)
	.map(({address, live}) => ({address, writers: liveObjectOf(live)?.writers ?? []}));

/**
 * A no-op server-side apply does not update the managedFields timestamp (verified on 1.37.2), so an old timestamp does
 * not prove that Helm skipped the resource.
 */
export const lastWork = (objects: readonly Written[]): WorkSeen => {
	const writes = objects.flatMap(({address, writers}) => writers.flatMap(({manager, subresource, time}): readonly LastWork[] => {
		const at = millisecondsOf(time);
		return at === null || subresource !== null || !isHelm(manager) ? [] : [{what: address, manager, at}];
	}));
	return {newest: writes.toSorted((a, b) => b.at - a.at)[0] ?? null, objects: objects.filter(({writers}) => writers.length > 0).length};
};
