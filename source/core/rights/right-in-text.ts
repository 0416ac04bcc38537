import type {Permission} from './types.ts';

/**
 * Matches `User "ci" cannot patch resource "deployments/scale" in API group "apps" in the namespace "shop"` or `… at
 * the cluster scope` (verified on Kubernetes 1.37.2).
 */
const rbacDenialPattern = /\bUser "(?<user>[^"]+)" cannot (?<verb>\w+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)" (?:in the namespace "(?<namespace>[^"]+)"|at the cluster scope)/v;

/** Extracts the user and missing permission from an RBAC error. Returns null for other text. */
export const parseDeniedPermission = (text: string): (Permission & {readonly user: string}) | null => {
	const {user, verb, resource, group, namespace} = rbacDenialPattern.exec(text.replaceAll(/\s+/gv, ' '))?.groups ?? {};
	return user === undefined || verb === undefined || resource === undefined
		? null
		: {
			user,
			verb,
			resource: group === undefined || group === '' ? resource : `${resource}.${group}`,
			namespace: namespace ?? null,
			allowed: false,
			needed: 'rollback',
			without: 'the outcome of the denied operation',
		};
};
