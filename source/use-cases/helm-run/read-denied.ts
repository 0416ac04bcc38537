import {getApiGroup} from '../../core/manifest/address.ts';
import {getStorageResource} from '../../core/object/record-resource.ts';
import type {DeniedRollbackPermission, RollbackFacts} from '../../core/plan/facts.ts';
import type {Cluster, PermissionQuery, ServedKind} from '../../ports/cluster.ts';

/** A manifest or hook resource that Helm will create or delete. */
export type ResourceOperation = {readonly address: string; readonly apiVersion: string; readonly kind: string; readonly verb: 'create' | 'delete'};

/** The operations that Helm will perform on resources and on the release records in `namespace`. */
type HelmOperations = {
	readonly objects: readonly ResourceOperation[];
	readonly records: ReadonlyArray<DeniedRollbackPermission['verb']>;
	readonly driver: RollbackFacts['release']['driver'];
	readonly namespace: string;
};

type HelmAccessCheck = DeniedRollbackPermission & {readonly right: PermissionQuery};

const buildResourceAccessChecks = ({address, apiVersion, kind, verb}: ResourceOperation, served: readonly ServedKind[]): readonly HelmAccessCheck[] => {
	const found = served.find(entry => entry.apiVersion === apiVersion && entry.kind === kind);
	return found === undefined
		? []
		: [{
			verb,
			address,
			right: {
				verb,
				group: getApiGroup(apiVersion),
				resource: found.plural,
				namespace: found.namespaced ? address.split('/').at(-2) ?? '' : null,
			},
		}];
};

const buildRecordAccessChecks = ({records, driver, namespace}: HelmOperations): readonly HelmAccessCheck[] => records.map(verb => ({
	verb,
	address: null,
	right: {
		verb,
		group: '',
		resource: getStorageResource(driver),
		namespace,
	},
}));

/**
 * Returns the RBAC permissions that Helm needs and the user lacks. Each is checked once. A failed access review does
 * not count as a denial.
 */
export const findMissingHelmPermissions = async (cluster: Cluster, operations: HelmOperations, served: RollbackFacts['served'], signal: AbortSignal): Promise<readonly DeniedRollbackPermission[]> => {
	const kinds = served.known ? served.value.kinds as readonly ServedKind[] : [];
	const checks = [...buildRecordAccessChecks(operations), ...operations.objects.flatMap(object => buildResourceAccessChecks(object, kinds))];
	const permissions = new Map(checks.map(({right: permission}) => [JSON.stringify(permission), permission]));
	const reviews = await cluster.checkAccess(permissions.values().toArray(), signal);
	if (!reviews.ok) {
		return [];
	}

	const denied = new Set(permissions.keys().filter((_, index) => reviews.value[index] === false));
	return checks.filter(({right: permission}) => denied.has(JSON.stringify(permission))).map(({verb, address}) => ({verb, address}));
};
