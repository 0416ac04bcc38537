/** Turns Helm operations into the resource changes that `predictConsequences` takes. */
import {getAnnotations, objectAt} from '../kubernetes/fields.ts';
import {getSpec} from '../kubernetes/object-fields.ts';
import {getUninstallPolicy, hasKeepPolicy, type ManifestObject} from '../manifest/objects.ts';
import {isApiObject, isJsonEqual, type ApiObject, type Mapping} from '../shared/json.ts';
import {isConfig, readEncodedData, withEncodedData} from './config-data.ts';
import {canHoldData} from './deletions.ts';
import type {RelatedLookup, ResourceChange} from './types.ts';

/** Returns null if the resource does not exist, and undefined if it was not read. */
type LiveGetter = (object: ManifestObject) => ApiObject | null | undefined;

/** Returns the stored document with its resolved namespace. */
export const toStoredResource = ({document: {value}, namespace}: ManifestObject): ApiObject => {
	const resource = isApiObject(value) ? value : {};
	return {...resource, metadata: {...objectAt(resource, 'metadata'), namespace}};
};

const getCurrent = (object: ManifestObject, getLive?: LiveGetter): ApiObject | null => {
	const live = getLive?.(object);
	return live === undefined ? toStoredResource(object) : live;
};

const getTemplate = (resource: ApiObject): Mapping => objectAt(resource, 'spec.template') as Mapping;

/** Helm keeps the keys that neither manifest has. */
const applyData = (live: ApiObject | null, target: ApiObject, previous: ApiObject | null): ApiObject => {
	const managed = readEncodedData(previous);
	const kept = [...readEncodedData(live)].filter(([key]) => !managed.has(key));
	return withEncodedData(target, [...kept, ...readEncodedData(target)]);
};

/** Estimates an upgrade or rollback from its two manifests, without comparing live fields. */
export const listManifestChanges = (
	from: readonly ManifestObject[],
	to: readonly ManifestObject[],
	getLive?: LiveGetter,
): readonly ResourceChange[] => {
	const targets = new Map(to.map(object => [object.address, toStoredResource(object)]));
	const existing = new Set(from.map(({address}) => address));
	return [
		...from.flatMap((object): ResourceChange[] => {
			const before = getCurrent(object, getLive);
			const target = targets.get(object.address);
			if (target === undefined) {
				return before === null || hasKeepPolicy(getAnnotations(before)) ? [] : [{before, after: null}];
			}

			const stored = toStoredResource(object);
			if (isConfig(target)) {
				return [{before, after: applyData(before, target, stored)}];
			}

			// Helm leaves a live field alone if neither manifest sets it, such as an autoscaled replica count.
			const unmanaged = Object.entries(objectAt(before, 'spec')).filter(([key]) => !(key in getSpec(stored)));
			const after = {...target, spec: {...Object.fromEntries(unmanaged), ...getSpec(target)}};
			return [{before, after, restarts: !isJsonEqual(getTemplate(stored), getTemplate(target))}];
		}),
		...to
			.filter(({address}) => !existing.has(address))
			.map(object => ({before: null, after: toStoredResource(object)})),
	];
};

/** An uninstall skips every document that has a resource policy, whatever its value. */
export const listUninstallChanges = (
	objects: readonly ManifestObject[],
	getLive?: LiveGetter,
): readonly ResourceChange[] =>
	objects
		.filter(({document}) => getUninstallPolicy(document) === null)
		.map(object => ({before: getCurrent(object, getLive), after: null}));

/**
 * Lists what running these hooks deletes or overwrites. Unless its only delete policy is `hook-failed`, Helm deletes a
 * hook's resource before or after the run, regardless of any resource policy. It never deletes a CRD hook.
 */
export const listHookChanges = (hooks: readonly ManifestObject[], lookup: RelatedLookup): readonly ResourceChange[] =>
	hooks.flatMap(hook => {
		const stored = toStoredResource(hook);
		const policy = hook.document.annotations['helm.sh/hook-delete-policy']?.trim() ?? '';
		if (isConfig(stored)) {
			const getResult = (live: ApiObject): ApiObject | null =>
				policy === 'hook-failed'
					? applyData(live, stored, null)
					: policy.includes('hook-succeeded')
						? null
						: stored;
			return (lookup(hook) ?? []).map(before => ({before, after: getResult(before), isHook: true}));
		}

		return policy === 'hook-failed' || !canHoldData(stored)
			? []
			: (lookup(hook) ?? [stored]).map(before => ({before, after: null, isHook: true}));
	});

/** With server-side apply, a hook overwrites an existing CRD. With client-side apply, Helm cannot create it and fails. */
export const listCrdHookChanges = (
	hooks: readonly ManifestObject[],
	lookup: RelatedLookup,
): readonly ResourceChange[] =>
	hooks
		.filter(({kind}) => kind === 'CustomResourceDefinition')
		.flatMap(hook => (lookup(hook) ?? []).map(before => ({before, after: toStoredResource(hook), isHook: true})));
