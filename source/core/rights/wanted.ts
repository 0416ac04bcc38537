import {getApiGroup} from '../manifest/address.ts';
import {getStorageResource} from '../object/record-resource.ts';
import type {StorageDriver} from '../object/stored-object.ts';
import type {Permission} from './types.ts';

/** A permission that has not been checked yet. */
type RequiredPermission = Omit<Permission, 'allowed'>;

/** A kind from the manifest, with the plural resource name that RBAC uses. */
type StoredResource = {readonly apiVersion: string; readonly kind: string; readonly plural: string; readonly namespaced: boolean};

/** Keeps the permission report readable for charts with many kinds. */
const maxCheckedKinds = 20;

const formatGroupResource = ({apiVersion, plural}: StoredResource): string => getApiGroup(apiVersion) === '' ? plural : `${plural}.${getApiGroup(apiVersion)}`;

/**
 * Lists the permissions needed to diagnose and roll back a release. `kinds` are the distinct kinds in the latest
 * revision.
 */
export const listRequiredPermissions = (namespace: string, driver: StorageDriver, kinds: readonly StoredResource[]): readonly RequiredPermission[] => {
	const records = getStorageResource(driver);
	const requireForTriage = (verb: string, resource: string, impact: string, scope: string | null = namespace): RequiredPermission => ({
		verb, resource, namespace: scope, needed: 'triage', without: impact,
	});
	const requireForRollback = (verb: string, resource: string, impact: string, scope: string | null = namespace): RequiredPermission => ({
		verb, resource, namespace: scope, needed: 'rollback', without: impact,
	});
	const checkedKinds = kinds.slice(0, maxCheckedKinds);
	return [
		requireForTriage('list', records, 'which releases and revisions exist'),
		requireForTriage('get', records, 'what a revision contains and whether its status label is correct'),
		...checkedKinds.map(kind => requireForTriage('get', formatGroupResource(kind), `whether the ${kind.kind} resources exist, match the manifest and belong to the release`, kind.namespaced ? namespace : null)),
		requireForTriage('list', 'pods', 'why a resource is not ready, and whether a pod is running Helm'),
		requireForTriage('get', 'pods/log', 'what a failing container last logged'),
		requireForTriage('list', 'events', 'which warning events were recorded'),
		...['create', 'update', 'delete'].map(verb => requireForRollback(verb, records, `whether Helm can ${verb} release records with your credentials`)),
		...checkedKinds.map(kind => requireForRollback('patch', formatGroupResource(kind), `whether Helm can patch ${kind.kind} resources with your credentials`, kind.namespaced ? namespace : null)),
	];
};

/** Splits a name such as `deployments.apps`, `pods/log` or `secrets` into resource and group at the first dot. */
export const parseGroupResource = (resource: string): {readonly group: string; readonly resource: string} => {
	const [plural = '', ...group] = resource.split('.');
	return {group: group.join('.'), resource: plural};
};
