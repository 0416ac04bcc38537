import type {Right} from './types.ts';
import {partsOf} from './wanted.ts';

type Rule = {readonly apiGroups: readonly string[]; readonly resources: readonly string[]; readonly verbs: readonly string[]};

/** Resources with the same API group and verbs share one rule. */
const rulesFor = (rights: readonly Right[]): readonly Rule[] => {
	const parts = Map.groupBy(rights, ({resource}) => resource).entries().map(([resource, group]) => ({...partsOf(resource), verbs: [...new Set(group.map(({verb}) => verb))].toSorted()})).toArray();
	return Map.groupBy(parts, ({group, verbs}) => `${group} ${verbs.join(' ')}`).values().map(group => ({
		apiGroups: [group[0]!.group],
		resources: group.map(({resource}) => resource).toSorted(),
		verbs: group[0]!.verbs,
	})).toArray();
};

/** Excludes permissions whose access review gave no answer. */
export const missingRights = (rights: readonly Right[]): readonly Right[] => rights.filter(({allowed}) => allowed === false);

/**
 * Builds a minimal Role per namespace, and a ClusterRole if needed, that grant the denied permissions. Each is one line
 * of JSON for `kubectl apply -f -`.
 * No binding is generated, because the administrator chooses the subject.
 */
export const smallestRoles = (rights: readonly Right[], name: string): readonly string[] => {
	const missing = missingRights(rights);
	return Map.groupBy(missing, ({namespace}) => namespace).entries().map(([namespace, group]) => JSON.stringify({
		apiVersion: 'rbac.authorization.k8s.io/v1',
		kind: namespace === null ? 'ClusterRole' : 'Role',
		metadata: {name, ...namespace !== null && {namespace}},
		rules: rulesFor(group),
	})).toArray();
};
