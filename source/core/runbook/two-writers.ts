import {getRevisionsVisibleToHelm} from '../ledger/believed.ts';
import {parseTimestamp} from '../ledger/times.ts';
import type {Revision} from '../ledger/types.ts';
import {isHelmRecordManager} from '../ledger/writers.ts';
import {isApiObject, getObjectField} from '../object/api-value.ts';
import {parseFieldManagerEntries} from '../object/writers.ts';
import type {Facts} from './types.ts';

/** Writes by two programs within this window count as competing. */
const competingWriteWindowMs = 15 * 60 * 1000;

type CompetingWriters = {readonly first: string; readonly second: string; readonly seconds: number; readonly revision: Revision};

/**
 * Finds two different programs that wrote the latest two records within `competingWriteWindowMs`.
 *
 * Programs that use the Helm SDK appear under their own field manager name, and the Helm CLI as `Helm` (verified on
 * Helm 3.22.0 and 4.3.1). Manual edits are covered by another rule.
 */
export const findCompetingWriters = ({history}: Pick<Facts, 'history'>): CompetingWriters | null => {
	const writes = getRevisionsVisibleToHelm(history).slice(0, 2).flatMap(revision => revision.record.object.writers
		.filter(({manager}) => isHelmRecordManager(manager))
		.flatMap(({manager, time}) => {
			const at = parseTimestamp(time);
			return at === null ? [] : [{manager, at, revision}];
		})).toSorted((a, b) => b.at - a.at);
	const [newest] = writes;
	const other = writes.find(({manager}) => manager !== newest?.manager);
	return newest === undefined || other === undefined || newest.at - other.at > competingWriteWindowMs
		? null
		: {
			first: other.manager, second: newest.manager, seconds: Math.round((newest.at - other.at) / 1000), revision: newest.revision,
		};
};

/**
 * The field manager of resources that Helm applies, whatever the binary is called (verified on Helm 3.22.0 and 4.3.1).
 */
const helmFieldManager = 'helm';

/**
 * Returns the addresses of live resources that Helm applied server-side and later patched client-side.
 *
 * Helm 4 uses server-side apply. Helm 3, and Helm 4 after it, use client-side patches, which move the changed fields to
 * a second `managedFields` entry for the same manager (verified with Helm 3.22.0 after 4.3.1). The opposite order
 * leaves one entry, because Helm 4 merges the old one.
 */
export const findMixedApplyResources = ({drift}: Pick<Facts, 'drift'>): readonly string[] => drift.known
	? drift.value.report.objects.filter(({live}) => {
		const helmEntries = isApiObject(live) ? parseFieldManagerEntries(getObjectField(live, 'metadata')).filter(({manager, subresource}) => manager === helmFieldManager && subresource === null) : [];
		const [applied, patched] = ['Apply', 'Update'].map(wanted => helmEntries.find(({operation}) => operation === wanted));
		return applied !== undefined && patched !== undefined && (parseTimestamp(patched.time) ?? 0) > (parseTimestamp(applied.time) ?? Infinity);
	}).map(({address}) => address)
	: [];

/** Detects a latest revision written by Helm 3 after one written by Helm 4. Only Helm 4 stores an apply method. */
export const findHelm3AfterHelm4 = ({history}: Pick<Facts, 'history'>): {readonly newest: Revision; readonly older: Revision} | null => {
	const [newest, ...others] = getRevisionsVisibleToHelm(history);
	const isRead = (newest?.record.decoded?.release ?? null) !== null;
	const older = newest?.applyMethod === null && isRead ? others.find(({applyMethod}) => applyMethod !== null) : undefined;
	return newest === undefined || older === undefined ? null : {newest, older};
};
