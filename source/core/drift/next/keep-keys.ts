import {isMapping} from '../../record/json-kinds.ts';
import {covers} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {valueAt} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import {podSpecOf} from './pod-spec.ts';

const isVolume = (wanted: JsonValue, path: FieldPath): boolean => {
	const podSpec = podSpecOf(wanted);
	return podSpec !== null && path.length === podSpec.length + 2 && path[podSpec.length] === 'volumes' && podSpec.every((step, index) => path[index] === step);
};

const isStrategy = (wanted: JsonValue, path: FieldPath): boolean => isMapping(wanted) && wanted['kind'] === 'Deployment' && path.length === 2 && path[0] === 'spec' && path[1] === 'strategy';

/**
 * Whether a client-side patch drops the keys of this map that are not in the manifest. Deployment strategies and Pod
 * volumes are patched with `retainKeys` whenever anything in them differs.
 *
 * Verified on Helm 3.22.0 and 4.3.1: if a `configMap` volume was manually changed to `emptyDir`, the patch removes
 * `emptyDir`, whereas server-side apply keeps both sources and is rejected.
 */
export const keepsKeys = (wanted: JsonValue, live: JsonValue, path: FieldPath): boolean => {
	if (!isVolume(wanted, path) && !isStrategy(wanted, path)) {
		return false;
	}

	const want = valueAt(wanted, path)?.value ?? null;
	const have = valueAt(live, path);
	return have !== null && !covers(have.value, want);
};
