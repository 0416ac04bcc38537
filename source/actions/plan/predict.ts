/** Builds the predicted state of a resource, from which a plan derives its diff, consequences and rollouts. */
import {applyFields, listPersistentFields} from '../../drift/apply-fields.ts';
import {compareObjects} from '../../drift/compare.ts';
import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import {equivalenceNormalizers} from '../../drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../drift/normalize/types.ts';
import type {FieldDifference, IgnoredDifference} from '../../drift/types.ts';
import {isPathPrefix, type FieldPath} from '../../shared/field-path.ts';
import {asMapping, type JsonValue, type Mapping} from '../../shared/json.ts';

export type ManifestDifference = {
	readonly live: JsonValue;
	readonly desired: JsonValue;
	/** The fields that differ from the manifest or exist only on the live resource. */
	readonly fields: readonly FieldDifference[];
	/** Differences without a meaning, such as defaults, and values that the cluster assigned. */
	readonly ignored: readonly IgnoredDifference[];
};

export function compareWithManifest(live: JsonValue, desired: JsonValue): ManifestDifference {
	const {changes, extras, folded} = compareObjects({
		desired,
		live,
		managers: readManagedFields(live),
		// Helm also resets fields that another manager legitimately owns.
		normalizers: equivalenceNormalizers,
		clusterContext: emptyDriftClusterContext,
	});
	// Another order is not drift, but it makes another pod template.
	const reordered = folded.filter(
		({code, path}) =>
			code === 'order' &&
			isPathPrefix(['spec', 'template'], path) &&
			changes.every(change => !isPathPrefix(path, change.path)),
	);
	const added = extras.map(({path, live: value}): FieldDifference => ({
		path,
		change: 'extra',
		stored: null,
		live: value,
	}));
	return {live, desired, fields: [...changes, ...reordered, ...added], ignored: folded};
}

/** Returns the live resource with the `changed` fields as in the manifest. Its other fields stay. */
export function predictState(
	{live, desired, fields, ignored}: ManifestDifference,
	changed: readonly FieldPath[],
): Mapping {
	const untouched = fields.filter(
		({change, path}) => change === 'extra' && changed.every(other => !isPathPrefix(other, path)),
	);
	const kept = [...listPersistentFields(ignored), ...untouched.map(({path}) => path)];
	return asMapping(applyFields(desired, live, {changed, kept}));
}
