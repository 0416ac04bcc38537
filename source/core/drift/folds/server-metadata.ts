import type {Normalizer} from '../fold.ts';

/** Excludes `resourceVersion` and `uid`, because a stale value in the manifest makes the next write fail. */
const overwrittenMetadataFields: ReadonlySet<string> = new Set(['creationTimestamp', 'generation', 'managedFields', 'selfLink']);

const serverMetadataFields: ReadonlySet<string> = new Set([...overwrittenMetadataFields, 'uid', 'resourceVersion']);

/**
 * Ignores metadata that the API server sets regardless of the manifest. It typically appears in generated manifests
 * (`creationTimestamp: null`) and exported resources.
 */
export const serverMetadataNormalizer: Normalizer = {
	code: 'server-metadata',
	kind: 'meaning',
	reason({change}, {shape}) {
		const [first, name = ''] = shape;
		return first === 'metadata' && shape.length === 2 && (change === 'extra' ? serverMetadataFields : overwrittenMetadataFields).has(name)
			? `the API server sets ${name} itself`
			: null;
	},
};
