import type {ObjectName} from '../../core/manifest/address.ts';
import {toKnown, notRequested, toUnknown, type MaybeKnown} from '../../core/problem/known.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Redactor} from '../../core/redact/redactor.ts';
import type {Cluster, ResourceLookup} from '../../ports/cluster.ts';

type AddressedResource = ObjectName & {readonly address: string};

const toKnownResource = (response: Result<ResourceLookup>, {kind}: AddressedResource): MaybeKnown<JsonValue> => {
	if (!response.ok) {
		return toUnknown(response.problem, `get ${kind}`);
	}

	switch (response.value.found) {
		case 'here': {
			return toKnown(response.value.value);
		}

		case 'absent': {
			return toKnown(null);
		}

		case 'unseen': {
			return notRequested;
		}
	}
};

/**
 * Reads live resources, keyed by address, and registers their secrets with the redactor. A resource that cannot be read
 * is unknown, never absent.
 */
export const readResourcesByAddress = async (objects: readonly AddressedResource[], cluster: Cluster, redactor: Redactor, signal: AbortSignal): Promise<ReadonlyMap<string, MaybeKnown<JsonValue>>> => {
	const responses = await cluster.read(objects, signal);
	const live = new Map(objects.map((object, index) => [object.address, toKnownResource(responses[index]!, object)] as const));
	for (const found of live.values()) {
		if (found.known && found.value !== null) {
			redactor.learnJson(found.value);
		}
	}

	return live;
};
