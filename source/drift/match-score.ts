import type {HealthStatus} from '../health/types.ts';
import {lookupField, lookupSegment} from '../shared/field-path.ts';
import {getStringField, type JsonValue} from '../shared/json.ts';
import {listContainerPaths} from './predict/documents.ts';
import type {ObjectDrift} from './types.ts';

/** A container's stored and live image. `live` is null if the resource or container is missing or unreadable. */
type LiveImageComparison = {
	readonly address: string;
	readonly container: string;
	readonly stored: string;
	readonly live: string | null;
};

/** Maps container names to images, including init containers. */
const getImagesByContainer = (object: JsonValue): ReadonlyMap<string, string> => {
	const paths = listContainerPaths(object, ['initContainers', 'containers']);
	return new Map(
		paths.flatMap(path => {
			const container = lookupField(object, path)?.value ?? null;
			const [name, image] = [lookupSegment(container, 'name')?.value ?? null, getStringField(container, 'image')];
			return typeof name === 'string' && image !== null ? [[name, image] as const] : [];
		}),
	);
};

const compareLiveImages = (
	objects: ReadonlyArray<Pick<ObjectDrift, 'address' | 'document' | 'live'>>,
): readonly LiveImageComparison[] =>
	objects.flatMap(({address, document, live}) => {
		const stored = getImagesByContainer(document?.value ?? null);
		const liveImages = getImagesByContainer(live);
		return [...stored].map(([container, image]) => ({
			address,
			container,
			stored: image,
			live: liveImages.get(container) ?? null,
		}));
	});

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
	const isDriftedOrUnhealthy = (object: ComparedResource): boolean =>
		(object.state !== 'equal' && object.state !== 'unknown') ||
		['progressing', 'failed'].includes(getHealthStatus(object));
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
	const filterByState = (...states: ReadonlyArray<ComparedResource['state']>): readonly ComparedResource[] =>
		listed.filter(({state}) => states.includes(state));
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
