import {buildDesiredObject} from '../../core/drift/desired.ts';
import {isNamespaced} from '../../core/manifest/address.ts';
import type {ManifestObject} from '../../core/manifest/objects.ts';
import {hasLiveKeepPolicy} from '../../core/object/resource-policy.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import {applyServerSideInMemory} from './apply/apply.ts';
import {toApplyConflicts, formatApplyConflictMessage} from './apply/conflict-words.ts';
import {patchClientSideInMemory} from './apply/patch.ts';
import {validateSimulatedUpdate} from './apply/refusal.ts';
import type {LiveObjects} from './live-objects.ts';
import type {ReleaseName} from './release-records.ts';

type ResourceApplyContext = {
	readonly live: LiveObjects;
	readonly kinds: readonly ServedKind[];
	readonly release: Pick<ReleaseName, 'namespace' | 'name'>;
	readonly method: 'ssa' | 'csa';
	/** `--force-conflicts`. */
	readonly force: boolean;
	/** RFC 3339, whole seconds. */
	readonly time: string;
};

type ThreeWayMergeInput = {readonly live: JsonValue; readonly previous: JsonValue; readonly desired: JsonValue};

type ResourceApplyResult = {readonly ok: true; readonly value: JsonValue} | {readonly ok: false; readonly error: string};

/** Formats a resource as in Helm 4's errors: `shop/api apps/v1, Kind=Deployment`. */
const formatHelmResourceName = ({namespace, name, apiVersion, kind}: ManifestObject): string => `${namespace ?? ''}/${name} ${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${kind}`;

/**
 * Returns the resource after the apply, or Helm's error if the API server rejects it. The messages come from
 * `patchResourceServerSide` and `patchResourceClientSide` in 4.3.1; 3.22.0 has the same patch error.
 */
const applyManifestResource = (object: ManifestObject, {live, previous, desired}: ThreeWayMergeInput, {method, force, time}: ResourceApplyContext): ResourceApplyResult => {
	if (method === 'csa') {
		const value = patchClientSideInMemory({
			live,
			previous,
			desired,
			time,
		});
		const validationError = validateSimulatedUpdate(object, live, desired, value);
		return validationError === null ? {ok: true, value} : {ok: false, error: `cannot patch "${object.name}" with kind ${object.kind}: ${validationError}`};
	}

	const result = applyServerSideInMemory({
		live,
		previous,
		desired,
		force,
		migrates: true,
		time,
	});
	if (!result.ok) {
		return {ok: false, error: `conflict occurred while applying object ${formatHelmResourceName(object)}: ${formatApplyConflictMessage(toApplyConflicts(result.conflicts))}`};
	}

	const validationError = validateSimulatedUpdate(object, live, desired, result.value);
	return validationError === null ? result : {ok: false, error: `server-side apply failed for object ${formatHelmResourceName(object)}: ${validationError}`};
};

/**
 * Applies the target revision's resources, then deletes those that exist only in the previous revision, unless their
 * live resource policy is exactly `keep`.
 * If a resource is rejected, Helm 3 and 4 both apply the rest but delete nothing. Returns Helm's error message, or null
 * on success.
 */
export const applyRollbackResources = (before: readonly ManifestObject[], after: readonly ManifestObject[], context: ResourceApplyContext): string | null => {
	const {live, kinds, release} = context;
	const buildDesired = ({document, apiVersion, kind}: ManifestObject): JsonValue => {
		const owner = {release: release.name, namespace: release.namespace, namespaced: isNamespaced(apiVersion, kind, kinds)};
		return buildDesiredObject(document.value, owner);
	};

	const previous = new Map(before.map(object => [object.address, buildDesired(object)]));
	const errors: string[] = [];
	for (const object of after) {
		const result = applyManifestResource(object, {live: live.get(object), previous: previous.get(object.address) ?? null, desired: buildDesired(object)}, context);
		if (result.ok) {
			live.write(object, result.value);
		} else {
			errors.push(result.error);
		}
	}

	if (errors.length > 0) {
		return errors.join(' && ');
	}

	const kept = new Set(after.map(({address}) => address));
	for (const object of before) {
		if (!kept.has(object.address) && !hasLiveKeepPolicy(live.get(object))) {
			live.remove(object);
		}
	}

	return null;
};
