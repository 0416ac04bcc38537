import {isMapping} from '../../record/json-kinds.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {ManagedFieldsEntry} from '../fields/types.ts';
import type {FieldPath} from '../path.ts';
import {isApplyingManager} from './claims.ts';
import type {PlannedApply, ApplyContext} from './types.ts';

/** A field that server-side apply would change but that another field manager owns. */
export type PredictedConflict = {readonly entry: ManagedFieldsEntry; readonly path: FieldPath};

const isEmptyMap = (value: JsonValue): boolean => isMapping(value) && Object.keys(value).length === 0;

// Selectors are atomic in the API schema. Any manager may add keys to other empty maps.
const isSelectorPath = (path: FieldPath): boolean => {
	const last = path.at(-1);
	return typeof last === 'string' && /selector$/iv.test(last);
};

/**
 * Predicts the conflicts of a server-side apply without `--force-conflicts`. One conflict fails the whole resource.
 *
 * A field conflicts if another manager owns it and the values differ literally: `0.1` conflicts with `100m`, and null
 * conflicts with any atomic value (verified on Kubernetes 1.37.2). A Secret's `stringData` is never stored, so it
 * always conflicts with another manager that applied it. The status is not applied.
 */
export const predictConflicts = (write: PlannedApply, context: ApplyContext): readonly PredictedConflict[] => {
	const {entries, live} = context;
	return entries.filter(entry => !isApplyingManager(entry, write, context)).flatMap(entry => entry.paths()
		.filter(path => {
			if (path[0] === 'status' || entries.some(other => other.ownsBelow(path))) {
				return false;
			}

			const desiredField = lookupField(write.desired, path);
			const liveField = lookupField(live, path);
			if (desiredField === null || liveField === null) {
				return (desiredField?.value ?? null) !== null;
			}

			const mayBeFilled = isMapping(desiredField.value) && isEmptyMap(liveField.value) && !isSelectorPath(path);
			return !mayBeFilled && !isJsonEqual(desiredField.value, liveField.value);
		})
		.map(path => ({entry, path})));
};
