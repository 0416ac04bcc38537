import {getApiGroup, type KindVersion} from '../kubernetes/resource-name.ts';
import {formatResourceAddress} from '../manifest/address.ts';
import type {ManifestObject} from '../manifest/objects.ts';
import {findReplacementApi, isRemovedBuiltInApi} from '../manifest/removed-apis.ts';

/**
 * Names a stored resource in the API group that serves its kind now, such as `apps` for a Deployment of `extensions`.
 * Any other resource is returned as it is, because a read finds every version of its own group.
 */
export function moveToServedGroup(object: ManifestObject, served: readonly KindVersion[] | null): ManifestObject {
	const isServed = served?.some(({apiVersion, kind}) => apiVersion === object.apiVersion && kind === object.kind);
	const replacement = isServed === false && isRemovedBuiltInApi(object) ? findReplacementApi(object, served!) : null;
	if (replacement === null || getApiGroup(replacement.apiVersion) === getApiGroup(object.apiVersion)) {
		return object;
	}

	const moved = {...object, ...replacement};
	return {...moved, address: formatResourceAddress(moved)};
}
