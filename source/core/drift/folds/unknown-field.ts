import type {Normalizer} from '../fold.ts';
import {isSchemaVersion, findGoType} from './shapes/kinds.ts';
import {hasSchemaField, findSchemaNode} from './shapes/place-of.ts';

/**
 * Ignores stored fields that are not in the schema, often because of wrong indentation. With client-side apply, the API
 * server drops them with a warning and Helm continues. Server-side apply rejects them (verified on Helm 3.22.0 and
 * 4.3.1).
 *
 * Applies to the API versions in the Kubernetes 1.37.2 schema, and to the metadata of any resource.
 */
export const unknownFieldNormalizer: Normalizer = {
	code: 'unknown-field',
	kind: 'meaning',
	reason({change}, {group, apiVersion, kind, shape}) {
		const name = shape.at(-1);
		if (change !== 'missing' || name === undefined || name === '[]') {
			return null;
		}

		const parentPath = shape.slice(0, -1);
		const parentSchema = parentPath.length === 0 ? null : findSchemaNode(group, kind, parentPath)?.shape.value ?? null;
		const type = parentPath.length === 0 ? findGoType(group, kind) : (parentSchema?.form === 'struct' ? parentSchema.type : null);
		return type !== null && (isSchemaVersion(apiVersion) || type === 'ObjectMeta') && !hasSchemaField(type, name)
			? `${kind} has no such field, so the API server drops it`
			: null;
	},
};
