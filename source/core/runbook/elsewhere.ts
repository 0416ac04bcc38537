import {joinAnd} from '../ledger/words.ts';
import {seenAt} from './evidence.ts';
import type {Evidence, Facts, SameName} from './types.ts';

const most = 5;

const placeOf = ({namespace, driver}: SameName): string => `${namespace === null ? 'no namespace' : `namespace ${namespace}`}${driver === 'secret' ? '' : ` as ${driver === 'configmap' ? 'ConfigMaps' : driver}`}`;

/** Returns releases of the same name in other namespaces or storage drivers. Empty if that was not checked. */
export const elsewhereOf = ({elsewhere}: Pick<Facts, 'elsewhere'>): readonly SameName[] => elsewhere.known ? elsewhere.value : [];

/** Example: `namespace staging and namespace shop as ConfigMaps`. */
export const placesInWords = (facts: Pick<Facts, 'elsewhere'>): string => {
	const places = elsewhereOf(facts).map(found => placeOf(found));
	return joinAnd(places.length > most ? [...places.slice(0, most), `${places.length - most} more`] : places);
};

/** Reports where else the release name exists, or which permission is missing to check that. */
export const elsewhereEvidence = (facts: Pick<Facts, 'elsewhere' | 'release'>): readonly Evidence[] => {
	const {elsewhere, release} = facts;
	const where = 'other namespaces and drivers';
	if (!elsewhere.known) {
		return [{
			what: `whether release ${release.name} exists elsewhere${elsewhere.verb === undefined ? '' : ` (missing permission: ${elsewhere.verb})`}`, where, seen: false, revision: null,
		}];
	}

	return elsewhere.value.length === 0
		? [seenAt(`release ${release.name} was not found in any other location that was checked`, where)]
		: elsewhere.value.slice(0, most).map(found => seenAt(`release ${release.name} exists in ${placeOf(found)}${found.revision === null ? '' : `: revision ${found.revision}, ${found.status ?? 'no status'}`}`, where));
};
