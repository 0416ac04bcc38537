import {addressOf} from '../manifest/address.ts';
import {isApiObject, objectAt, textAt} from '../object/api-value.ts';
import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';

/** A live resource that has the release's ownership metadata but is not in its manifest. */
export type Unlisted = {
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
export const unlistedObjects = (marked: readonly JsonValue[], listed: ReadonlySet<string>): readonly Unlisted[] => marked.filter(object => isMapping(object)).flatMap(object => {
	const metadata = objectAt(object, 'metadata');
	const named = {
		apiVersion: textAt(object, 'apiVersion') ?? '',
		kind: textAt(object, 'kind') ?? '',
		namespace: textAt(metadata, 'namespace'),
		name: textAt(metadata, 'name') ?? '',
	};
	const address = addressOf(named);
	return listed.has(address) || hasController(metadata) ? [] : [{...named, address, live: object}];
});
