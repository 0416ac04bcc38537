import type {HealthStatus} from '../health/types.ts';
import {compareLiveImages, type LiveImageComparison} from './compare-images.ts';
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
	readonly images: readonly LiveImageComparison[];
	/** Whether every resource matches and is ready. `unknown` if that depends on something that could not be read. */
	readonly whole: 'yes' | 'no' | 'unknown';
};

type ComparedResource = Pick<ObjectDrift, 'address' | 'state' | 'health' | 'document' | 'live'>;

const getHealthStatus = ({health}: ComparedResource): HealthStatus => health?.status ?? 'unknown';

const checkFullyLive = (listed: readonly ComparedResource[]): MatchScore['whole'] => {
	const isDriftedOrUnhealthy = (object: ComparedResource): boolean => (object.state !== 'equal' && object.state !== 'unknown') || ['progressing', 'failed'].includes(getHealthStatus(object));
	if (listed.length === 0 || listed.some(object => isDriftedOrUnhealthy(object))) {
		return 'no';
	}

	return listed.every(object => object.state === 'equal' && getHealthStatus(object) === 'ready') ? 'yes' : 'unknown';
};

/**
 * Scores how much of a revision is live. Resources that are not in its manifest are not counted.
 *
 * An empty manifest never counts as fully live, because there is nothing to verify.
 */
export const computeMatchScore = (revision: number, compared: readonly ComparedResource[]): MatchScore => {
	const listed = compared.filter(({state}) => state !== 'unlisted');
	const filterByState = (...states: ReadonlyArray<ComparedResource['state']>): readonly ComparedResource[] => listed.filter(({state}) => states.includes(state));
	const equal = filterByState('equal');
	return {
		revision,
		objects: listed.length,
		equal: equal.length,
		differs: filterByState('differs', 'foreign').length,
		missing: filterByState('missing').length,
		unknown: filterByState('unknown').length,
		ready: listed.filter(object => getHealthStatus(object) === 'ready').length,
		equalTo: equal.map(({address}) => address),
		images: compareLiveImages(listed),
		whole: checkFullyLive(listed),
	};
};
