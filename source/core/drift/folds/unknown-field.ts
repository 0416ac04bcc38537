import type {Fold} from '../fold.ts';
import {isTabled, rootTypeOf} from './shapes/kinds.ts';
import {hasField, placeOf} from './shapes/place-of.ts';

/**
 * Ignores stored fields that are not in the schema, often because of wrong indentation. With client-side apply, the API
 * server drops them with a warning and Helm continues. Server-side apply rejects them (verified on Helm 3.22.0 and
 * 4.3.1).
 *
 * Applies to the API versions in the Kubernetes 1.37.2 schema, and to the metadata of any resource.
 */
export const unknownField: Fold = {
	code: 'unknown-field',
	kind: 'meaning',
	reason({change}, {group, apiVersion, kind, shape}) {
		const name = shape.at(-1);
		if (change !== 'missing' || name === undefined || name === '[]') {
			return null;
		}

		const above = shape.slice(0, -1);
		const holder = above.length === 0 ? null : placeOf(group, kind, above)?.shape.value ?? null;
		const type = above.length === 0 ? rootTypeOf(group, kind) : (holder?.form === 'struct' ? holder.type : null);
		return type !== null && (isTabled(apiVersion) || type === 'ObjectMeta') && !hasField(type, name)
			? `${kind} has no such field, so the API server drops it`
			: null;
	},
};
