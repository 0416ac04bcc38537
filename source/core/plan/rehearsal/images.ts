import {lookupSegment, lookupField} from '../../drift/fields/steps.ts';
import {getPodSpecPath} from '../../drift/next/pod-spec.ts';
import type {MaybeKnown} from '../../problem/known.ts';
import {isList} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {PlannedImage} from '../types.ts';

/**
 * Images used by a namespace's pods and ReplicaSets. `whole` means that both lists are complete, so any other image is
 * unused.
 */
export type RunningImages = {readonly pods: ReadonlySet<string>; readonly replicaSets: ReadonlySet<string>; readonly whole: boolean};

/** Includes init containers. */
export const listWorkloadImages = (object: JsonValue): readonly string[] => {
	const spec = getPodSpecPath(object);
	return spec === null
		? []
		: ['initContainers', 'containers'].flatMap(list => {
			const found = lookupField(object, [...spec, list])?.value ?? null;
			return isList(found) ? found.map(container => lookupSegment(container, 'image')?.value ?? null).filter(image => typeof image === 'string') : [];
		});
};

/**
 * Reports whether each image of the target revision is still used in the namespace. Registries are not queried, so this
 * is the only evidence that an image is available. Includes Jobs and CronJobs but not hooks.
 */
export const findImageUsage = (target: readonly JsonValue[], running: MaybeKnown<RunningImages>): readonly PlannedImage[] => {
	const getUsage = (image: string): PlannedImage['seen'] => {
		if (!running.known) {
			return 'unknown';
		}

		const {pods, replicaSets, whole: isComplete} = running.value;
		if (pods.has(image)) {
			return 'running';
		}

		return replicaSets.has(image) ? 'kept' : (isComplete ? 'nowhere' : 'unknown');
	};

	return [...new Set(target.flatMap(object => listWorkloadImages(object)))].map(image => ({image, seen: getUsage(image)}));
};
