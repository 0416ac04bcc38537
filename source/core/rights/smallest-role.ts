import type {Permission} from './types.ts';
import {parseGroupResource} from './wanted.ts';

type PolicyRule = {readonly apiGroups: readonly string[]; readonly resources: readonly string[]; readonly verbs: readonly string[]};

/** Resources with the same API group and verbs share one rule. */
const buildPolicyRules = (permissions: readonly Permission[]): readonly PolicyRule[] => {
	const parts = Map.groupBy(permissions, ({resource}) => resource).entries().map(([resource, group]) => ({...parseGroupResource(resource), verbs: [...new Set(group.map(({verb}) => verb))].toSorted()})).toArray();
	return Map.groupBy(parts, ({group, verbs}) => `${group} ${verbs.join(' ')}`).values().map(group => ({
		apiGroups: [group[0]!.group],
		resources: group.map(({resource}) => resource).toSorted(),
		verbs: group[0]!.verbs,
	})).toArray();
};

/** Excludes permissions whose access review gave no answer. */
export const filterDeniedPermissions = (permissions: readonly Permission[]): readonly Permission[] => permissions.filter(({allowed}) => allowed === false);

/**
 * Builds a minimal Role per namespace, and a ClusterRole if needed, that grant the denied permissions. Each is one line
 * of JSON for `kubectl apply -f -`.
 * No binding is generated, because the administrator chooses the subject.
 */
export const buildMinimalRoles = (permissions: readonly Permission[], name: string): readonly string[] => {
	const missing = filterDeniedPermissions(permissions);
	return Map.groupBy(missing, ({namespace}) => namespace).entries().map(([namespace, group]) => JSON.stringify({
		apiVersion: 'rbac.authorization.k8s.io/v1',
		kind: namespace === null ? 'ClusterRole' : 'Role',
		metadata: {name, ...namespace !== null && {namespace}},
		rules: buildPolicyRules(group),
	})).toArray();
};
