import {isMapping} from '../../record/json-kinds.ts';
import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {valueAt} from '../fields/steps.ts';
import type {ManagedEntry} from '../fields/types.ts';
import type {FieldPath} from '../path.ts';
import {isOwn} from './claims.ts';
import type {PlannedWrite, WriteContext} from './types.ts';

/** A field that server-side apply would change but that another field manager owns. */
export type Conflict = {readonly entry: ManagedEntry; readonly path: FieldPath};

const isEmpty = (value: JsonValue): boolean => isMapping(value) && Object.keys(value).length === 0;

// Selectors are atomic in the API schema. Any manager may add keys to other empty maps.
const isSelector = (path: FieldPath): boolean => {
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
export const conflictsOf = (write: PlannedWrite, context: WriteContext): readonly Conflict[] => {
	const {entries, live} = context;
	return entries.filter(entry => !isOwn(entry, write, context)).flatMap(entry => entry.paths()
		.filter(path => {
			if (path[0] === 'status' || entries.some(other => other.ownsBelow(path))) {
				return false;
			}

			const want = valueAt(write.desired, path);
			const have = valueAt(live, path);
			if (want === null || have === null) {
				return (want?.value ?? null) !== null;
			}

			const mayBeFilled = isMapping(want.value) && isEmpty(have.value) && !isSelector(path);
			return !mayBeFilled && !sameValue(want.value, have.value);
		})
		.map(path => ({entry, path})));
};
