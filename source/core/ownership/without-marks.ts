import {releaseNameAnnotation, releaseNamespaceAnnotation} from '../drift/desired.ts';
import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';

/**
 * Returns a copy without Helm's release annotations, to determine who would own the resource after they are removed.
 */
export const stripReleaseAnnotations = (live: JsonValue): JsonValue => {
	const metadata = isMapping(live) ? live['metadata'] : undefined;
	const annotations = isMapping(metadata) ? metadata['annotations'] : undefined;
	if (!isMapping(live) || !isMapping(metadata) || !isMapping(annotations)) {
		return live;
	}

	const kept = Object.entries(annotations).filter(([key]) => key !== releaseNameAnnotation && key !== releaseNamespaceAnnotation);
	return {...live, metadata: {...metadata, annotations: Object.fromEntries(kept)}};
};
