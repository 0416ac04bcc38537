import type {History} from '../../core/ledger/types.ts';
import {toKnown, notRequested, toUnknown, type MaybeKnown} from '../../core/problem/known.ts';
import type {Permission} from '../../core/rights/types.ts';
import {parseGroupResource, listRequiredPermissions} from '../../core/rights/wanted.ts';
import type {Cluster} from '../../ports/cluster.ts';
import type {CachedSession} from '../look.ts';
import {readLatestManifestResources} from './revisions.ts';

/**
 * Checks the RBAC permissions needed to diagnose and roll back this release. On most clusters this takes one
 * SelfSubjectRulesReview. Offline input is not checked.
 */
export const readPermissions = async (session: CachedSession, cluster: Cluster, history: History, signal: AbortSignal): Promise<MaybeKnown<readonly Permission[]>> => {
	if (session.backend === 'folder') {
		return notRequested;
	}

	const namespace = history.release.namespace ?? session.location.namespace;
	const discovery = await cluster.discover(signal);
	const served = discovery.ok ? discovery.value.kinds : [];
	const objects = await readLatestManifestResources(session, history, served, signal);
	const kinds = new Map(objects.flatMap(({apiVersion, kind}) => {
		const found = served.find(entry => entry.apiVersion === apiVersion && entry.kind === kind);
		return found === undefined ? [] : [[`${apiVersion} ${kind}`, found] as const];
	})).values().toArray();
	const required = listRequiredPermissions(namespace, history.release.driver, kinds);
	const results = await cluster.checkAccess(required.map(({verb, resource, namespace: permissionNamespace}) => ({verb, ...parseGroupResource(resource), namespace: permissionNamespace})), signal);
	return results.ok
		? toKnown(required.map((permission, index) => ({...permission, allowed: results.value[index] ?? null})))
		: toUnknown(results.problem, 'create selfsubjectrulesreviews.authorization.k8s.io');
};
