import {findMaxOrNull, parseTimestamp} from '../../ledger/times.ts';
import type {FieldPath} from '../path.ts';
import type {FieldOwner} from '../types.ts';
import type {ManagedFieldsEntry} from './types.ts';
import {describeFieldManager} from './writers.ts';

const toFieldOwner = (entry: ManagedFieldsEntry): FieldOwner => ({
	manager: entry.manager === '' ? null : entry.manager,
	operation: entry.operation === '' ? null : entry.operation,
	subresource: entry.subresource,
	time: entry.time,
	label: describeFieldManager(entry),
});

const getEntryTimeMs = (entry: ManagedFieldsEntry): number => parseTimestamp(entry.time) ?? 0;

/** Returns the entry that best satisfies the predicates, in order of priority. The newest entry wins ties. */
const pickPreferredEntry = (entries: readonly ManagedFieldsEntry[], ...predicates: ReadonlyArray<(entry: ManagedFieldsEntry) => boolean>): ManagedFieldsEntry | undefined => entries.toSorted((a, b) => {
	for (const predicate of predicates) {
		if (predicate(a) !== predicate(b)) {
			return predicate(a) ? -1 : 1;
		}
	}

	return getEntryTimeMs(b) - getEntryTimeMs(a);
})[0];

/**
 * Guesses who removed a field. A removal leaves no trace in `managedFields`: the field disappears from every entry, and
 * the remover's timestamp changes only if it also took ownership of something.
 *
 * The best guess is the most recent other manager of a sibling field. Managers that wrote before the release was last
 * applied are ruled out, because that apply would have restored the field.
 */
const guessFieldRemover = (entries: readonly ManagedFieldsEntry[], path: FieldPath, releaseManager: string | null): FieldOwner | null => {
	const ownsWithin = (entry: ManagedFieldsEntry, ancestor: FieldPath): boolean => entry.owns(ancestor) || entry.ownsBelow(ancestor);
	for (let length = path.length - 1; length > 0; length--) {
		const ancestor = path.slice(0, length);
		const nearbyEntries = entries.filter(entry => ownsWithin(entry, ancestor));
		if (nearbyEntries.length === 0) {
			continue;
		}

		const since = findMaxOrNull(entries.filter(({manager}) => manager === releaseManager).map(({time}) => parseTimestamp(time)));
		const found = pickPreferredEntry(nearbyEntries.filter(entry => entry.manager !== releaseManager
			&& (entry.subresource === null || entry.subresource === 'scale')
			&& (since === null || parseTimestamp(entry.time) === null || getEntryTimeMs(entry) >= since)));
		return found === undefined ? null : {...toFieldOwner(found), label: `perhaps ${describeFieldManager(found) ?? found.manager}`};
	}

	return null;
};

/**
 * Maps a Secret's `data` key to its `stringData` key. A manager that applies `stringData` server-side owns that field,
 * even though the value is served under `data` (verified on Kubernetes 1.37.2).
 */
const toStringDataPath = (path: FieldPath): FieldPath | null => path[0] === 'data' && path.length === 2 ? ['stringData', path[1]!] : null;

/**
 * Finds the field manager responsible for a live value, or returns null if there is no candidate.
 *
 * When ownership is shared, `Update` ranks above `Apply`: an update takes sole ownership by changing a field, so any
 * co-owner applied the same value later. Next, other managers rank above the release's own manager, whose stored value
 * is not the live one. The newest entry wins ties.
 *
 * A removed field has no owner, so the result is a guess and is labeled as one (`perhaps kubectl edit`).
 */
export const findFieldOwner = (entries: readonly ManagedFieldsEntry[], path: FieldPath, releaseManager: string | null = 'helm'): FieldOwner | null => {
	// A Secret's stringData is served as data, so the owner of the data key is responsible for the live value.
	const served: FieldPath = ['data', ...path.slice(1)];
	if (path[0] === 'stringData' && path.length > 1 && entries.some(entry => entry.owns(served))) {
		return findFieldOwner(entries, served, releaseManager);
	}

	const isOtherManager = (entry: ManagedFieldsEntry): boolean => entry.manager !== releaseManager;
	const owner = pickPreferredEntry(entries.filter(entry => entry.owns(path)), ({operation}) => operation === 'Update', isOtherManager)
		?? pickPreferredEntry(entries.filter(entry => path.length > 0 && entry.ownsBelow(path)), isOtherManager);
	const stringDataPath = toStringDataPath(path);
	const stringDataOwner = stringDataPath === null ? undefined : pickPreferredEntry(entries.filter(entry => isOtherManager(entry) && entry.owns(stringDataPath)));
	const found = stringDataOwner !== undefined && (owner === undefined || getEntryTimeMs(stringDataOwner) >= getEntryTimeMs(owner)) ? stringDataOwner : owner;
	return found === undefined ? guessFieldRemover(entries, path, releaseManager) : toFieldOwner(found);
};
