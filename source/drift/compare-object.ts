import {getApiGroup, getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {ApplyConflict, Cluster, ResourceLookup} from '../kubernetes/types.ts';
import type {KindScope} from '../manifest/address.ts';
import {resolveManifestObjects, type ManifestObject} from '../manifest/objects.ts';
import type {StoredApis} from '../manifest/removed-apis.ts';
import {
	getDeployedRevision,
	getLastRevision,
	getRevisionByNumber,
	getRevisionManifest,
	getRevisionsVisibleToHelm,
} from '../release/history/revisions.ts';
import {recommendRevision} from '../release/history/rollback-target.ts';
import type {History, Revision} from '../release/history/types.ts';
import type {CachedSession} from '../session/types.ts';
import {compact} from '../shared/compact.ts';
import {mapConcurrently} from '../shared/concurrency.ts';
import type {ChangeType, FieldChange} from '../shared/diff/change.ts';
import type {JsonValue} from '../shared/json.ts';
import type {ProgressStep} from '../shared/progress.ts';
import {fail, ok, type MaybeKnown, type Result} from '../shared/result.ts';
import {compareObjects, createApplyFailureWarnings, isOwnedByOtherManager, normalizeDifference} from './compare.ts';
import {buildDesiredObject, readHelmOwnership} from './desired.ts';
import {getSidePath} from './location.ts';
import {findFieldOwner} from './managed-fields/managers.ts';
import {readManagedFields, type ManagedFieldsEntry} from './managed-fields/parse.ts';
import {builtInNormalizers} from './normalize/registry.ts';
import type {DriftClusterContext, Normalizer} from './normalizer.ts';
import {describeForeignOwner, getDriftState, normalizeOwnership, type UnlistedResource} from './object-state.ts';
import {isInHelmScheme, predictApplyMethods} from './predict/apply-method.ts';
import {createApplyPredictor, type ApplyPredictions} from './predict/next-operation.ts';
import {compareWithDryRun, findOwnerInConflicts} from './server-diff.ts';
import type {DriftWarning, ObjectDrift} from './types.ts';

type PredictionResource = Pick<ManifestObject, 'address' | 'apiVersion' | 'kind' | 'namespace'> & {
	/** The stored document with Helm's metadata, or null if the resource is not in the manifest. */
	readonly desired: JsonValue;
	/** Null if the resource is missing. */
	readonly live: JsonValue;
	readonly managers: readonly ManagedFieldsEntry[];
	readonly releaseManager: string | null;
};

/** Creates a function that predicts the upgrade and rollback outcomes for one resource's differences. */
type ApplyPredictorFactory = (object: PredictionResource) => (change: FieldChange) => ApplyPredictions;

type ReleaseScope = {
	readonly release: string;
	readonly namespace: string;
	readonly served: readonly KindScope[] | null;
};

type DocumentsByAddress = ReadonlyMap<string, JsonValue>;

/**
 * Returns the rollback target to use in predictions, which is normally the recommended revision.
 *
 * If none is recommended because all successful revisions have the deployed manifest, returns the newest of those. Such
 * a rollback still reapplies every resource and can fail like an upgrade (verified on Helm 4.3.1).
 */
export const selectPredictedRollbackTarget = (history: History, apis: MaybeKnown<StoredApis>): number | null => {
	const {revision} = recommendRevision(history, apis);
	const [last = null, ...olderRevisions] = getRevisionsVisibleToHelm(history);
	const hasMisplacedRecord = history.anomalies.some(({code}) => code === 'elsewhere');
	return revision !== null || hasMisplacedRecord || last?.status !== 'deployed' || getRevisionManifest(last) === null
		? revision
		: (olderRevisions.find(
				older => older.completed === true && getRevisionManifest(older) === getRevisionManifest(last),
			)?.revision ?? null);
};

const getRecordedApplyMethod = (revision: Revision | null): string | null =>
	revision?.record.decoded?.release?.applyMethod ?? null;

/**
 * Prepares predictions for an upgrade with the same chart and for a rollback to the recommended revision.
 *
 * Parses the deployed, latest and target manifests once each. If no Helm binary is found and a release record used
 * server-side apply, Helm 4 is assumed.
 */
export const prepareApplyPredictions = async (
	{helm, documents, apis}: Pick<CachedSession, 'helm' | 'documents' | 'apis'>,
	history: History,
	{release, namespace, served}: ReleaseScope,
	signal: AbortSignal,
): Promise<ApplyPredictorFactory> => {
	const last = getLastRevision(history);
	const deployed = getDeployedRevision(history) ?? last;
	const targetNumber = selectPredictedRollbackTarget(history, await apis(history, signal));
	const target = targetNumber === null ? null : getRevisionByNumber(history, targetNumber);
	const documentsByRevision = new Map<Revision, DocumentsByAddress>();
	for (const revision of [deployed, last, target]) {
		if (revision === null || documentsByRevision.has(revision)) {
			continue;
		}

		const stored = await documents(getRevisionManifest(revision) ?? '', signal);
		const objects = resolveManifestObjects(stored, namespace, served);
		documentsByRevision.set(revision, new Map(objects.map(({address, document}) => [address, document.value])));
	}

	const findDocument = (revision: Revision | null, address: string): JsonValue =>
		revision === null ? null : (documentsByRevision.get(revision)?.get(address) ?? null);
	const helmBinary = (await helm?.find(signal)) ?? null;
	const wroteServerSide = [last, deployed, target].some(revision => getRecordedApplyMethod(revision) === 'ssa');
	const methods = predictApplyMethods({
		major: helmBinary?.ok === true ? helmBinary.value.major : wroteServerSide ? 4 : null,
		last: getRecordedApplyMethod(last),
		deployed: getRecordedApplyMethod(deployed),
		target: getRecordedApplyMethod(target),
	});
	return object => {
		const {address, apiVersion, kind, desired, live, managers, releaseManager} = object;
		const targetDocument = findDocument(target, address);
		return createApplyPredictor({
			typed: isInHelmScheme(apiVersion, kind),
			entries: managers,
			releaseManager,
			live,
			upgrade: {...methods.upgrade, forced: false, previous: findDocument(deployed, address), desired},
			rollback:
				target === null || targetNumber === null
					? null
					: {
							...methods.rollback,
							forced: false,
							previous: findDocument(last, address),
							desired:
								targetDocument === null
									? null
									: buildDesiredObject(targetDocument, {
											release,
											namespace,
											namespaced: object.namespace !== null,
										}),
							revision: targetNumber,
						},
		});
	};
};

/** `live` is null if the resource is missing or unreadable, in which case the dry run is skipped. */
export type DriftDryRunTarget = {readonly address: string; readonly desired: JsonValue; readonly live: JsonValue};

type DriftDryRunResult =
	| {readonly kind: 'applied'; readonly forced: JsonValue; readonly conflicts: readonly ApplyConflict[]}
	/** The dry run failed, so the resource is compared locally. The warning says why. */
	| {readonly kind: 'local'; readonly warning: DriftWarning};

const maxConcurrentDryRuns = 12;

/** Runs an unforced dry run to find conflicts. If there are any, a forced dry run provides the resulting values. */
const dryRunResource = async (
	cluster: Cluster,
	desired: JsonValue,
	signal: AbortSignal,
): Promise<Result<DriftDryRunResult>> => {
	const unforced = await cluster.dryRunApply({object: desired, force: false, manager: 'helm'}, signal);
	const conflicts = unforced.ok && unforced.value.kind === 'conflict' ? unforced.value.conflicts : [];
	const forced =
		unforced.ok && unforced.value.kind === 'conflict'
			? await cluster.dryRunApply({object: desired, force: true, manager: 'helm'}, signal)
			: unforced;
	if (!forced.ok) {
		return forced;
	}

	const response = forced.value;
	if (response.kind === 'applied') {
		return ok({kind: 'applied', forced: response.value, conflicts});
	}

	if (response.kind === 'refused' && response.code === 'forbidden' && response.verb !== null) {
		return fail(
			'forbidden',
			`--server requires permission to ${response.verb}: ${response.message}`,
			'Run without --server. The local comparison needs only the get permission.',
		);
	}

	const isWebhook = response.kind === 'refused' && response.code === 'dry-run-forbidden';
	const [code, cause] = isWebhook
		? ['no-dry-run', 'A webhook does not allow dry runs of this resource, so it']
		: ['not-applied', 'The API server rejected the dry run, so this resource'];
	return ok({kind: 'local', warning: {code, message: `${cause} was compared locally: ${response.message}`}});
};

/**
 * Runs a server-side apply dry run for each resource. Rejected resources fall back to a local comparison.
 *
 * Errors: `forbidden` without the patch permission, `usage` without an API server, and connection errors.
 */
export async function* runDriftDryRuns(
	cluster: Cluster,
	objects: readonly DriftDryRunTarget[],
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<ReadonlyMap<string, DriftDryRunResult>>, void> {
	const present = objects.filter(({live}) => live !== null);
	const results = yield* mapConcurrently(
		present,
		{limit: maxConcurrentDryRuns, what: 'running server-side dry runs'},
		async ({desired}) => dryRunResource(cluster, desired, signal),
		result => !result.ok,
	);
	const entries = results.flatMap((result, index) =>
		result?.ok ? [[present[index]!.address, result.value] as const] : [],
	);
	return results.find(result => result?.ok === false) ?? ok(new Map(entries));
}

/** The context shared by all resources in one drift check. */
export type DriftCheckContext = {
	readonly clusterContext: DriftClusterContext;
	readonly release: string;
	readonly namespace: string;
	readonly evaluate: ApplyPredictorFactory;
	/** The normalizers for `drift.ignore` and for Flux's ignore rules. */
	readonly ignore: readonly Normalizer[];
	/** Dry-run results by resource address, or null for a local comparison. */
	readonly server: ReadonlyMap<string, DriftDryRunResult> | null;
};

/** The result for a resource without any findings. */
const createEmptyDrift = ({address, apiVersion, kind, namespace, name}: ManifestObject | UnlistedResource) =>
	({
		address,
		apiVersion,
		kind,
		namespace,
		name,
		changes: [],
		folded: [],
		extras: [],
		warnings: [],
		method: 'local',
		health: null,
	}) as const;

/** An empty path represents the whole resource. */
const createResourceDifference = (change: ChangeType): FieldChange => ({path: [], change, before: null, after: null});

const reportUnknownResource = (object: ManifestObject, why: string): ObjectDrift => ({
	...createEmptyDrift(object),
	state: 'unknown',
	why,
	document: object.document,
	live: null,
});

/** A resource that exists only in the manifest or only in the cluster. */
type UnmatchedResource = Pick<ObjectDrift, 'state' | 'why' | 'document' | 'live'> & {
	readonly change: ChangeType;
	readonly desired: JsonValue;
};

/** Reports a missing or unlisted resource as one difference, unless an ignore rule covers it. */
const reportUnmatchedResource = (
	object: ManifestObject | UnlistedResource,
	unmatched: UnmatchedResource,
	context: DriftCheckContext,
): ObjectDrift => {
	const {state, why, document, desired, live} = unmatched;
	const change = createResourceDifference(unmatched.change);
	const resource = {...object, desired, live, releaseManager: null};
	const ignored = normalizeDifference(
		{change, storedParent: null, liveParent: null, shape: [], relation: 'stored'},
		{...resource, group: getApiGroup(object.apiVersion), managers: [], clusterContext: context.clusterContext},
		context.ignore,
	);
	const predict = context.evaluate({...resource, managers: readManagedFields(live)});
	return {
		...createEmptyDrift(object),
		state,
		why,
		changes: ignored === null ? [{...change, blame: null, next: predict(change)}] : [],
		folded: compact([ignored]),
		document,
		live,
	};
};

function compareExistingResource(
	object: ManifestObject,
	desired: JsonValue,
	live: JsonValue,
	context: DriftCheckContext,
): ObjectDrift {
	const result = context.server?.get(object.address);
	const managers = readManagedFields(live);
	const input = {
		desired,
		live,
		managers,
		normalizers: [...builtInNormalizers, ...context.ignore],
		clusterContext: context.clusterContext,
	};
	const {changes, folded, extras, warnings, releaseManager} =
		result?.kind === 'applied' ? compareWithDryRun(input, result.forced) : compareObjects(input);
	const conflicts = result?.kind === 'applied' ? result.conflicts : [];
	const ownership = normalizeOwnership(changes, releaseManager);
	const foreignOwnerMessage = describeForeignOwner(readHelmOwnership(live), context, releaseManager);
	const predict = context.evaluate({...object, desired, live, managers, releaseManager});
	const allIgnored = [...folded, ...ownership.folded];
	const mayConflict =
		ownership.changes.length === 0 &&
		foreignOwnerMessage === null &&
		isOwnedByOtherManager(allIgnored, managers, releaseManager);
	return {
		...createEmptyDrift(object),
		state: getDriftState(ownership.changes, foreignOwnerMessage),
		why: foreignOwnerMessage,
		changes: ownership.changes.map(change => ({
			...change,
			blame:
				findOwnerInConflicts(conflicts, managers, getSidePath(change, 'after')) ??
				findFieldOwner(managers, getSidePath(change, 'after'), releaseManager),
			next: predict(change),
		})),
		folded: allIgnored,
		extras,
		warnings: [
			...warnings,
			...ownership.warnings,
			...(mayConflict ? createApplyFailureWarnings(predict(createResourceDifference('changed'))) : []),
			...(result?.kind === 'local' ? [result.warning] : []),
		],
		method: result?.kind === 'applied' ? 'server' : 'local',
		document: object.document,
		live,
	};
}

/** Returns the stored resource with the metadata that Helm adds on apply. */
export const toDesiredObject = (
	object: ManifestObject,
	{release, namespace}: Pick<DriftCheckContext, 'release' | 'namespace'>,
): JsonValue => buildDesiredObject(object.document.value, {release, namespace, namespaced: object.namespace !== null});

/** Compares a stored resource with the result of reading it from the cluster. */
export function compareStoredResource(
	object: ManifestObject,
	result: Result<ResourceLookup>,
	context: DriftCheckContext,
): ObjectDrift {
	if (!result.ok) {
		return reportUnknownResource(object, result.problem.message);
	}

	const desired = toDesiredObject(object, context);
	switch (result.value.found) {
		case 'here': {
			// The fields of a removed API group differ from those of its replacement.
			if (
				getApiGroup(object.apiVersion) === 'extensions' &&
				getLiveObjectName(result.value.value).apiVersion !== object.apiVersion
			) {
				const why = `It exists, but was not compared, because ${object.apiVersion} is no longer served.`;
				return {...reportUnknownResource(object, why), live: result.value.value};
			}

			return compareExistingResource(object, desired, result.value.value, context);
		}

		case 'absent': {
			const why = 'The resource is in the manifest but not in the cluster.';
			const missing = {state: 'missing', change: 'removed', live: null} as const;
			return reportUnmatchedResource(object, {...missing, why, desired, document: object.document}, context);
		}

		case 'unseen': {
			const why =
				`Cannot tell whether it is missing: the input has no ${object.kind} ` +
				`resources${object.namespace === null ? '' : ` in namespace ${object.namespace}`}.`;
			return {...reportUnknownResource(object, why), isUnsaved: true};
		}
	}
}

/** The manifest of a stand-in was made from the live resource, so there is nothing to compare. */
export function reportStandInResource(
	object: ManifestObject,
	result: Result<ResourceLookup>,
	context: DriftCheckContext,
): ObjectDrift {
	return result.ok && result.value.found === 'here'
		? {...createEmptyDrift(object), state: 'equal', why: null, document: object.document, live: result.value.value}
		: compareStoredResource(object, result, context);
}

export const reportUnlistedResource = (object: UnlistedResource, context: DriftCheckContext): ObjectDrift =>
	reportUnmatchedResource(
		object,
		{
			state: 'unlisted',
			why: "The resource has this release's ownership metadata but is not in the manifest.",
			change: 'added',
			desired: null,
			live: object.live,
			document: null,
		},
		context,
	);
