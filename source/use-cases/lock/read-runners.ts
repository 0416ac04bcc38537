import {getLastRevision} from '../../core/ledger/believed.ts';
import {isPending} from '../../core/ledger/status.ts';
import {parseTimestamp} from '../../core/ledger/times.ts';
import type {History} from '../../core/ledger/types.ts';
import {getLastFieldManager} from '../../core/ledger/writers.ts';
import {findRunners, type HelmClientQuery} from '../../core/lock/find-runners.ts';
import {commonRunnerNamespaces} from '../../core/lock/runner-kinds.ts';
import type {RunnerSearchResult} from '../../core/lock/types.ts';
import {toKnown, notRequested, type MaybeKnown} from '../../core/problem/known.ts';
import {ok, type AppError, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {formatCount} from '../../core/text/plural.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {mapConcurrently} from '../in-parallel.ts';
import type {CachedSession} from '../look.ts';

const maxConcurrentPodLists = 6;

/** Pods beyond this limit are reported as not checked. */
const maxRunnerPodsPerNamespace = 500;

type NamespacePodList = {readonly namespace: string; readonly result: Result<readonly JsonValue[]>};

/** The release's own namespace is listed without a limit, so that the health check can share the cached response. */
const listRunnerCandidates = async (cluster: Cluster, {namespace, isOwn: isReleaseNamespace}: {readonly namespace: string; readonly isOwn: boolean}, signal: AbortSignal): Promise<NamespacePodList> => ({
	namespace,
	result: await cluster.list({
		apiVersion: 'v1',
		kind: 'Pod',
		namespace,
		labelSelector: null,
		fieldSelector: null,
		limit: isReleaseNamespace ? null : maxRunnerPodsPerNamespace,
	}, signal),
});

const listFailedNamespaces = (listed: readonly NamespacePodList[], matches: (error: AppError) => boolean): readonly string[] => listed
	.flatMap(({namespace, result}) => !result.ok && matches(result.problem) ? [namespace] : []);

const formatRunnerNamespaces = (namespaces: readonly string[]): string => namespaces.length === 1 ? `namespace ${namespaces[0]!}` : `${formatCount(namespaces.length, 'namespace')} where Helm clients commonly run`;

const summarizeRunnerSearch = (listed: readonly NamespacePodList[], criteria: HelmClientQuery): MaybeKnown<RunnerSearchResult> => {
	const read = listed.flatMap(({namespace, result}) => result.ok ? [{namespace, pods: result.value}] : []);
	const forbidden = listFailedNamespaces(listed, ({code}) => code === 'forbidden');
	const failed = listFailedNamespaces(listed, ({code}) => code !== 'forbidden' && code !== 'not-found');
	if (read.length === 0) {
		return forbidden.length > 0 ? {known: false, why: 'forbidden', verb: 'list pods'} : (failed.length > 0 ? {known: false, why: 'failed'} : notRequested);
	}

	const truncated = read.filter(({namespace, pods}) => namespace !== criteria.namespace && pods.length >= maxRunnerPodsPerNamespace).map(({namespace}) => namespace);
	return toKnown({
		found: read.flatMap(({pods}) => findRunners(pods, criteria)),
		searched: read.map(({namespace}) => namespace),
		readErrors: [
			...(forbidden.length === 0 ? [] : [{what: `possible Helm client pods in ${formatRunnerNamespaces(forbidden)}`, verb: 'list pods'}]),
			...(failed.length === 0 ? [] : [{what: `possible Helm client pods in ${formatRunnerNamespaces(failed)}: the API server did not respond`, verb: null}]),
			...(truncated.length === 0 ? [] : [{what: `pods beyond the first ${maxRunnerPodsPerNamespace} in ${formatRunnerNamespaces(truncated)}`, verb: null}]),
		],
	});
};

/**
 * Searches the release's namespace and common runner namespaces for pods that may have run the Helm client holding the
 * lock. Skipped unless the latest revision is pending.
 * A missing namespace counts as empty. A denied list is reported with the required permission.
 */
export async function * readRunners({cluster, location}: Pick<CachedSession, 'cluster' | 'location'>, history: History, signal: AbortSignal): AsyncTask<MaybeKnown<RunnerSearchResult>> {
	const last = getLastRevision(history);
	if (cluster === null || last === null || !isPending(last.status)) {
		return ok(notRequested);
	}

	const {object} = last.record;
	const namespace = history.release.namespace ?? location.namespace;
	const reads = mapConcurrently([...new Set([namespace, ...commonRunnerNamespaces])], maxConcurrentPodLists, async name => listRunnerCandidates(cluster, {namespace: name, isOwn: name === namespace}, signal), () => signal.aborted);
	for (;;) {
		const step = await reads.next();
		if (!step.done) {
			yield {
				kind: 'progress', what: 'searching for Helm client pods', done: step.value, total: commonRunnerNamespaces.length + 1,
			};
			continue;
		}

		return ok(summarizeRunnerSearch(step.value.filter(listed => listed !== null), {
			release: history.release.name, namespace, since: parseTimestamp(object.createdAt), writer: getLastFieldManager(object)?.manager ?? null,
		}));
	}
}
