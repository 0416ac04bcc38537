import {stepInto, valueAt} from '../../drift/fields/steps.ts';
import {podSpecOf} from '../../drift/next/pod-spec.ts';
import type {Known} from '../../problem/known.ts';
import {isList} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {PlannedImage} from '../types.ts';

/**
 * Images used by a namespace's pods and ReplicaSets. `whole` means that both lists are complete, so any other image is
 * unused.
 */
export type RunningImages = {readonly pods: ReadonlySet<string>; readonly replicaSets: ReadonlySet<string>; readonly whole: boolean};

/** Includes init containers. */
export const imagesOf = (object: JsonValue): readonly string[] => {
	const spec = podSpecOf(object);
	return spec === null
		? []
		: ['initContainers', 'containers'].flatMap(list => {
			const found = valueAt(object, [...spec, list])?.value ?? null;
			return isList(found) ? found.map(container => stepInto(container, 'image')?.value ?? null).filter(image => typeof image === 'string') : [];
		});
};

/**
 * Reports whether each image of the target revision is still used in the namespace. Registries are not queried, so this
 * is the only evidence that an image is available. Includes Jobs and CronJobs but not hooks.
 */
export const plannedImages = (target: readonly JsonValue[], running: Known<RunningImages>): readonly PlannedImage[] => {
	const seen = (image: string): PlannedImage['seen'] => {
		if (!running.known) {
			return 'unknown';
		}

		const {pods, replicaSets, whole} = running.value;
		if (pods.has(image)) {
			return 'running';
		}

		return replicaSets.has(image) ? 'kept' : (whole ? 'nowhere' : 'unknown');
	};

	return [...new Set(target.flatMap(object => imagesOf(object)))].map(image => ({image, seen: seen(image)}));
};
