import {isMapping} from '../../record/json-kinds.ts';
import type {Normalizer} from '../fold.ts';
import {isApiDefault} from './defaults/is-default.ts';
import {isEquivalentToOmitted} from './shapes/is-empty.ts';
import {findSchemaNode} from './shapes/place-of.ts';

/**
 * Ignores API server defaults for fields that the manifest omits. Ownership is not checked, because a client-side apply
 * makes Helm the owner of defaulted fields too (verified on Helm 3.22.0 and 4.3.1).
 */
export const apiDefaultNormalizer: Normalizer = {
	code: 'api-default',
	kind: 'meaning',
	reason(change, context) {
		const schemaNode = change.live === null ? null : findSchemaNode(context.group, context.kind, context.shape);
		const isStored = schemaNode === null || (change.change !== 'extra' && (schemaNode.part === 'entry' ? change.stored !== null : !isEquivalentToOmitted(schemaNode.shape, change.stored)));
		if (isStored) {
			return null;
		}

		const {storedParent, liveParent} = context;
		const defaultContext = {
			stored: isMapping(storedParent) ? storedParent : {},
			live: isMapping(liveParent) ? liveParent : {},
			path: change.path,
			context,
		};
		return isApiDefault(schemaNode, change.live, defaultContext) ? 'the API server sets this default when the manifest omits the field' : null;
	},
};
