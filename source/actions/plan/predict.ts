/** Builds the predicted state of a resource, from which a plan derives its diff, consequences and rollouts. */
import {applyFields, listPersistentFields} from '../../drift/apply-fields.ts';
import {compareObjects} from '../../drift/compare.ts';
import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import {controllerAnnotationsNormalizer} from '../../drift/normalize/controller-fields.ts';
import {equivalenceNormalizers} from '../../drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../drift/normalizer.ts';
import type {IgnoredDifference} from '../../drift/types.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {asMapping, isList, type JsonValue, type Mapping} from '../../shared/json.ts';

export type ManifestDifference = {
	readonly live: JsonValue;
	readonly desired: JsonValue;
	/** The fields that differ from the manifest or exist only on the live resource. */
	readonly fields: readonly FieldChange[];
	/** Differences without a meaning, such as defaults, and values that the cluster assigned. */
	readonly ignored: readonly IgnoredDifference[];
};

/** After an insertion or a removal, an index means different items on the two sides, so the whole list is the field. */
function widenToShiftedList(field: FieldChange, live: JsonValue, desired: JsonValue): FieldChange {
	for (const [position, segment] of field.path.entries()) {
		if (typeof segment !== 'number') {
			continue;
		}

		const path = field.path.slice(0, position);
		const [liveList, storedList] = [live, desired].map(side => lookupField(side, path)?.value ?? null);
		if (isList(liveList!) && isList(storedList!) && liveList.length !== storedList.length) {
			return {path, change: 'changed', before: storedList, after: liveList};
		}
	}

	return field;
}

export function compareWithManifest(live: JsonValue, desired: JsonValue): ManifestDifference {
	const {changes, extras, folded} = compareObjects({
		desired,
		live,
		managers: readManagedFields(live),
		// Helm also resets fields that another manager legitimately owns.
		normalizers: [...equivalenceNormalizers, controllerAnnotationsNormalizer],
		clusterContext: emptyDriftClusterContext,
	});
	// Another order is not drift, but a write changes it, and it makes another pod template.
	const reordered = folded.filter(({code}) => code === 'order');
	const fields = [...changes, ...reordered, ...extras].map(field => widenToShiftedList(field, live, desired));
	const byPath = new Map(fields.map(field => [formatFieldPath(field.path), field]));
	return {live, desired, fields: [...byPath.values()], ignored: folded};
}

/** Returns the live resource with the `changed` fields as in the manifest. Its other fields stay. */
export function predictState(
	{live, desired, fields, ignored}: ManifestDifference,
	changed: readonly FieldPath[],
): Mapping {
	const changedNames = new Set(changed.map(path => formatFieldPath(path)));
	const untouched = fields.filter(({change, path}) => change === 'added' && !changedNames.has(formatFieldPath(path)));
	const kept = [...listPersistentFields(ignored), ...untouched.map(({path}) => path)];
	return asMapping(applyFields(desired, live, {changed, kept}));
}
