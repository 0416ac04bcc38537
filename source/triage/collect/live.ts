import {inspectDriftFromHistory} from '../../drift/collect.ts';
import {computeMatchScore} from '../../drift/match-score.ts';
import type {DriftReport} from '../../drift/types.ts';
import type {HealthTarget} from '../../health/collect.ts';
import {timeAt} from '../../kubernetes/fields.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {
	getDeployedRevision,
	getLastRevision,
	getRevisionByNumber,
	getRevisionsVisibleToHelm,
} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {isPending} from '../../release/history/status.ts';
import type {History} from '../../release/history/types.ts';
import type {LoadedHistory} from '../../session/load-history.ts';
import {readStoredManifest} from '../../session/stored-objects.ts';
import type {CachedSession} from '../../session/types.ts';
import {forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {notRequested, ok, toKnown, toUnknown} from '../../shared/result.ts';
import {getLiveHookOutcome} from '../facts/hook-runs.ts';
import {prefetchPodInputs} from '../resources/read-pod-inputs.ts';
import type {Facts, LiveHook} from '../types.ts';
import {collectWorkloads} from './workloads.ts';

type LiveFacts = Pick<Facts, 'drift' | 'health'>;

const emptyLiveFacts: LiveFacts = {drift: notRequested, health: notRequested};

/** Returns the latest revision. If it is pending or failed, adds the deployed, recommended and previous revisions. */
const selectRevisionsToCompare = (history: History, apis: Facts['apis']): readonly number[] => {
	const last = getLastRevision(history);
	if (last?.revision === undefined || last.revision === null) {
		return [];
	}

	const otherRevisions =
		isPending(last.status) || last.status === 'failed'
			? [
					getDeployedRevision(history)?.revision ?? null,
					recommendRevision(history, apis).revision,
					getRevisionsVisibleToHelm(history)[1]?.revision ?? null,
				]
			: [];
	return [...new Set([last.revision, ...otherRevisions.filter(revision => revision !== null)])];
};

/** True for a folder that contains release records but no live resources. */
const hasNoLiveData = ({objects}: DriftReport): boolean =>
	objects.length > 0 && objects.every(({state}) => state === 'unknown');

const readLiveHooks = async (
	session: CachedSession,
	cluster: Cluster,
	history: History,
	signal: AbortSignal,
): Promise<{readonly hooks: readonly LiveHook[]; readonly targets: readonly HealthTarget[]}> => {
	const last = getLastRevision(history);
	const release = last?.record.decoded?.release ?? null;
	if (release === null || release.hooks.length === 0) {
		return {hooks: [], targets: []};
	}

	const discovery = await cluster.discover(signal);
	const {hooks} = await readStoredManifest(
		session,
		release,
		{
			namespace: getTargetNamespace(history.release) ?? session.location.namespace,
			served: discovery.ok ? discovery.value.kinds : null,
		},
		signal,
	);
	const results = await cluster.read(hooks, signal);
	const liveHooks: LiveHook[] = [];
	const targets: HealthTarget[] = [];
	for (const [index, resource] of hooks.entries()) {
		const {kind, name} = resource;
		const result = results[index]!;
		const found = result.ok ? result.value : null;
		const live = found?.found === 'here' ? found.value : null;
		if (live !== null) {
			session.redactor.learnJson(live);
			targets.push({...resource, live});
		}

		liveHooks.push({
			kind,
			name,
			events: release.hooks.find(hook => hook.kind === kind && hook.name === name)?.events ?? [],
			outcome: live === null ? (found?.found === 'absent' ? 'absent' : 'unknown') : getLiveHookOutcome(live),
			created: timeAt(live, 'metadata.creationTimestamp'),
		});
	}

	return {hooks: liveHooks, targets};
};

/**
 * Collects drift and health for the latest revision. If it is pending or failed, earlier revisions are scored against
 * the same cluster state.
 *
 * Read errors never abort the diagnosis: they are recorded as unknown facts, with the missing permission. For a folder
 * without live resources, the facts are marked as not requested.
 */
export async function* readLiveFacts(
	session: CachedSession,
	{history}: Pick<LoadedHistory, 'history'>,
	sampleLogs: boolean,
	signal: AbortSignal,
): AsyncTask<LiveFacts> {
	const [newest, ...otherRevisions] = selectRevisionsToCompare(history, await session.apis(history, signal));
	if (session.cluster === null || newest === undefined) {
		return ok(emptyLiveFacts);
	}

	const liveHooks = readLiveHooks(session, session.cluster, history, signal);
	const driftResult = yield* forwardProgress(
		inspectDriftFromHistory(session, {history}, {revision: newest, server: false, logs: false}, signal),
	);
	if (!driftResult.ok) {
		const unreadableFact = toUnknown(driftResult.problem);
		return ok({drift: unreadableFact, health: unreadableFact});
	}

	const report = driftResult.value;
	if (session.backend === 'folder' && hasNoLiveData(report)) {
		return ok(emptyLiveFacts);
	}

	const scores = [computeMatchScore(newest, report.objects)];
	for (const revision of otherRevisions) {
		const otherDrift =
			getRevisionByNumber(history, revision) === null
				? null
				: yield* forwardProgress(
						inspectDriftFromHistory(session, {history}, {revision, server: false, logs: false}, signal),
					);
		if (otherDrift?.ok === true) {
			scores.push(computeMatchScore(revision, otherDrift.value.objects));
		}
	}

	const objects = report.objects.flatMap(({address, kind, name, health, state}) =>
		health === null || state === 'unlisted' ? [] : [{address, kind, name, health}],
	);
	void prefetchPodInputs(session.cluster, report.objects, signal);
	const {hooks, targets} = await liveHooks;
	const workloads = await collectWorkloads(session, {resources: report.objects, hooks: targets, sampleLogs}, signal);
	return ok({drift: toKnown({report, scores}), health: toKnown({objects, hooks, ...workloads})});
}
