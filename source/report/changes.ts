import {describeRevisionChanges, type ChangePhrase} from '../diff/revision-changes.ts';
import type {Redactor} from '../redact/types.ts';
import {buildHistory} from '../release/history/build.ts';
import {isPending, isUninstallStatus} from '../release/history/status.ts';
import {groupRecordsByRelease} from '../release/history/summaries.ts';
import type {History, Revision} from '../release/history/types.ts';
import {getLastHelmWriteTime} from '../release/history/writers.ts';
import {formatReleaseName, mapWithProgress} from '../scan/shared-reads.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import {readRecords} from '../session/load-history.ts';
import type {Session} from '../session/types.ts';
import {drainSteps, forwardProgress, type AsyncTask} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {parseTimestamp} from '../shared/time.ts';
import {triage} from '../triage/evaluate.ts';
import {getTimeline} from '../triage/evidence/timeline.ts';
import {collectReleaseFacts} from '../triage/pipeline.ts';
import type {Facts, TimelineEvent} from '../triage/types.ts';

export type ChangesQuery = {
	/** Null covers all namespaces. */
	readonly namespace: string | null;
	/** The length of the window in seconds. */
	readonly since: number;
	/** Ends the window when this release broke, instead of now. */
	readonly around: ReleaseQuery | null;
};

export type RevisionChange = ReleaseQuery &
	Pick<Revision, 'revision' | 'status' | 'writer' | 'description'> & {
		readonly time: number;
		readonly outcome: string;
		readonly changes: readonly ChangePhrase[];
	};

/** Times are in epoch milliseconds on the server's clock. */
type TimeWindow = {readonly from: number; readonly to: number};

export type FleetChanges = TimeWindow & {
	/** What happened at the end of the window. Null if it ends now. */
	readonly anchor: string | null;
	/** Newest first. */
	readonly revisions: readonly RevisionChange[];
	/** What else the timeline of the `around` release has in the window, newest first. */
	readonly events: readonly TimelineEvent[];
	readonly notChecked: readonly string[];
};

const maxListedChanges = 20;

/** Unlike the status, the outcome does not change when a later revision supersedes this one. */
function describeOutcome({status, completed, abandoned, decodeError, record}: Revision): string {
	if (decodeError !== null && record.decoded?.ok !== true) {
		return 'unreadable';
	}

	if (isPending(status) && abandoned !== null) {
		return 'interrupted';
	}

	if (status === 'superseded' && completed !== null) {
		return completed ? 'succeeded' : 'failed';
	}

	return status === 'deployed' ? 'succeeded' : (status ?? 'unknown');
}

/** Says what a revision changed, or why that is unknown. */
function listChanges(revision: Revision, previous: Revision | undefined, redactor: Redactor): readonly ChangePhrase[] {
	const [before, after] = [previous?.record.decoded?.release, revision.record.decoded?.release];
	if (!after) {
		return [{text: `changes unknown: ${revision.decodeError?.message ?? 'the record cannot be read'}`}];
	}

	if (before) {
		return describeRevisionChanges(before, after, redactor, maxListedChanges);
	}

	const chart = `chart ${after.chart.name ?? 'unnamed'} ${after.chart.version ?? 'unknown'}`;
	return revision.revision === 1
		? [{text: `first install of ${chart}`}]
		: [{text: chart}, {text: 'no readable previous revision to compare'}];
}

/** Helm's success says nothing about the application, so text does not repeat the word. */
export const formatOutcome = (outcome: string): string => (outcome === 'succeeded' ? 'deployed' : outcome);

type Anchor = {readonly time: number; readonly event: string};

/** Where the timeline marks the failure, or else at its latest revision, not counting retries and rollbacks. */
function findAnchor(facts: Facts, timeline: readonly TimelineEvent[]): Anchor | null {
	const name = formatReleaseName(facts.release);
	const onset = timeline.find(({source}) => source === 'failure');
	if (onset !== undefined) {
		return {time: onset.time!, event: `${name} was first seen to fail (${onset.title})`};
	}

	const revisions = getTimeline(facts).flatMap(entry =>
		entry.source === 'revision' && entry.release === null ? entry.revision.revision : [],
	);
	const hasFailed = (item: Revision | undefined): boolean =>
		item !== undefined && (item.completed === false || item.status === 'failed' || isPending(item.status));
	const last = revisions.slice(0, 2).findIndex(item => hasFailed(item));
	const first =
		last === -1 ? revisions[0] : revisions.find((_, index) => index >= last && !hasFailed(revisions[index + 1]));
	const created = parseTimestamp(first?.created ?? null);
	if (first === undefined || created === null) {
		return null;
	}

	const failure = isPending(first.status) ? 'started' : 'failed';
	const outcome = last === -1 ? 'was written (no time of failure is known)' : failure;
	return {time: created + (first.took ?? 0) * 1000, event: `revision ${first.revision} of ${name} ${outcome}`};
}

