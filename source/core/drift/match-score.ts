import type {HealthWord} from '../health/types.ts';
import {compareImages, type ImageMatch} from './compare-images.ts';
import type {ObjectDrift} from './types.ts';

/** How closely the live resources match one revision's manifest, and how many are ready. */
export type MatchScore = {
	readonly revision: number;
	/** The number of resources in the manifest. The other counts are subsets of it. */
	readonly objects: number;
	readonly equal: number;
	/** Resources that have drifted or are not owned by this release. */
	readonly differs: number;
	readonly missing: number;
	/** Resources that could not be read. */
	readonly unknown: number;
	readonly ready: number;
	/** The addresses of the matching resources, for comparing the scores of two revisions. */
	readonly equalTo: readonly string[];
	/** The stored and live image of every workload container. */
	readonly images: readonly ImageMatch[];
	/** Whether every resource matches and is ready. `unknown` if that depends on something that could not be read. */
	readonly whole: 'yes' | 'no' | 'unknown';
};

type Compared = Pick<ObjectDrift, 'address' | 'state' | 'health' | 'document' | 'live'>;

const wordOf = ({health}: Compared): HealthWord => health?.status ?? 'unknown';

const wholeOf = (listed: readonly Compared[]): MatchScore['whole'] => {
	const isAgainst = (object: Compared): boolean => (object.state !== 'equal' && object.state !== 'unknown') || ['progressing', 'failed'].includes(wordOf(object));
	if (listed.length === 0 || listed.some(object => isAgainst(object))) {
		return 'no';
	}

	return listed.every(object => object.state === 'equal' && wordOf(object) === 'ready') ? 'yes' : 'unknown';
};

/**
 * Scores how much of a revision is live. Resources that are not in its manifest are not counted.
 *
 * An empty manifest never counts as fully live, because there is nothing to verify.
 */
export const matchScore = (revision: number, compared: readonly Compared[]): MatchScore => {
	const listed = compared.filter(({state}) => state !== 'unlisted');
	const inState = (...states: ReadonlyArray<Compared['state']>): readonly Compared[] => listed.filter(({state}) => states.includes(state));
	const equal = inState('equal');
	return {
		revision,
		objects: listed.length,
		equal: equal.length,
		differs: inState('differs', 'foreign').length,
		missing: inState('missing').length,
		unknown: inState('unknown').length,
		ready: listed.filter(object => wordOf(object) === 'ready').length,
		equalTo: equal.map(({address}) => address),
		images: compareImages(listed),
		whole: wholeOf(listed),
	};
};
