import {compareObjects} from '../../core/drift/compare.ts';
import {findOwnerInConflicts} from '../../core/drift/conflict-blame.ts';
import {buildDesiredObject} from '../../core/drift/desired.ts';
import {findFieldOwner} from '../../core/drift/fields/blame.ts';
import {readManagedFields} from '../../core/drift/fields/managed-fields.ts';
import {normalizeDifference} from '../../core/drift/fold-difference.ts';
import type {Normalizer} from '../../core/drift/fold.ts';
import {builtInNormalizers} from '../../core/drift/folds/folds.ts';
import {readHelmOwnership} from '../../core/drift/marks.ts';
import {normalizeOwnership, describeForeignOwner, getDriftState} from '../../core/drift/object-state.ts';
import {compareWithDryRun} from '../../core/drift/server.ts';
import type {IgnoredDifference, ObjectDrift, FieldDifference} from '../../core/drift/types.ts';
import type {UnlistedResource} from '../../core/drift/unlisted.ts';
import {isOwnedByOtherManager, createApplyFailureWarnings} from '../../core/drift/warnings.ts';
import {getApiGroup} from '../../core/manifest/address.ts';
import type {ManifestObject} from '../../core/manifest/objects.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ResourceLookup} from '../../ports/cluster.ts';
import type {ApplyPredictorFactory} from './next-writes.ts';
import type {DriftRelatedResources} from './read-neighbours.ts';
import type {DriftDryRunResult} from './server-method.ts';

/** The context shared by all resources in one drift check. */
export type DriftCheckContext = Pick<DriftRelatedResources, 'clusterContext'> & {
	readonly release: string;
	readonly namespace: string;
	readonly evaluate: ApplyPredictorFactory;
	/** The normalizer for the `drift.ignore` rules, or null if there are none. */
	readonly ignore: Normalizer | null;
	/** Dry-run results by resource address, or null for a local comparison. */
	readonly server: ReadonlyMap<string, DriftDryRunResult> | null;
};

const emptyDriftFields: Pick<ObjectDrift, 'changes' | 'folded' | 'extras' | 'warnings' | 'method' | 'health'> = {
	changes: [],
	folded: [],
	extras: [],
	warnings: [],
	method: 'local',
	health: null,
};

/** An empty path represents the whole resource. */
const createResourceDifference = (change: FieldDifference['change']): FieldDifference => ({
	path: [],
	change,
	stored: null,
	live: null,
});

const pickResourceIdentity = ({address, apiVersion, kind, namespace, name}: ManifestObject | UnlistedResource): Pick<ObjectDrift, 'address' | 'apiVersion' | 'kind' | 'namespace' | 'name'> => ({
	address,
	apiVersion,
	kind,
	namespace,
	name,
});

const reportUnknownResource = (object: ManifestObject, why: string): ObjectDrift => ({
	...pickResourceIdentity(object),
	...emptyDriftFields,
	state: 'unknown',
	why,
	document: object.document,
	live: null,
});

/** A resource that exists only in the manifest or only in the cluster. */
type UnmatchedResource = Pick<ObjectDrift, 'state' | 'why' | 'document' | 'live'> & {readonly change: FieldDifference['change']; readonly desired: JsonValue};

const applyResourceIgnoreRules = (change: FieldDifference, {apiVersion, kind}: Pick<ObjectDrift, 'apiVersion' | 'kind'>, {desired, live}: Pick<UnmatchedResource, 'desired' | 'live'>, {ignore, clusterContext}: DriftCheckContext): IgnoredDifference | null => ignore === null
	? null
	: normalizeDifference({
		change,
		storedParent: null,
		liveParent: null,
		shape: [],
		relation: 'stored',
	}, {
		group: getApiGroup(apiVersion),
		apiVersion,
		kind,
		desired,
		live,
		managers: [],
		releaseManager: null,
		clusterContext,
	}, [ignore]);

