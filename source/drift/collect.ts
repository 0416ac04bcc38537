import {readHelmRelease} from '../gitops/collect.ts';
import {createReader} from '../gitops/reader.ts';
import {inspectHealth, prefetchHealthInputs} from '../health/collect.ts';
import {omitManagedFields} from '../kubernetes/fields.ts';
import {getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, Discovery, ResourceLookup} from '../kubernetes/types.ts';
import {formatResourceAddress} from '../manifest/address.ts';
import type {ManifestObject} from '../manifest/objects.ts';
import {getTargetNamespace} from '../release/history/identity.ts';
import {getDeployedRevision, getLastRevision} from '../release/history/revisions.ts';
import type {History} from '../release/history/types.ts';
import {getLastModifiedTime} from '../release/history/writers.ts';
import {findHelmReleaseLabels} from '../release/record/flux-origin.ts';
import {readSequence} from '../sequence/collect.ts';
import {createCachedSession} from '../session/cache.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import {
	loadHistory,
	selectReadableRevision,
	type LoadedHistory,
	type ReadableRevision,
} from '../session/load-history.ts';
import {toVerbatimReadFailure, type ReadFailure} from '../session/read-errors.ts';
import {listKindsInHistory, readStoredManifest} from '../session/stored-objects.ts';
import type {CachedSession, Session} from '../session/types.ts';
import {formatCount} from '../shared/format.ts';
import {createProgressStep, forwardProgress, mapPartials, type AsyncTask} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {
	compareStoredResource,
	prepareApplyPredictions,
	reportUnlistedResource,
	runDriftDryRuns,
	toDesiredObject,
	type DriftCheckContext,
	type DriftDryRunTarget,
	reportStandInResource,
} from './compare-object.ts';
import {createFluxNormalizer} from './flux-ignore.ts';
import {createIgnoreNormalizer, summarizeRuleUsage} from './ignore.ts';
import {findUnlistedResources, summarizeDrift} from './object-state.ts';
import {indexAutoscalers, readDriftRelatedResources} from './related-objects.ts';
import {markWaitingResources, toObservations} from './sequence.ts';
import type {DriftReport, ObjectDrift} from './types.ts';

/**
 * Selects the revision to compare with the cluster: the requested one, otherwise the deployed or latest one.
 *
 * Fails if the requested revision is missing or unreadable, or with `record-fault` if neither default can be decoded.
 */
const selectDriftRevision = (history: History, requested: number | null): Result<ReadableRevision> => {
	if (requested !== null) {
		return selectReadableRevision(history, requested);
	}

	for (const revision of [getDeployedRevision(history), getLastRevision(history)]) {
		const release = revision?.record.decoded?.release ?? null;
		if (revision !== null && release !== null) {
			return ok({revision, release});
		}
	}

	const {name} = history.release;
	const decodableRevision = history.revisions.find(({record}) => record.decoded?.release);
	return decodableRevision === undefined
		? fail(
				'record-fault',
				`Release ${name} has no readable release record, so there is no manifest to compare with.`,
				`Run \`helm-triage history ${name}\` to see the error for each record.`,
			)
		: fail(
				'record-fault',
				`Helm cannot read any release record of ${name}, so there is no default revision to compare with.`,
				`Run \`helm-triage history ${name}\` for details, or specify a revision: ` +
					`helm-triage drift ${name}@${decodableRevision.revision}.`,
			);
};

/** A session that can read live resources, from either a cluster or a folder. */
type DriftSession = CachedSession & {readonly cluster: Cluster};

type CompareReleaseOptions = {
	readonly history: History;
	readonly chosen: ReadableRevision;
	readonly server: boolean;
	readonly logs: boolean;
};

const toResourceReadErrors = (object: ManifestObject, result: Result<ResourceLookup>): readonly ReadFailure[] =>
	result.ok ? [] : [toVerbatimReadFailure(object.address, `get ${object.kind}`, result.problem)];

const getDeployTime = (history: History, {revision}: ReadableRevision): number | null =>
	revision === getLastRevision(history) && revision.status === 'deployed'
		? getLastModifiedTime(revision.record.object)
		: null;

