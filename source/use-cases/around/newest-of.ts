import {belongsToRelease} from '../../core/ledger/belongs-to.ts';
import {getRevisionFromMetadata} from '../../core/ledger/identity.ts';
import type {Release} from '../../core/record/types.ts';
import type {CachedSession} from '../look.ts';
import {drainSteps} from '../progress.ts';
import {readRecords} from '../read-records.ts';

type LatestReleaseLookup = {readonly found: 'release'; readonly release: Release} | {readonly found: 'none' | 'unknown'};

/** Reads only the latest record of a release. The result is `unknown` if it cannot be read or decoded. */
export const readLatestRelease = async (session: CachedSession, {namespace, name}: {readonly namespace: string; readonly name: string}, signal: AbortSignal): Promise<LatestReleaseLookup> => {
	const listed = await drainSteps(session.store.list({namespace, name}, signal));
	if (!listed.ok) {
		return {found: 'unknown'};
	}

	const {objects, readErrors} = listed.value;
	const [newest] = objects.filter(object => belongsToRelease(object, name)).toSorted((a, b) => (getRevisionFromMetadata(b) ?? 0) - (getRevisionFromMetadata(a) ?? 0));
	if (newest === undefined) {
		return {found: readErrors.length === 0 ? 'none' : 'unknown'};
	}

	const read = await drainSteps(readRecords(session, [newest], {limit: 1, what: `reading the latest revision of ${name}`}, signal));
	const release = read.ok ? read.value.records[0]?.decoded?.release ?? null : null;
	return release === null ? {found: 'unknown'} : {found: 'release', release};
};
