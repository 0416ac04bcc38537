import {joinWithAnd} from '../ledger/words.ts';
import {createEvidence} from './evidence.ts';
import type {Evidence, Facts, SameNameRelease} from './types.ts';

const maxListedLocations = 5;

const formatReleaseLocation = ({namespace, driver}: SameNameRelease): string => `${namespace === null ? 'no namespace' : `namespace ${namespace}`}${driver === 'secret' ? '' : ` as ${driver === 'configmap' ? 'ConfigMaps' : driver}`}`;

/** Returns releases of the same name in other namespaces or storage drivers. Empty if that was not checked. */
export const getSameNameReleases = ({elsewhere}: Pick<Facts, 'elsewhere'>): readonly SameNameRelease[] => elsewhere.known ? elsewhere.value : [];

/** Example: `namespace staging and namespace shop as ConfigMaps`. */
export const formatSameNameLocations = (facts: Pick<Facts, 'elsewhere'>): string => {
	const locations = getSameNameReleases(facts).map(found => formatReleaseLocation(found));
	return joinWithAnd(locations.length > maxListedLocations ? [...locations.slice(0, maxListedLocations), `${locations.length - maxListedLocations} more`] : locations);
};

/** Reports where else the release name exists, or which permission is missing to check that. */
export const buildSameNameEvidence = (facts: Pick<Facts, 'elsewhere' | 'release'>): readonly Evidence[] => {
	const {elsewhere, release} = facts;
	const where = 'other namespaces and drivers';
	if (!elsewhere.known) {
		return [{
			what: `whether release ${release.name} exists elsewhere${elsewhere.verb === undefined ? '' : ` (missing permission: ${elsewhere.verb})`}`, where, seen: false, revision: null,
		}];
	}

	return elsewhere.value.length === 0
		? [createEvidence(`release ${release.name} was not found in any other location that was checked`, where)]
		: elsewhere.value.slice(0, maxListedLocations).map(found => createEvidence(`release ${release.name} exists in ${formatReleaseLocation(found)}${found.revision === null ? '' : `: revision ${found.revision}, ${found.status ?? 'no status'}`}`, where));
};
