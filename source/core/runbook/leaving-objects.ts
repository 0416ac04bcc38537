import type {PendingDeletion, OwnedObject} from '../ownership/types.ts';
import {createEvidence} from './evidence.ts';
import {describeTermination} from './surroundings-evidence.ts';
import type {Evidence, Facts} from './types.ts';

const maxListedTerminatingResources = 4;

/** A resource that is being deleted, found through the manifest or its Helm ownership metadata. */
type TerminatingResource = Pick<OwnedObject, 'address' | 'kind' | 'name'> & {readonly deletion: PendingDeletion};

/** Returns the release's terminating resources. Empty if live resources were not read. */
export const findTerminatingResources = ({ownership, leftovers: remains}: Pick<Facts, 'ownership' | 'leftovers'>): readonly TerminatingResource[] => [
	...(ownership.known ? ownership.value : []),
	...(remains.known ? remains.value : []),
].flatMap(({address, kind, name, deletion}) => deletion === null
	? []
	: [{
		address, kind, name, deletion,
	}]);

export const listUniqueFinalizers = (objects: readonly TerminatingResource[]): readonly string[] => [...new Set(objects.flatMap(({deletion}) => deletion.finalizers))];

export const describeFinalizerWait = (finalizerNames: string): string => `a running controller for ${finalizerNames}, which removes the finalizer after cleanup`;

export const buildTerminatingEvidence = (facts: Pick<Facts, 'ownership' | 'leftovers'>): readonly Evidence[] => {
	const objects = findTerminatingResources(facts);
	return [
		...objects.slice(0, maxListedTerminatingResources).map(({address, kind, name, deletion}): Evidence => createEvidence(`${kind}/${name} is ${describeTermination(deletion)}`, address)),
		...(objects.length > maxListedTerminatingResources
			? [createEvidence(`${objects.length - maxListedTerminatingResources} more resources are being deleted`, 'live resources')]
			: []),
	];
};
