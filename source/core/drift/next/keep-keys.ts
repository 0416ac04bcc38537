import {isMapping} from '../../record/json-kinds.ts';
import {isJsonSuperset} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import {getPodSpecPath} from './pod-spec.ts';

const isVolumePath = (desired: JsonValue, path: FieldPath): boolean => {
	const podSpec = getPodSpecPath(desired);
	return podSpec !== null && path.length === podSpec.length + 2 && path[podSpec.length] === 'volumes' && podSpec.every((step, index) => path[index] === step);
};

const isDeploymentStrategyPath = (desired: JsonValue, path: FieldPath): boolean => isMapping(desired) && desired['kind'] === 'Deployment' && path.length === 2 && path[0] === 'spec' && path[1] === 'strategy';

/**
 * Whether a client-side patch drops the keys of this map that are not in the manifest. Deployment strategies and Pod
 * volumes are patched with `retainKeys` whenever anything in them differs.
 *
 * Verified on Helm 3.22.0 and 4.3.1: if a `configMap` volume was manually changed to `emptyDir`, the patch removes
 * `emptyDir`, whereas server-side apply keeps both sources and is rejected.
 */
export const usesRetainKeys = (desired: JsonValue, live: JsonValue, path: FieldPath): boolean => {
	if (!isVolumePath(desired, path) && !isDeploymentStrategyPath(desired, path)) {
		return false;
	}

	const desiredValue = lookupField(desired, path)?.value ?? null;
	const liveField = lookupField(live, path);
	return liveField !== null && !isJsonSuperset(liveField.value, desiredValue);
};
