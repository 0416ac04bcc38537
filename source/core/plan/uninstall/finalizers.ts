import {getStringList} from '../../health/read.ts';
import {isApiObject, getObjectField, getStringField} from '../../object/api-value.ts';
import type {JsonValue} from '../../record/types.ts';

const controlPlaneFinalizers: ReadonlySet<string> = new Set([
	'foregroundDeletion',
	'orphan',
	'kubernetes',
	'kubernetes.io/pvc-protection',
	'kubernetes.io/pv-protection',
	'batch.kubernetes.io/job-tracking',
	'service.kubernetes.io/load-balancer-cleanup',
	'customresourcecleanup.apiextensions.k8s.io',
]);

/**
 * A finalizer that the control plane does not handle. `writer` is the field manager that set it, or null if unknown.
 */
export type ThirdPartyFinalizer = {readonly name: string; readonly writer: string | null};

const findFinalizerManager = (metadata: Readonly<Record<string, unknown>>, name: string): string | null => {
	const entries = Array.isArray(metadata['managedFields']) ? metadata['managedFields'].filter(entry => isApiObject(entry)) : [];
	const entry = entries.find(candidate => Object.hasOwn(getObjectField(getObjectField(getObjectField(candidate, 'fieldsV1'), 'f:metadata'), 'f:finalizers'), `v:${JSON.stringify(name)}`));
	return entry === undefined ? null : getStringField(entry, 'manager');
};

export const listThirdPartyFinalizers = (live: JsonValue): readonly ThirdPartyFinalizer[] => {
	const metadata = isApiObject(live) ? getObjectField(live, 'metadata') : {};
	return getStringList(metadata, 'finalizers').filter(name => !controlPlaneFinalizers.has(name)).map(name => ({name, writer: findFinalizerManager(metadata, name)}));
};
