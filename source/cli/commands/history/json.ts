import type {History, Lock, Revision} from '../../../core/ledger/types.ts';
import {safeLiteral} from '../../../core/text/shown.ts';
import {serializeDecodeError} from '../../output/fault.ts';
import type {Output} from '../../output/output.ts';
import {serializeReleaseReference} from '../../output/release.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {sanitizeReleaseStatus} from '../../output/status.ts';
import {toUtcTimestamp} from '../../output/time.ts';

/**
 * The documented format of `history -o json`, newest revision first. Unknown values are null. `believed` has the latest
 * and deployed revisions as Helm sees them.
 */
export const serializeHistory = ({release, revisions, believed, anomalies}: History, lock: Lock | null, output: Output): Readonly<Record<string, SafeJson>> => ({
	release: serializeReleaseReference(release, output),
	revisions: revisions.map(revision => serializeHistoryRevision(revision, output)),
	believed: {last: believed.last, deployed: believed.deployed},
	lock: serializeLock(lock, output),
	anomalies: anomalies.map(({code, revisions: numbers, message}) => ({code: safeLiteral(code), revisions: [...numbers], message: output.text(message)})),
});

/** Returns null if the release is not locked. */
export const serializeLock = (lock: Lock | null, {text}: Output): SafeJson => lock === null || lock.verdict === 'none'
	? null
	: {
		revision: lock.revision,
		verdict: safeLiteral(lock.verdict),
		since: toUtcTimestamp(lock.since),
		reasons: lock.reasons.map(text),
	};

const serializeHistoryRevision = (revision: Revision, output: Output): SafeJson => ({
	revision: revision.revision,
	status: sanitizeReleaseStatus(revision.status, output),
	description: revision.description === null ? null : output.text(revision.description),
	chart: formatChartWithVersion(revision) === null ? null : output.name(formatChartWithVersion(revision)!),
	appVersion: revision.appVersion === null ? null : output.text(revision.appVersion),
	created: toUtcTimestamp(revision.created),
	took: revision.took,
	writer: revision.writer === null ? null : output.text(revision.writer),
	completed: revision.completed,
	scar: revision.scar === null ? null : {releasedBy: revision.scar.releasedBy},
	fault: serializeDecodeError(revision.fault, output),
});

/** Joins the chart name and version like `helm history`. Returns null if the record has neither. */
export const formatChartWithVersion = ({chart, chartVersion}: Pick<Revision, 'chart' | 'chartVersion'>): string | null => {
	const parts = [chart, chartVersion].filter(part => part !== null);
	return parts.length === 0 ? null : parts.join('-');
};