/** Reports a missing or unlisted resource as one difference, unless an ignore rule covers it. */
const reportUnmatchedResource = (object: ManifestObject | UnlistedResource, unmatched: UnmatchedResource, context: DriftCheckContext): ObjectDrift => {
	const {state, why, document, desired, live} = unmatched;
	const change = createResourceDifference(unmatched.change);
	const ignored = applyResourceIgnoreRules(change, object, unmatched, context);
	return {
		...pickResourceIdentity(object),
		...emptyDriftFields,
		state,
		why,
		changes: ignored === null
			? [{
				...change,
				blame: null,
				next: context.evaluate({
					...object,
					desired,
					live,
					managers: readManagedFields(live),
					releaseManager: null,
				})(change),
			}]
			: [],
		folded: ignored === null ? [] : [ignored],
		document,
		live,
	};
};

const reportMissingResource = (object: ManifestObject, desired: JsonValue, context: DriftCheckContext): ObjectDrift => reportUnmatchedResource(object, {
	state: 'missing',
	why: 'The resource is in the manifest but not in the cluster.',
	change: 'missing',
	desired,
	live: null,
	document: object.document,
}, context);

const getDryRunResult = ({address}: ManifestObject, {server}: DriftCheckContext): DriftDryRunResult | null => server?.get(address) ?? null;

function compareExistingResource(object: ManifestObject, desired: JsonValue, live: JsonValue, context: DriftCheckContext): ObjectDrift {
	const result = getDryRunResult(object, context);
	const managers = readManagedFields(live);
	const input = {
		desired,
		live,
		managers,
		normalizers: context.ignore === null ? builtInNormalizers : [...builtInNormalizers, context.ignore],
		clusterContext: context.clusterContext,
	};
	const {changes: rawChanges, folded, extras, warnings, releaseManager} = result?.kind === 'applied' ? compareWithDryRun(input, result.forced) : compareObjects(input);
	const conflicts = result?.kind === 'applied' ? result.conflicts : [];
	const ownership = normalizeOwnership(rawChanges, releaseManager);
	const foreignOwnerMessage = describeForeignOwner(readHelmOwnership(live), context, releaseManager);
	const predict = context.evaluate({
		...object,
		desired,
		live,
		managers,
		releaseManager,
	});
	const allIgnored = [...folded, ...ownership.folded];
	const mayConflict = ownership.changes.length === 0 && foreignOwnerMessage === null && isOwnedByOtherManager(allIgnored, managers, releaseManager);
	return {
		...pickResourceIdentity(object),
		...emptyDriftFields,
		state: getDriftState(ownership.changes, foreignOwnerMessage),
		why: foreignOwnerMessage,
		changes: ownership.changes.map(change => ({...change, blame: findOwnerInConflicts(conflicts, managers, change.path) ?? findFieldOwner(managers, change.path, releaseManager), next: predict(change)})),
		folded: allIgnored,
		extras,
		warnings: [...warnings, ...ownership.warnings, ...mayConflict ? createApplyFailureWarnings(predict(createResourceDifference('changed'))) : [], ...result?.kind === 'local' ? [result.warning] : []],
		method: result?.kind === 'applied' ? 'server' : 'local',
		document: object.document,
		live,
	};
}

/** Returns the stored resource with the metadata that Helm adds on apply. */
export const toDesiredObject = (object: ManifestObject, {release, namespace}: Pick<DriftCheckContext, 'release' | 'namespace'>): JsonValue => buildDesiredObject(object.document.value, {release, namespace, namespaced: object.namespace !== null});

/** Compares a stored resource with the result of reading it from the cluster. */
export function compareStoredResource(object: ManifestObject, result: Result<ResourceLookup>, context: DriftCheckContext): ObjectDrift {
	if (!result.ok) {
		return reportUnknownResource(object, result.problem.message);
	}

	const desired = toDesiredObject(object, context);
	switch (result.value.found) {
		case 'here': {
			return compareExistingResource(object, desired, result.value.value, context);
		}

		case 'absent': {
			return reportMissingResource(object, desired, context);
		}

		case 'unseen': {
			return reportUnknownResource(object, `Cannot tell whether it is missing: the input has no ${object.kind} resources${object.namespace === null ? '' : ` in namespace ${object.namespace}`}.`);
		}
	}
}

export const reportUnlistedResource = (object: UnlistedResource, context: DriftCheckContext): ObjectDrift => reportUnmatchedResource(object, {
	state: 'unlisted',
	why: 'The resource has this release\'s ownership metadata but is not in the manifest.',
	change: 'extra',
	desired: null,
	live: object.live,
	document: null,
}, context);
