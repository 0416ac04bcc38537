import {readByHelm} from '../ledger/believed.ts';
import {millisecondsOf} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {writesAsHelm} from '../ledger/writers.ts';
import {isApiObject, objectAt} from '../object/api-value.ts';
import {writersOf} from '../object/writers.ts';
import type {Facts} from './types.ts';

/** Writes by two programs within this window count as competing. */
const together = 15 * 60 * 1000;

type Pair = {readonly first: string; readonly second: string; readonly seconds: number; readonly revision: Revision};

/**
 * Finds two different programs that wrote the latest two records within `competingWriteWindowMs`.
 *
 * Programs that use the Helm SDK appear under their own field manager name, and the Helm CLI as `Helm` (verified on
 * Helm 3.22.0 and 4.3.1). Manual edits are covered by another rule.
 */
export const pairOf = ({history}: Pick<Facts, 'history'>): Pair | null => {
	const writes = readByHelm(history).slice(0, 2).flatMap(revision => revision.record.object.writers
		.filter(({manager}) => writesAsHelm(manager))
		.flatMap(({manager, time}) => {
			const at = millisecondsOf(time);
			return at === null ? [] : [{manager, at, revision}];
		})).toSorted((a, b) => b.at - a.at);
	const [newest] = writes;
	const other = writes.find(({manager}) => manager !== newest?.manager);
	return newest === undefined || other === undefined || newest.at - other.at > together
		? null
		: {
			first: other.manager, second: newest.manager, seconds: Math.round((newest.at - other.at) / 1000), revision: newest.revision,
		};
};

/**
 * The field manager of resources that Helm applies, whatever the binary is called (verified on Helm 3.22.0 and 4.3.1).
 */
const program = 'helm';

/**
 * Returns the addresses of live resources that Helm applied server-side and later patched client-side.
 *
 * Helm 4 uses server-side apply. Helm 3, and Helm 4 after it, use client-side patches, which move the changed fields to
 * a second `managedFields` entry for the same manager (verified with Helm 3.22.0 after 4.3.1). The opposite order
 * leaves one entry, because Helm 4 merges the old one.
 */
export const patchedOver = ({drift}: Pick<Facts, 'drift'>): readonly string[] => drift.known
	? drift.value.report.objects.filter(({live}) => {
		const own = isApiObject(live) ? writersOf(objectAt(live, 'metadata')).filter(({manager, subresource}) => manager === program && subresource === null) : [];
		const [applied, patched] = ['Apply', 'Update'].map(wanted => own.find(({operation}) => operation === wanted));
		return applied !== undefined && patched !== undefined && (millisecondsOf(patched.time) ?? 0) > (millisecondsOf(applied.time) ?? Infinity);
	}).map(({address}) => address)
	: [];

/** Detects a latest revision written by Helm 3 after one written by Helm 4. Only Helm 4 stores an apply method. */
export const helm3Over = ({history}: Pick<Facts, 'history'>): {readonly newest: Revision; readonly older: Revision} | null => {
	const [newest, ...others] = readByHelm(history);
	const isRead = (newest?.record.decoded?.release ?? null) !== null;
	const older = newest?.applyMethod === null && isRead ? others.find(({applyMethod}) => applyMethod !== null) : undefined;
	return newest === undefined || older === undefined ? null : {newest, older};
};
