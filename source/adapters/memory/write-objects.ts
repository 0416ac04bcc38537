import {desiredOf} from '../../core/drift/desired.ts';
import {isNamespaced} from '../../core/manifest/address.ts';
import type {ManifestObject} from '../../core/manifest/objects.ts';
import {isKeptLive} from '../../core/object/resource-policy.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import {applied} from './apply/apply.ts';
import {applyConflicts, conflictMessage} from './apply/conflict-words.ts';
import {patched} from './apply/patch.ts';
import {refusalOf} from './apply/refusal.ts';
import type {LiveObjects} from './live-objects.ts';
import type {ReleaseName} from './release-records.ts';

type WriteWorld = {
	readonly live: LiveObjects;
	readonly kinds: readonly ServedKind[];
	readonly release: Pick<ReleaseName, 'namespace' | 'name'>;
	readonly method: 'ssa' | 'csa';
	/** `--force-conflicts`. */
	readonly force: boolean;
	/** RFC 3339, whole seconds. */
	readonly time: string;
};

type Sides = {readonly live: JsonValue; readonly previous: JsonValue; readonly desired: JsonValue};

type Written = {readonly ok: true; readonly value: JsonValue} | {readonly ok: false; readonly error: string};

/** Formats a resource as in Helm 4's errors: `shop/api apps/v1, Kind=Deployment`. */
const named = ({namespace, name, apiVersion, kind}: ManifestObject): string => `${namespace ?? ''}/${name} ${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${kind}`;

/**
 * Returns the resource after the apply, or Helm's error if the API server rejects it. The messages come from
 * `patchResourceServerSide` and `patchResourceClientSide` in 4.3.1; 3.22.0 has the same patch error.
 */
const written = (object: ManifestObject, {live, previous, desired}: Sides, {method, force, time}: WriteWorld): Written => {
	if (method === 'csa') {
		const value = patched({
			live,
			previous,
			desired,
			time,
		});
		const refusal = refusalOf(object, live, desired, value);
		return refusal === null ? {ok: true, value} : {ok: false, error: `cannot patch "${object.name}" with kind ${object.kind}: ${refusal}`};
	}

	const answer = applied({
		live,
		previous,
		desired,
		force,
		migrates: true,
		time,
	});
	if (!answer.ok) {
		return {ok: false, error: `conflict occurred while applying object ${named(object)}: ${conflictMessage(applyConflicts(answer.conflicts))}`};
	}

	const refusal = refusalOf(object, live, desired, answer.value);
	return refusal === null ? answer : {ok: false, error: `server-side apply failed for object ${named(object)}: ${refusal}`};
};

/**
 * Applies the target revision's resources, then deletes those that exist only in the previous revision, unless their
 * live resource policy is exactly `keep`.
 * If a resource is rejected, Helm 3 and 4 both apply the rest but delete nothing. Returns Helm's error message, or null
 * on success.
 */
export const writeObjects = (before: readonly ManifestObject[], after: readonly ManifestObject[], world: WriteWorld): string | null => {
	const {live, kinds, release} = world;
	const wanted = ({document, apiVersion, kind}: ManifestObject): JsonValue => {
		const owner = {release: release.name, namespace: release.namespace, namespaced: isNamespaced(apiVersion, kind, kinds)};
		return desiredOf(document.value, owner);
	};

	const previous = new Map(before.map(object => [object.address, wanted(object)]));
	const errors: string[] = [];
	for (const object of after) {
		const answer = written(object, {live: live.get(object), previous: previous.get(object.address) ?? null, desired: wanted(object)}, world);
		if (answer.ok) {
			live.write(object, answer.value);
		} else {
			errors.push(answer.error);
		}
	}

	if (errors.length > 0) {
		return errors.join(' && ');
	}

	const kept = new Set(after.map(({address}) => address));
	for (const object of before) {
		if (!kept.has(object.address) && !isKeptLive(live.get(object))) {
			live.remove(object);
		}
	}

	return null;
};