/** Returns null if a folder has no discovery data. For other backends, failed discovery is an error. */
const discoverApis = async (
	{cluster, backend}: DriftSession,
	signal: AbortSignal,
): Promise<Result<Discovery | null>> => {
	const found = await cluster.discover(signal);
	return found.ok || backend !== 'folder' ? found : ok(null);
};

/**
 * Compares a revision with the cluster, finds owned resources that are not in its manifest, and checks their health.
 */
async function* compareRelease(
	session: DriftSession,
	{history, chosen, server, logs}: CompareReleaseOptions,
	signal: AbortSignal,
): AsyncTask<DriftReport> {
	const {cluster, redactor, location} = session;
	const ignoreRules = session.config.ignore;
	const release = history.release.name;
	const namespace = getTargetNamespace(history.release) ?? location.namespace;
	yield createProgressStep('discovering API resources');
	const discovery = await discoverApis(session, signal);
	if (!discovery.ok) {
		return discovery;
	}

	const servedKinds = discovery.value?.kinds ?? null;
	yield createProgressStep('reading the manifest');
	const scope = {release, namespace, served: servedKinds};
	const {objects, invalid, hooks} = await readStoredManifest(session, chosen.release, scope, signal);
	const kinds = await listKindsInHistory(history);
	yield createProgressStep(`reading ${formatCount(objects.length, 'live resource')}`);
	prefetchHealthInputs(cluster, objects, signal);
	const isFluxRelease = findHelmReleaseLabels(chosen.release.manifest) !== null;
	const fluxReader = isFluxRelease ? await createReader(session, signal) : null;
	const [liveResults, related, createPredictor, helmRelease] = await Promise.all([
		cluster.read(objects, signal),
		history.release.standIn
			? {autoscalers: [], marked: [], readErrors: []}
			: readDriftRelatedResources({cluster, discovery: discovery.value, release, namespace}, kinds, signal),
		prepareApplyPredictions(session, history, scope, signal),
		fluxReader && readHelmRelease(fluxReader, history),
	]);
	const liveObjects = liveResults.map(result =>
		result.ok && result.value.found === 'here' ? result.value.value : null,
	);
	const toDryRunTarget = (object: ManifestObject, index: number): DriftDryRunTarget => ({
		address: object.address,
		desired: toDesiredObject(object, scope),
		live: liveObjects[index] ?? null,
	});
	const dryRuns = server ? yield* runDriftDryRuns(cluster, objects.map(toDryRunTarget), signal) : ok(null);
	if (!dryRuns.ok) {
		return dryRuns;
	}

	const context: DriftCheckContext = {
		release,
		namespace,
		clusterContext: {
			...indexAutoscalers([...related.autoscalers, ...liveObjects]),
			deployedAt: getDeployTime(history, chosen),
		},
		evaluate: createPredictor,
		ignore: [
			...(ignoreRules.rules.length === 0 ? [] : [createIgnoreNormalizer(ignoreRules)]),
			...(helmRelease === null ? [] : [createFluxNormalizer(helmRelease)]),
		],
		server: dryRuns.value,
	};
	const compare = history.release.standIn ? reportStandInResource : compareStoredResource;
	const compared: ObjectDrift[] = [];
	for (const [index, object] of objects.entries()) {
		const result = liveResults[index]!;
		if (result.ok && result.value.found === 'here') {
			// About half of a live resource is `managedFields`, which lists field names and holds no secret.
			redactor.learnJson(omitManagedFields(result.value.value));
		}

		compared.push(compare(object, result, context));
	}

	// A resource that is stored in a removed API group has another address now.
	const found = liveObjects.filter(live => live !== null).map(live => getLiveObjectName(live));
	for (const object of findUnlistedResources(
		related.marked,
		new Set([...objects, ...found, ...hooks].map(name => formatResourceAddress(name))),
	)) {
		redactor.learnJson(object.live);
		compared.push(reportUnlistedResource(object, context));
	}

	const health = yield* forwardProgress(inspectHealth(session, compared, signal, logs ? 'failing' : 'none'));
	if (!health.ok) {
		return health;
	}

	const observed = compared.map(object => ({...object, health: health.value.health.get(object.address) ?? null}));
	const observations = chosen.release.sequenced ? toObservations(observed, history, chosen.release) : undefined;
	const sequence =
		observations &&
		(await readSequence(session, {release: chosen.release, namespace, observations, reverse: false}, signal));
	const withHealth = markWaitingResources(observed, sequence);
	return ok({
		release: {...history.release, revision: chosen.revision.revision},
		method: server ? 'server' : 'local',
		objects: withHealth,
		summary: summarizeDrift(withHealth),
		...(sequence && {sequence}),
		rulesFile: ignoreRules.file,
		rules: summarizeRuleUsage(ignoreRules, withHealth),
		unknown: [
			...invalid.map(({line, errors}) => ({
				what: `The document at line ${line} of the stored manifest: ${errors[0]?.message ?? 'it cannot be parsed.'}`,
				verb: null,
			})),
			...objects.flatMap((object, index) => toResourceReadErrors(object, liveResults[index]!)),
			...related.readErrors,
			...(fluxReader?.notChecked ?? []),
			...health.value.readErrors,
		],
	});
}

