import {getApiGroup, type ObjectName} from '../../manifest/address.ts';
import {getStorageResource} from '../../object/record-resource.ts';
import type {StorageDriver} from '../../object/stored-object.ts';
import type {PlannedPatch, PlanStep} from '../types.ts';
import type {Blocker} from './stop.ts';

type ServedKind = {readonly apiVersion: string; readonly kind: string; readonly plural: string; readonly namespaced: boolean};

/** The access review attributes for one direct write, and the address of its target. */
type WritePermission = {readonly verb: string; readonly group: string; readonly resource: string; readonly namespace: string | null; readonly object: string};

/** Like Helm, helm-triage replaces the whole record, so a change needs `update` rather than `patch`. */
const recordVerbs = {create: 'create', patch: 'update', delete: 'delete'} as const;

const getPatchPermission = (patch: PlannedPatch, {driver, namespace}: {readonly driver: StorageDriver; readonly namespace: string}, kinds: readonly ServedKind[]): WritePermission | null => {
	if (patch.subject === 'record') {
		return {
			verb: recordVerbs[patch.operation],
			group: '',
			resource: getStorageResource(driver),
			namespace,
			object: patch.object,
		};
	}

	const {apiVersion, kind, namespace: targetNamespace}: ObjectName = patch.target;
	const matchingKinds = kinds.filter(entry => entry.kind === kind && getApiGroup(entry.apiVersion) === getApiGroup(apiVersion));
	const found = matchingKinds.find(entry => entry.apiVersion === apiVersion) ?? matchingKinds[0];
	return found === undefined
		? null
		: {
			verb: patch.operation,
			group: getApiGroup(apiVersion),
			resource: found.plural,
			namespace: found.namespaced ? targetNamespace : null,
			object: patch.object,
		};
};

/** Returns one permission per write. Kinds missing from `kinds` (API discovery) cannot be checked and are omitted. */
export const listWritePermissions = (steps: readonly PlanStep[], release: {readonly driver: StorageDriver; readonly namespace: string}, kinds: readonly ServedKind[]): readonly WritePermission[] => steps
	.flatMap(({patch}) => patch === null ? [] : [getPatchPermission(patch, release, kinds)])
	.filter(permission => permission !== null);

export const createPermissionBlocker = ({verb, group, resource, namespace, object}: WritePermission): Blocker => ({
	code: 'may-not-write',
	message: `You lack permission to ${verb} ${resource}${group === '' ? '' : `.${group}`}${namespace === null ? '' : ` in ${namespace}`}, which this plan requires.`,
	object,
});
