import {buildAuditEntries, formatAuditResult} from '../audit/entries.ts';
import {parseLiveObjectMetadata} from '../kubernetes/object-metadata.ts';
import type {ResourceLookup} from '../kubernetes/types.ts';
import {getTargetNamespace} from '../release/history/identity.ts';
import {getLastRevision} from '../release/history/revisions.ts';
import type {History} from '../release/history/types.ts';
import {createCachedSession} from '../session/cache.ts';
import {readReleaseJournal} from '../session/journal.ts';
import {readStoredManifest} from '../session/stored-objects.ts';
import type {Session} from '../session/types.ts';
import {forwardProgress, type AsyncTask, type TaskUpdate} from '../shared/progress.ts';
import {fail, ok, toKnown, type MaybeKnown, type Result} from '../shared/result.ts';
import {triageRelease, type TriagedRelease, type TriageQuery} from './pipeline.ts';
import {compareSamples} from './facts/locks/activity.ts';
import type {ActivitySample, SampleComparison, SampledObject} from './facts/locks/types.ts';

const toSampleEntry = (
	address: string,
	response: Result<ResourceLookup> | undefined,
): ReadonlyArray<readonly [string, SampledObject | null]> => {
	if (response?.ok !== true || response.value.found === 'unseen') {
		return [];
	}

	const live = response.value.found === 'here' ? parseLiveObjectMetadata(response.value.value) : null;
	return [
		[
			address,
			live === null
				? null
				: {address, uid: live.uid, resourceVersion: live.resourceVersion, writers: live.writers},
		],
	];
};

/**
 * Samples the resourceVersions and field managers of a release's records and of the resources and hooks in its latest
 * revision. Unreadable resources are omitted. Fails only if the records cannot be listed.
 */
async function* sampleReleaseActivity(
	session: Session,
	history: History,
	signal: AbortSignal,
): AsyncTask<ActivitySample> {
	const {namespace, name} = history.release;
	const listed = yield* forwardProgress(session.store.list({namespace, name}, signal));
	if (!listed.ok) {
		return listed;
	}

	const cachedSession = createCachedSession(session);
	const release = getLastRevision(history)?.record.decoded?.release ?? null;
	if (cachedSession.cluster === null || release === null) {
		return ok({records: listed.value.objects, objects: new Map()});
	}

	const discovery = await cachedSession.cluster.discover(signal);
	const {objects, hooks} = await readStoredManifest(
		cachedSession,
		release,
		{
			namespace: getTargetNamespace(history.release) ?? session.location.namespace,
			served: discovery.ok ? discovery.value.kinds : null,
		},
		signal,
	);
	const targets = [...objects, ...hooks];
	const responses = await cachedSession.cluster.read(targets, signal);
	return ok({
		records: listed.value.objects,
		objects: new Map(targets.flatMap(({address}, index) => toSampleEntry(address, responses[index]))),
	});
}

/** `watchFor` is how many seconds to watch a pending release for client activity. Zero disables the watch. */
export type TriageWatchQuery = TriageQuery & {readonly watchFor: number};

const countdownIntervalSeconds = 1;

async function* waitWithCountdown(
	{clock}: Session,
	seconds: number,
	signal: AbortSignal,
): AsyncGenerator<TaskUpdate<never>, void, void> {
	for (
		let elapsedSeconds = 0;
		elapsedSeconds < seconds && !signal.aborted;
		elapsedSeconds += countdownIntervalSeconds
	) {
		yield {
			kind: 'progress',
			what: `watching for Helm activity, ${Math.ceil(seconds - elapsedSeconds)} s left`,
			done: elapsedSeconds,
			total: seconds,
			isSkippable: true,
		};
		await clock.sleep(Math.min(countdownIntervalSeconds, seconds - elapsedSeconds) * 1000, signal);
	}
}

/** The result is unknown if either sample failed. */
const compareSampleResults = (
	before: Result<ActivitySample>,
	after: Result<ActivitySample>,
	seconds: number,
): MaybeKnown<SampleComparison> =>
	before.ok && after.ok
		? toKnown(compareSamples(before.value, after.value, seconds))
		: {
				known: false,
				why: [before, after].some(sample => !sample.ok && sample.problem.code === 'forbidden')
					? 'forbidden'
					: 'failed',
			};

/**
 * Runs `diagnose`. If the latest revision is pending, samples records and resources twice and diagnoses again with
 * the activity observed in between. Dumps are not watched.
 * @yields Progress and the initial diagnosis, which remains valid if the watch is interrupted.
 */
export async function* triageAndWatchLock(
	session: Session,
	query: TriageWatchQuery,
	signal: AbortSignal,
	diagnose: typeof triageRelease = triageRelease,
): AsyncTask<TriagedRelease> {
	const initial = yield* diagnose(session, query, signal);
	// Reading the journal recovers the outcome of an action during which helm-triage died, even if the release no
	// longer exists.
	const entries = await readReleaseJournal(session, initial.ok ? initial.value.history.release : query);
	const last = entries.ok ? buildAuditEntries(entries.value).at(-1) : undefined;
	if (!initial.ok && initial.problem.code === 'not-found' && last?.action === 'uninstall') {
		const release = `${query.namespace ?? session.location.namespace}/${query.name}`;
		return fail(
			'not-found',
			initial.problem.message,
			`An uninstall was started from this machine at ${last.began} (${formatAuditResult(last)}). ` +
				`See \`helm-triage report ${release}\`.`,
		);
	}

	const {watchFor} = query;
	if (!initial.ok || watchFor <= 0 || session.backend === 'folder' || initial.value.triage.lock === null) {
		return initial;
	}

	yield {kind: 'partial', value: initial.value};
	const {history} = initial.value;
	const before = yield* forwardProgress(sampleReleaseActivity(session, history, signal));
	yield* waitWithCountdown(session, watchFor, signal);
	const after = signal.aborted ? before : yield* forwardProgress(sampleReleaseActivity(session, history, signal));
	return signal.aborted
		? fail('interrupted', `Watching ${query.name} was interrupted.`)
		: yield* forwardProgress(
				diagnose(session, {...query, samples: compareSampleResults(before, after, watchFor)}, signal),
			);
}
