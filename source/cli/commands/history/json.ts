import type {History, Lock, Revision} from '../../../core/ledger/types.ts';
import {words} from '../../../core/text/shown.ts';
import {faultJson} from '../../output/fault.ts';
import type {Output} from '../../output/output.ts';
import {releaseJson} from '../../output/release.ts';
import type {ShownJson} from '../../output/shown-json.ts';
import {statusWord} from '../../output/status.ts';
import {utcTime} from '../../output/time.ts';

/**
 * The documented format of `history -o json`, newest revision first. Unknown values are null. `believed` has the latest
 * and deployed revisions as Helm sees them.
 */
export const historyJson = ({release, revisions, believed, anomalies}: History, lock: Lock | null, output: Output): Readonly<Record<string, ShownJson>> => ({
	release: releaseJson(release, output),
	revisions: revisions.map(revision => revisionJson(revision, output)),
	believed: {last: believed.last, deployed: believed.deployed},
	lock: lockJson(lock, output),
	anomalies: anomalies.map(({code, revisions: numbers, message}) => ({code: words(code), revisions: [...numbers], message: output.text(message)})),
});

/** Returns null if the release is not locked. */
export const lockJson = (lock: Lock | null, {text}: Output): ShownJson => lock === null || lock.verdict === 'none'
	? null
	: {
		revision: lock.revision,
		verdict: words(lock.verdict),
		since: utcTime(lock.since),
		reasons: lock.reasons.map(text),
	};

const revisionJson = (revision: Revision, output: Output): ShownJson => ({
	revision: revision.revision,
	status: statusWord(revision.status, output),
	description: revision.description === null ? null : output.text(revision.description),
	chart: chartName(revision) === null ? null : output.name(chartName(revision)!),
	appVersion: revision.appVersion === null ? null : output.text(revision.appVersion),
	created: utcTime(revision.created),
	took: revision.took,
	writer: revision.writer === null ? null : output.text(revision.writer),
	completed: revision.completed,
	scar: revision.scar === null ? null : {releasedBy: revision.scar.releasedBy},
	fault: faultJson(revision.fault, output),
});

/** Joins the chart name and version like `helm history`. Returns null if the record has neither. */
export const chartName = ({chart, chartVersion}: Pick<Revision, 'chart' | 'chartVersion'>): string | null => {
	const parts = [chart, chartVersion].filter(part => part !== null);
	return parts.length === 0 ? null : parts.join('-');
};
