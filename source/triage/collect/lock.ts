import {buildAuditEntries, isMutation, type AuditEntry} from '../../audit/entries.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import {getLastRevision, isRollbackTo} from '../../release/history/revisions.ts';
import {isPending} from '../../release/history/status.ts';
import type {History} from '../../release/history/types.ts';
import {getLastFieldManager} from '../../release/history/writers.ts';
import {readReleaseJournal} from '../../session/journal.ts';
import type {CachedSession, Session} from '../../session/types.ts';
import {formatCount} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import {notRequested, toKnown, type AppError, type MaybeKnown, type Result} from '../../shared/result.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {findUnfinishedHelmRun, type UnfinishedHelmRun} from '../facts/locks/local-helm.ts';
import {commonRunnerNamespaces, findRunners, type HelmClientQuery} from '../facts/locks/runner-pods.ts';
import type {RunnerSearchResult} from '../facts/locks/types.ts';

const maxOutcomeAgeMs = 24 * 60 * 60 * 1000;

/** Whether the release has not been deployed again since the action. */
const isLatestChange = ({action, scope, result}: AuditEntry, history: History): boolean => {
	const last = getLastRevision(history);
	if (last === null || (action === 'uninstall' && result === 'succeeded')) {
		return last === null || last.status === 'uninstalled';
	}

	const {from = null, to = null} = scope ?? {};
	return (
		from !== null &&
		(last.revision === from || (last.revision === from + 1 && to !== null && isRollbackTo(to, last)))
	);
};

/**
 * Looks in this machine's journal for a Helm run on the release that is still going, or that recently ended unattended.
 */
export const findLocalHelmRun = async (
	session: Session,
	history: History,
): Promise<MaybeKnown<UnfinishedHelmRun | null>> => {
	// Dry runs collect these facts too, and must not write to the journal.
	const entries = await readReleaseJournal({...session, readOnly: true}, history.release);
	if (!entries.ok) {
		return {known: false, why: 'failed'};
	}

	const now = session.clock.now();
	const auditEntry = buildAuditEntries(entries.value).findLast(candidate => isMutation(candidate));
	const recovered = auditEntry?.steps.find(({result}) => result === 'recovered');
	if (auditEntry === undefined || auditEntry.result === null || recovered === undefined) {
		return toKnown(
			auditEntry === undefined
				? null
				: findUnfinishedHelmRun(entries.value, (await session.helm?.running()) ?? [], now),
		);
	}

	const {began, person: user, action, result, why: reason} = auditEntry;
	return toKnown(
		now - Date.parse(recovered.time) < maxOutcomeAgeMs && isLatestChange(auditEntry, history)
			? {
					started: Date.parse(began),
					seen: now,
					person: user,
					action,
					helm: null,
					outcome: {result, message: reason ?? '', logFile: recovered.reason},
				}
			: null,
	);
};

/** Pods beyond this limit are reported as not checked. */
const maxRunnerPodsPerNamespace = 500;

type NamespacePodList = {readonly namespace: string; readonly result: Result<readonly JsonValue[]>};

const listFailedNamespaces = (
	listed: readonly NamespacePodList[],
	matches: (error: AppError) => boolean,
): readonly string[] =>
	listed.flatMap(({namespace, result}) => (!result.ok && matches(result.problem) ? [namespace] : []));

const formatRunnerNamespaces = (namespaces: readonly string[]): string =>
	namespaces.length === 1
		? `namespace ${namespaces[0]!}`
		: `${formatCount(namespaces.length, 'namespace')} where Helm clients commonly run`;

const summarizeRunnerSearch = (
	listed: readonly NamespacePodList[],
	criteria: HelmClientQuery,
): MaybeKnown<RunnerSearchResult> => {
	const read = listed.flatMap(({namespace, result}) => (result.ok ? [{namespace, pods: result.value}] : []));
	const forbidden = listFailedNamespaces(listed, ({code}) => code === 'forbidden');
	const failed = listFailedNamespaces(listed, ({code}) => code !== 'forbidden' && code !== 'not-found');
	if (read.length === 0) {
		return forbidden.length > 0
			? {known: false, why: 'forbidden', verb: 'list pods'}
			: failed.length > 0
				? {known: false, why: 'failed'}
				: notRequested;
	}

	const report = (namespaces: readonly string[], describe: (where: string) => string, verb: string | null = null) =>
		namespaces.length === 0 ? [] : [{what: describe(formatRunnerNamespaces(namespaces)), verb}];
	const truncated = read
		.filter(({namespace, pods}) => namespace !== criteria.namespace && pods.length >= maxRunnerPodsPerNamespace)
		.map(({namespace}) => namespace);
	return toKnown({
		found: read.flatMap(({pods}) => findRunners(pods, criteria)),
		searched: read.map(({namespace}) => namespace),
		readErrors: [
			...report(forbidden, where => `possible Helm client pods in ${where}`, 'list pods'),
			...report(failed, where => `possible Helm client pods in ${where}: the API server did not respond`),
			...report(truncated, where => `pods beyond the first ${maxRunnerPodsPerNamespace} in ${where}`),
		],
	});
};

/**
 * Searches the release's namespace and common runner namespaces for pods that may have run the Helm client holding the
 * lock. Skipped unless the latest revision is pending.
 * A missing namespace counts as empty. A denied list is reported with the required permission.
 */
export async function readRunners(
	{cluster, location}: Pick<CachedSession, 'cluster' | 'location'>,
	history: History,
	signal: AbortSignal,
): Promise<MaybeKnown<RunnerSearchResult>> {
	const last = getLastRevision(history);
	if (cluster === null || last === null || !isPending(last.status)) {
		return notRequested;
	}

	const {object} = last.record;
	const namespace = history.release.namespace ?? location.namespace;
	const listed = await Promise.all(
		[...new Set([namespace, ...commonRunnerNamespaces])].map(async name => {
			// Without a limit, the health check can share the response for the release's own namespace.
			const limit = name === namespace ? null : maxRunnerPodsPerNamespace;
			const query = buildListQuery('v1', 'Pod', name, {limit});
			return {namespace: name, result: await cluster.list(query, signal)};
		}),
	);
	return summarizeRunnerSearch(listed, {
		release: history.release.name,
		namespace,
		since: parseTimestamp(object.createdAt),
		writer: getLastFieldManager(object)?.manager ?? null,
	});
}
