import type {ChangePhrase} from '../diff/revision-changes.ts';
import {listAt} from '../kubernetes/fields.ts';
import {buildHistory} from '../release/history/build.ts';
import {isPending, isUninstallStatus} from '../release/history/status.ts';
import {groupRecordsByRelease} from '../release/history/summaries.ts';
import type {History, Revision} from '../release/history/types.ts';
import {getLastHelmWriteTime} from '../release/history/writers.ts';
import {formatReleaseName, mapWithProgress} from '../scan/shared-reads.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import {readRecords} from '../session/load-history.ts';
import type {Session} from '../session/types.ts';
import {getStringField} from '../shared/json.ts';
import {drainSteps, forwardProgress, type AsyncTask} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {parseTimestamp} from '../shared/time.ts';
import {collectReleaseFacts} from '../triage/pipeline.ts';
import {getWorkloads} from '../triage/facts/workloads.ts';
import type {Facts} from '../triage/types.ts';
import {describeOutcome, listChanges} from './summary.ts';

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
	readonly notChecked: readonly string[];
};

type Breakage = {readonly time: number; readonly event: string};

/** Prefers the first of the latest failed revisions, because the others are retries. */
function findBreakage(facts: Facts): Breakage | null {
	const {revisions} = facts.history;
	const name = formatReleaseName(facts.release);
	const atRevision = (item: Revision | undefined, event: string): Breakage | null => {
		const created = parseTimestamp(item?.created ?? null);
		return item === undefined || created === null
			? null
			: {time: created + (item.took ?? 0) * 1000, event: `revision ${item.revision} of ${name} ${event}`};
	};

	const lastGood = revisions.findIndex(({status}) => status !== 'failed' && !isPending(status));
	const failed = revisions.slice(0, lastGood === -1 ? undefined : lastGood).at(-1);
	if (failed !== undefined) {
		return atRevision(failed, failed.status === 'failed' ? 'failed' : 'started');
	}

	const unreadyTimes = getWorkloads(facts)
		.filter(({health, isHook}) => !isHook && health.status !== 'ready')
		.flatMap(({pods}) => pods ?? [])
		.flatMap(pod => listAt(pod, 'status.conditions'))
		.filter(({type, status}) => (type === 'Ready' || type === 'PodScheduled') && status === 'False')
		.flatMap(condition => parseTimestamp(getStringField(condition, 'lastTransitionTime')) ?? []);
	if (unreadyTimes.length > 0) {
		return {time: Math.min(...unreadyTimes), event: `the first pod of ${name} became unready`};
	}

	return revisions[1]?.completed === false
		? atRevision(revisions[1], 'failed')
		: atRevision(revisions[0], 'was written (no time of failure is known)');
}

/** An uninstall rewrites the latest record instead of creating one. */
const getUninstallTime = ({status, record}: Revision): number | null =>
	isUninstallStatus(status)
		? (getLastHelmWriteTime(record.object) ?? parseTimestamp(record.decoded?.release?.deleted ?? null))
		: null;

const isInWindow = (time: number | null, {from, to}: TimeWindow): time is number =>
	time !== null && time >= from && time <= to;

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

	const breakage = broken && findBreakage(broken.value.facts);
	if (around !== null && breakage === null) {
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

	const to = breakage?.time ?? listing.value.serverTime ?? session.clock.now();
	const window = {from: Math.max(0, to - since * 1000), to: breakage === null ? Infinity : to};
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
			anchor: breakage?.event ?? null,
			revisions: releases.flatMap(({revisions}) => revisions).toSorted((a, b) => b.time - a.time),
			notChecked: [
				...listing.value.readErrors.map(({message}) => message),
				...releases.flatMap(({notChecked}) => notChecked),
			],
		})
	);
}
