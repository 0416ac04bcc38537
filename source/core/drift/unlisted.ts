import {formatResourceAddress} from '../manifest/address.ts';
import {isApiObject, getObjectField, getStringField} from '../object/api-value.ts';
import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';

/** A live resource that has the release's ownership metadata but is not in its manifest. */
export type UnlistedResource = {
	readonly address: string;
	readonly apiVersion: string;
	readonly kind: string;
	readonly namespace: string | null;
	readonly name: string;
	readonly live: JsonValue;
};

const hasController = (metadata: Readonly<Record<string, unknown>>): boolean => Array.isArray(metadata['ownerReferences']) && metadata['ownerReferences'].some(reference => isApiObject(reference) && reference['controller'] === true);

/**
 * Finds owned resources that are neither in the manifest nor hooks.
 *
 * Resources with a controller, such as Pods and ReplicaSets, are skipped because they only inherit the metadata.
 */
export const findUnlistedResources = (ownedResources: readonly JsonValue[], storedAddresses: ReadonlySet<string>): readonly UnlistedResource[] => ownedResources.filter(object => isMapping(object)).flatMap(object => {
	const metadata = getObjectField(object, 'metadata');
	const identity = {
		apiVersion: getStringField(object, 'apiVersion') ?? '',
		kind: getStringField(object, 'kind') ?? '',
		namespace: getStringField(metadata, 'namespace'),
		name: getStringField(metadata, 'name') ?? '',
	};
	const address = formatResourceAddress(identity);
	return storedAddresses.has(address) || hasController(metadata) ? [] : [{...identity, address, live: object}];
});
