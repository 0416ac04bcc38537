import type {Cause} from '../causes/types.ts';
import {listNamespaces, type ResourceReader} from './reader.ts';

/** Matches `pods is forbidden: User "system:serviceaccount:shop:web" cannot list resource "pods"`. */
export const forbiddenPattern = /system:serviceaccount:|is forbidden: User/u;

/** Lists all bindings and roles at once, which saves a round trip, if the API server refuses a workload's requests. */
export async function readPermissions(reader: ResourceReader, failures: readonly Cause[]): Promise<void> {
	const refused = failures.filter(({error}) => error?.isApplication && forbiddenPattern.test(error.text));
	const lists = [
		...listNamespaces(refused.map(({resource}) => resource)).flatMap(namespace =>
			['RoleBinding', 'Role'].map(kind => ({kind, namespace})),
		),
		...(refused.length === 0 ? [] : ['ClusterRoleBinding', 'ClusterRole']).map(kind => ({kind, namespace: null})),
	];
	await Promise.all(
		lists.map(async ({kind, namespace}) =>
			reader.list('rbac.authorization.k8s.io/v1', kind, namespace, {isOptional: true}),
		),
	);
}
