import type {Leaving, OwnedObject} from '../ownership/types.ts';
import {seenAt} from './evidence.ts';
import {leavingWords} from './surroundings-evidence.ts';
import type {Evidence, Facts} from './types.ts';

const most = 4;

/** A resource that is being deleted, found through the manifest or its Helm ownership metadata. */
type LeavingObject = Pick<OwnedObject, 'address' | 'kind' | 'name'> & {readonly leaving: Leaving};

/** Returns the release's terminating resources. Empty if live resources were not read. */
export const leavingOwned = ({ownership, remains}: Pick<Facts, 'ownership' | 'remains'>): readonly LeavingObject[] => [
	...(ownership.known ? ownership.value : []),
	...(remains.known ? remains.value : []),
].flatMap(({address, kind, name, leaving}) => leaving === null
	? []
	: [{
		address, kind, name, leaving,
	}]);

export const finalizersOf = (objects: readonly LeavingObject[]): readonly string[] => [...new Set(objects.flatMap(({leaving}) => leaving.finalizers))];

export const holderAtWork = (holders: string): string => `a running controller for ${holders}, which removes the finalizer after cleanup`;

export const leftEvidence = (facts: Pick<Facts, 'ownership' | 'remains'>): readonly Evidence[] => {
	const objects = leavingOwned(facts);
	return [
		...objects.slice(0, most).map(({address, kind, name, leaving}): Evidence => seenAt(`${kind}/${name} is ${leavingWords(leaving)}`, address)),
		...(objects.length > most
			? [seenAt(`${objects.length - most} more resources are being deleted`, 'live resources')]
			: []),
	];
};
