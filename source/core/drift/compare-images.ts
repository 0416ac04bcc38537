import type {JsonValue} from '../record/types.ts';
import {lookupSegment, lookupField} from './fields/steps.ts';
import {listNamedItemPaths, getPodSpecPath} from './next/pod-spec.ts';
import type {ObjectDrift} from './types.ts';

/** A container's stored and live image. `live` is null if the resource or container is missing or unreadable. */
export type LiveImageComparison = {
	readonly address: string;
	readonly container: string;
	readonly stored: string;
	readonly live: string | null;
};

const getContainerImage = (container: JsonValue): string | null => {
	const image = lookupSegment(container, 'image')?.value ?? null;
	return typeof image === 'string' ? image : null;
};

/** Maps container names to images, including init containers. */
const getImagesByContainer = (object: JsonValue): ReadonlyMap<string, string> => {
	const spec = getPodSpecPath(object);
	const paths = spec === null ? [] : ['initContainers', 'containers'].flatMap(list => listNamedItemPaths(object, [...spec, list]));
	return new Map(paths.flatMap(path => {
		const container = lookupField(object, path)?.value ?? null;
		const [name, image] = [lookupSegment(container, 'name')?.value ?? null, getContainerImage(container)];
		return typeof name === 'string' && image !== null ? [[name, image] as const] : [];
	}));
};

export const compareLiveImages = (objects: ReadonlyArray<Pick<ObjectDrift, 'address' | 'document' | 'live'>>): readonly LiveImageComparison[] => objects.flatMap(({address, document, live}) => {
	const stored = getImagesByContainer(document?.value ?? null);
	const liveImages = stored.size === 0 ? new Map<string, string>() : getImagesByContainer(live);
	return [...stored].map(([container, image]) => ({
		address,
		container,
		stored: image,
		live: liveImages.get(container) ?? null,
	}));
});
