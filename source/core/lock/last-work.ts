import type {ObjectDrift} from '../drift/types.ts';
import {parseTimestamp} from '../ledger/times.ts';
import {parseLiveObjectMetadata} from '../object/live-object.ts';
import type {FieldManagerEntry} from '../object/stored-object.ts';
import {isHelmClientManager} from './movement.ts';

/** A write by Helm to the resource `what`. `at` is the server time in epoch milliseconds. */
export type HelmResourceWrite = {readonly what: string; readonly manager: string; readonly at: number};

/** `objects` is the number of inspected resources that have managedFields. */
export type HelmWriteSummary = {readonly newest: HelmResourceWrite | null; readonly objects: number};

type ResourceManagers = {readonly address: string; readonly writers: readonly FieldManagerEntry[]};

/** Omits resources that were not read or are not in a manifest. */
export const listResourceManagers = (objects: ReadonlyArray<Pick<ObjectDrift, 'address' | 'state' | 'live'>>): readonly ResourceManagers[] => objects
	.filter(({state, live}) => state !== 'unlisted' && live !== null)
	.map(({address, live}) => ({address, writers: parseLiveObjectMetadata(live)?.writers ?? []}));

/**
 * A no-op server-side apply does not update the managedFields timestamp (verified on 1.37.2), so an old timestamp does
 * not prove that Helm skipped the resource.
 */
export const findLatestHelmWrite = (objects: readonly ResourceManagers[]): HelmWriteSummary => {
	const writes = objects.flatMap(({address, writers}) => writers.flatMap(({manager, subresource, time}): readonly HelmResourceWrite[] => {
		const at = parseTimestamp(time);
		return at === null || subresource !== null || !isHelmClientManager(manager) ? [] : [{what: address, manager, at}];
	}));
	return {newest: writes.toSorted((a, b) => b.at - a.at)[0] ?? null, objects: objects.filter(({writers}) => writers.length > 0).length};
};