/**
 * Loads a history for comparison with the cluster. Each read of the comparison starts as soon as its inputs are known,
 * and its result, or error, is later taken from the session's cache.
 */
export async function* loadHistoryForDrift(
	session: CachedSession,
	query: ReleaseQuery,
	signal: AbortSignal,
): AsyncTask<LoadedHistory> {
	const {cluster, backend, location} = session;
	if (cluster === null || backend !== 'cluster' || query.standIn !== undefined) {
		return yield* loadHistory(session, query, signal);
	}

	const discovered = cluster.discover(signal);
	const prefetch = async ({history}: LoadedHistory): Promise<void> => {
		void session.helm?.find(signal);
		const discovery = await discovered;
		if (discovery.ok) {
			const scope = {
				cluster,
				discovery: discovery.value,
				release: query.name,
				namespace: getTargetNamespace(history.release) ?? location.namespace,
			};
			void readDriftRelatedResources(scope, await listKindsInHistory(history), signal);
		}
	};

	const loaded = yield* mapPartials(loadHistory(session, query, signal), partial => {
		// The release exists, so the common kinds can be listed while its records are read.
		void prefetch(partial);
		return partial;
	});
	if (loaded.ok) {
		await prefetch(loaded.value);
	}

	return loaded;
}

type DriftQuery = ReleaseQuery & {
	/** Null selects the deployed revision, or the latest if none is deployed. */
	readonly revision: number | null;
	/** Uses a server-side dry run instead of a local comparison. */
	readonly server: boolean;
};

/**
 * Compares a stored manifest with live resources. Reports the differences, their field managers, the effect of the next
 * upgrade or rollback, and resource health.
 * Errors: `record-fault` or `not-found` for the revision, `usage` without live resources or an API server, `forbidden`
 * if `--server` lacks the patch permission, and read errors.
 */
export async function* inspectDrift(session: Session, query: DriftQuery, signal: AbortSignal): AsyncTask<DriftReport> {
	const cachedSession = createCachedSession(session);
	const loaded = yield* forwardProgress(loadHistoryForDrift(cachedSession, query, signal));
	return loaded.ok ? yield* inspectDriftFromHistory(cachedSession, loaded.value, query, signal) : loaded;
}

/** Like `inspectDrift`, for a history that is already loaded. */
export async function* inspectDriftFromHistory(
	session: CachedSession,
	{history}: Pick<LoadedHistory, 'history'>,
	{revision, server, logs = true}: Pick<DriftQuery, 'revision' | 'server'> & {readonly logs?: boolean},
	signal: AbortSignal,
): AsyncTask<DriftReport> {
	if (session.cluster === null) {
		return fail(
			'usage',
			'Cannot check drift: the input has no live resources.',
			'Connect to a cluster, or use a directory with both the release records and the resources from kubectl get -o yaml.',
		);
	}

	const chosen = selectDriftRevision(history, revision);
	if (!chosen.ok) {
		return chosen;
	}

	const report = yield* compareRelease(
		{...session, cluster: session.cluster},
		{history, chosen: chosen.value, server, logs},
		signal,
	);
	return signal.aborted ? fail('interrupted', 'The drift check was interrupted.') : report;
}
