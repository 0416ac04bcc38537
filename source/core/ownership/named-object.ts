import {getApiGroup, type ObjectName} from '../manifest/address.ts';

type DiscoveredKind = {readonly apiVersion: string; readonly kind: string; readonly namespaced?: boolean};

/**
 * Resolves an address such as `Deployment.apps/NAMESPACE/NAME` to a served API version. Returns null for an unknown
 * kind.
 * Helm messages omit the group, in which case the first kind with that name is used. A missing namespace defaults to
 * the release namespace.
 */
export const resolveResourceAddress = (address: string, kinds: readonly DiscoveredKind[], namespace: string): ObjectName | null => {
	const [type = '', ...rest] = address.split('/');
	const [kind = '', ...group] = type.split('.');
	const name = rest.at(-1) ?? '';
	const found = kinds.find(entry => entry.kind === kind && (group.length === 0 || getApiGroup(entry.apiVersion) === group.join('.')));
	return found === undefined || name === '' || rest.length > 2
		? null
		: {
			apiVersion: found.apiVersion, kind, namespace: found.namespaced === false ? null : (rest.length === 2 ? rest[0]! : namespace), name,
		};
};
