import {isRecordInScope} from '../../core/ledger/belongs-to.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Clock} from '../../ports/clock.ts';
import type {ReleaseRecordListing, ReleaseRecordFilter, ReleaseStore} from '../../ports/ledger-store.ts';
import type {TaskUpdate, AsyncTask} from '../../ports/step.ts';
import type {MemoryRecordStorage} from './records.ts';

/**
 * Reads in-memory release records in the same order as the Kubernetes store: metadata first, with superseded records
 * last, then payloads on demand.
 */
export const createMemoryReleaseStore = (records: MemoryRecordStorage, clock: Clock): ReleaseStore => {
	const buildListing = (objects: readonly StoredObject[]): ReleaseRecordListing => ({
		objects,
		// The HTTP `Date` header has a resolution of one second.
		serverTime: Math.floor(clock.now() / 1000) * 1000,
		serverTimeIsFloor: false,
		narrowedTo: null,
		readErrors: [],
		others: 0,
	});

	async function * list(scope: ReleaseRecordFilter, signal: AbortSignal): AsyncTask<ReleaseRecordListing> {
		if (signal.aborted) {
			return fail('interrupted', 'Listing release records was interrupted.');
		}

		const objects = records.all().map(({object}) => object).filter(object => isRecordInScope(object, scope));
		yield {kind: 'partial', value: buildListing(objects.filter(({labels}) => labels['status'] !== 'superseded'))} satisfies TaskUpdate<ReleaseRecordListing>;
		return signal.aborted ? fail('interrupted', 'Listing release records was interrupted.') : ok(buildListing(objects));
	}

	return {
		list,
		async read(object, signal) {
			if (signal.aborted) {
				return fail('interrupted', 'Reading a release record was interrupted.');
			}

			const record = records.get(object);
			return record === null || (object.uid !== null && record.object.uid !== object.uid)
				? fail('not-found', `${object.kind} ${object.name} in ${object.namespace ?? 'no namespace'} no longer exists.`, 'Reload the release.')
				: ok(record);
		},
	};
};
