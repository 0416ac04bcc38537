import {latest, millisecondsOf} from '../../ledger/times.ts';
import type {FieldPath} from '../path.ts';
import type {Blame} from '../types.ts';
import type {ManagedEntry} from './types.ts';
import {writerWords} from './writers.ts';

const blamed = (entry: ManagedEntry): Blame => ({
	manager: entry.manager === '' ? null : entry.manager,
	operation: entry.operation === '' ? null : entry.operation,
	subresource: entry.subresource,
	time: entry.time,
	words: writerWords(entry),
});

const timeOf = (entry: ManagedEntry): number => millisecondsOf(entry.time) ?? 0;

/** Returns the entry that best satisfies the predicates, in order of priority. The newest entry wins ties. */
const first = (entries: readonly ManagedEntry[], ...ranks: ReadonlyArray<(entry: ManagedEntry) => boolean>): ManagedEntry | undefined => entries.toSorted((a, b) => {
	for (const rank of ranks) {
		if (rank(a) !== rank(b)) {
			return rank(a) ? -1 : 1;
		}
	}

	return timeOf(b) - timeOf(a);
})[0];

/**
 * Guesses who removed a field. A removal leaves no trace in `managedFields`: the field disappears from every entry, and
 * the remover's timestamp changes only if it also took ownership of something.
 *
 * The best guess is the most recent other manager of a sibling field. Managers that wrote before the release was last
 * applied are ruled out, because that apply would have restored the field.
 */
const suspect = (entries: readonly ManagedEntry[], path: FieldPath, ours: string | null): Blame | null => {
	const beside = (entry: ManagedEntry, around: FieldPath): boolean => entry.owns(around) || entry.ownsBelow(around);
	for (let length = path.length - 1; length > 0; length--) {
		const around = path.slice(0, length);
		const near = entries.filter(entry => beside(entry, around));
		if (near.length === 0) {
			continue;
		}

		const since = latest(entries.filter(({manager}) => manager === ours).map(({time}) => millisecondsOf(time)));
		const found = first(near.filter(entry => entry.manager !== ours
			&& (entry.subresource === null || entry.subresource === 'scale')
			&& (since === null || millisecondsOf(entry.time) === null || timeOf(entry) >= since)));
		return found === undefined ? null : {...blamed(found), words: `perhaps ${writerWords(found) ?? found.manager}`};
	}

	return null;
};

/**
 * Maps a Secret's `data` key to its `stringData` key. A manager that applies `stringData` server-side owns that field,
 * even though the value is served under `data` (verified on Kubernetes 1.37.2).
 */
const textBehind = (path: FieldPath): FieldPath | null => path[0] === 'data' && path.length === 2 ? ['stringData', path[1]!] : null;

/**
 * Finds the field manager responsible for a live value, or returns null if there is no candidate.
 *
 * When ownership is shared, `Update` ranks above `Apply`: an update takes sole ownership by changing a field, so any
 * co-owner applied the same value later. Next, other managers rank above the release's own manager, whose stored value
 * is not the live one. The newest entry wins ties.
 *
 * A removed field has no owner, so the result is a guess and is labeled as one (`perhaps kubectl edit`).
 */
export const blameOf = (entries: readonly ManagedEntry[], path: FieldPath, ours: string | null = 'helm'): Blame | null => {
	// A Secret's stringData is served as data, so the owner of the data key is responsible for the live value.
	const served: FieldPath = ['data', ...path.slice(1)];
	if (path[0] === 'stringData' && path.length > 1 && entries.some(entry => entry.owns(served))) {
		return blameOf(entries, served, ours);
	}

	const isForeign = (entry: ManagedEntry): boolean => entry.manager !== ours;
	const holder = first(entries.filter(entry => entry.owns(path)), ({operation}) => operation === 'Update', isForeign)
		?? first(entries.filter(entry => path.length > 0 && entry.ownsBelow(path)), isForeign);
	const text = textBehind(path);
	const author = text === null ? undefined : first(entries.filter(entry => isForeign(entry) && entry.owns(text)));
	const found = author !== undefined && (holder === undefined || timeOf(author) >= timeOf(holder)) ? author : holder;
	return found === undefined ? suspect(entries, path, ours) : blamed(found);
};
