import {createIgnoreNormalizer} from '../../core/drift/ignore/ignore-fold.ts';
import {summarizeRuleUsage} from '../../core/drift/ignore/rule-use.ts';
import {summarizeDrift} from '../../core/drift/summary.ts';
import type {DriftReport, ObjectDrift} from '../../core/drift/types.ts';
import {findUnlistedResources} from '../../core/drift/unlisted.ts';
import type {History} from '../../core/ledger/types.ts';
import type {ManifestObject} from '../../core/manifest/objects.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Cluster, Discovery, ResourceLookup} from '../../ports/cluster.ts';
import type {AsyncTask} from '../../ports/step.ts';
import type {ReadableRevision} from '../choose-revision.ts';
import {inspectHealth} from '../inspect-health.ts';
import type {CachedSession} from '../look.ts';
import {createProgressStep, forwardProgress} from '../progress.ts';
import {toVerbatimReadFailure, type ReadFailure} from '../unread.ts';
import {compareStoredResource, toDesiredObject, reportUnlistedResource, type DriftCheckContext} from './compare-object.ts';
import {prepareApplyPredictions} from './next-writes.ts';
import {readDriftRelatedResources} from './read-neighbours.ts';
import {listKindsInHistory, readStoredManifest} from './read-stored.ts';
import {runDriftDryRuns, type DriftDryRunTarget} from './server-method.ts';

/** A session that can read live resources, from either a cluster or a folder. */
type DriftSession = CachedSession & {readonly cluster: Cluster};

type CompareReleaseOptions = {readonly history: History; readonly chosen: ReadableRevision; readonly server: boolean};

const toResourceReadErrors = (object: ManifestObject, result: Result<ResourceLookup>): readonly ReadFailure[] => result.ok ? [] : [toVerbatimReadFailure(object.address, `get ${object.kind}`, result.problem)];

/** Returns null if a folder has no discovery data. For other backends, failed discovery is an error. */
const discoverApis = async ({cluster, backend}: DriftSession, signal: AbortSignal): Promise<Result<Discovery | null>> => {
	const found = await cluster.discover(signal);
	return found.ok || backend !== 'folder' ? found : ok(null);
};

/**
 * Compares a revision with the cluster, finds owned resources that are not in its manifest, and checks their health.
 */
export async function * compareRelease(session: DriftSession, {history, chosen, server}: CompareReleaseOptions, signal: AbortSignal): AsyncTask<DriftReport> {
	const {cluster, redactor, location, config: {ignore: ignoreRules}} = session;
	const release = history.release.name;
	const namespace = history.release.namespace ?? location.namespace;
	yield createProgressStep('discovering API resources');
	const discovery = await discoverApis(session, signal);
	if (!discovery.ok) {
		return discovery;
	}

	const servedKinds = discovery.value?.kinds ?? null;
	yield createProgressStep('reading the manifest');
	const {objects, faulty: invalidDocuments, hooks} = await readStoredManifest(session, chosen.release, {namespace, served: servedKinds}, signal);
	const kinds = await listKindsInHistory(history);
	yield createProgressStep(`reading ${objects.length} live resources`);
	const [liveResults, related, createPredictor] = await Promise.all([
		cluster.read(objects, signal),
		readDriftRelatedResources({
			cluster,
			discovery: discovery.value,
			release,
			namespace,
		}, kinds, signal),
		prepareApplyPredictions(session, history, {release, namespace, served: servedKinds}, signal),
	]);
	const toDryRunTarget = (object: ManifestObject, index: number): DriftDryRunTarget => {
		const result = liveResults[index]!;
		return {address: object.address, desired: toDesiredObject(object, {release, namespace}), live: result.ok && result.value.found === 'here' ? result.value.value : null};
	};

	const dryRuns = server ? yield * runDriftDryRuns(cluster, objects.map((object, index) => toDryRunTarget(object, index)), signal) : ok(null);
	if (!dryRuns.ok) {
		return dryRuns;
	}

	const context: DriftCheckContext = {
		release,
		namespace,
		clusterContext: related.clusterContext,
		evaluate: createPredictor,
		ignore: ignoreRules.rules.length === 0 ? null : createIgnoreNormalizer(ignoreRules),
		server: dryRuns.value,
	};
	const compared: ObjectDrift[] = [];
	for (const [index, object] of objects.entries()) {
		const result = liveResults[index]!;
		if (result.ok && result.value.found === 'here') {
			redactor.learnJson(result.value.value);
		}

		compared.push(compareStoredResource(object, result, context));
	}

	for (const object of findUnlistedResources(related.marked, new Set([...objects, ...hooks].map(({address}) => address)))) {
		redactor.learnJson(object.live);
		compared.push(reportUnlistedResource(object, context));
	}

	const health = yield * forwardProgress(inspectHealth(session, compared, signal));
	if (!health.ok) {
		return health;
	}

	const withHealth = compared.map(object => ({...object, health: health.value.health.get(object.address) ?? null}));
	return ok({
		release: {...history.release, revision: chosen.revision.revision},
		method: server ? 'server' : 'local',
		objects: withHealth,
		summary: summarizeDrift(withHealth),
		rulesFile: ignoreRules.file,
		rules: summarizeRuleUsage(ignoreRules, withHealth),
		unknown: [
			...invalidDocuments.map(({line, faults}) => ({what: `The document at line ${line} of the stored manifest: ${faults[0]?.message ?? 'it cannot be parsed.'}`, verb: null})),
			...objects.flatMap((object, index) => toResourceReadErrors(object, liveResults[index]!)),
			...related.readErrors,
			...health.value.readErrors,
		],
	});
}