/** An uninstall rewrites the latest record instead of creating one. */
const getUninstallTime = ({status, record}: Revision): number | null =>
	isUninstallStatus(status)
		? (getLastHelmWriteTime(record.object) ?? parseTimestamp(record.decoded?.release?.deleted ?? null))
		: null;

const isInWindow = (time: number | null, {from, to}: TimeWindow): time is number =>
	time !== null && time >= from && time <= to;

/** A deletion has no time, and a blamed edit can be a moment later than the first error. */
const isOtherChange = ({source, time, changes}: TimelineEvent, window: TimeWindow): boolean =>
	source !== 'revision' &&
	source !== 'failure' &&
	(time === null || isInWindow(time, window) || changes.some(({isBlamed}) => isBlamed));

/** Records in saved files may have their times only in the body. */
const mayMatch = (revision: Revision, window: TimeWindow): boolean =>
	revision.created === null ||
	isInWindow(parseTimestamp(revision.created), window) ||
	(isUninstallStatus(revision.status) && isInWindow(getUninstallTime(revision) ?? window.to, window));

/** Decodes only the matching revisions and the one before each, which it is compared with. */
async function readReleaseChanges(
	session: Session,
	{release, revisions: listed}: History,
	window: TimeWindow,
	signal: AbortSignal,
): Promise<Result<Pick<FleetChanges, 'revisions' | 'notChecked'>>> {
	const wanted = listed.filter(
		(item, index) => mayMatch(item, window) || (index > 0 && mayMatch(listed[index - 1]!, window)),
	);
	const read = await drainSteps(
		readRecords(
			{...session, cache: new Map()},
			wanted.map(({record}) => record.object),
			{limit: 2, what: release.name},
			signal,
		),
	);
	if (!read.ok) {
		return read;
	}

	const unread = listed.filter(item => !wanted.includes(item)).map(({record}) => record);
	const {revisions} = buildHistory(release, [...read.value.records, ...unread]);
	return ok({
		revisions: revisions.flatMap((item, index) => {
			const {revision, status, writer, description} = item;
			const {namespace, name} = release;
			const base = {namespace, name, revision, status, writer, description, outcome: describeOutcome(item)};
			const [created, uninstalled] = [parseTimestamp(item.created), getUninstallTime(item)];
			return [
				...(isInWindow(uninstalled, window)
					? [{...base, time: uninstalled, changes: [{text: 'uninstall'}]}]
					: []),
				...(isInWindow(created, window)
					? [{...base, time: created, changes: listChanges(item, revisions[index + 1], session.redactor)}]
					: []),
			];
		}),
		notChecked: [
			...read.value.readErrors.map(({message}) => message),
			...revisions
				.filter(({created}) => created === null)
				.map(({record}) => `${record.object.name} has no timestamp.`),
		],
	});
}

/** Lists the revisions of all releases in a time window. */
export async function* listFleetChanges(
	session: Session,
	{namespace, since, around}: ChangesQuery,
	signal: AbortSignal,
): AsyncTask<FleetChanges> {
	const broken = around && (yield* forwardProgress(collectReleaseFacts(session, {...around, live: true}, signal)));
	if (broken?.ok === false) {
		return broken;
	}

	const timeline = broken === null ? [] : triage(broken.value.facts).evidence.timeline;
	const anchor = broken && findAnchor(broken.value.facts, timeline);
	if (around !== null && anchor === null) {
		return fail(
			'not-found',
			`Release ${around.name} has no revision with a timestamp.`,
			'Run it without --around.',
		);
	}

	const listing = yield* forwardProgress(session.store.list({namespace, name: null}, signal));
	if (!listing.ok) {
		return listing;
	}

	const to = anchor?.time ?? listing.value.serverTime ?? session.clock.now();
	const window = {from: Math.max(0, to - since * 1000), to: anchor === null ? Infinity : to};
	const histories = groupRecordsByRelease(listing.value.objects.map(object => ({object, decoded: null})))
		.map(({records, ...release}) => buildHistory({...release, revision: null}, records))
		.filter(({revisions}) => revisions.some(revision => mayMatch(revision, window)));
	const results = yield* mapWithProgress(histories, 'reading changed releases', async history =>
		readReleaseChanges(session, history, window, signal),
	);
	const failure = results.find(result => !result.ok);
	const releases = results.flatMap(result => (result.ok ? [result.value] : []));
	return (
		failure ??
		ok({
			from: window.from,
			to,
			anchor: anchor?.event ?? null,
			revisions: releases.flatMap(({revisions}) => revisions).toSorted((a, b) => b.time - a.time),
			events: timeline.filter(event => isOtherChange(event, window)).toReversed(),
			notChecked: [
				...listing.value.readErrors.map(({message}) => message),
				...releases.flatMap(({notChecked}) => notChecked),
			],
		})
	);
}
