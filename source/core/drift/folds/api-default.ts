import {isMapping} from '../../record/json-kinds.ts';
import type {Fold} from '../fold.ts';
import {isDefault} from './defaults/is-default.ts';
import {isLeftOut} from './shapes/is-empty.ts';
import {placeOf} from './shapes/place-of.ts';

/**
 * Ignores API server defaults for fields that the manifest omits. Ownership is not checked, because a client-side apply
 * makes Helm the owner of defaulted fields too (verified on Helm 3.22.0 and 4.3.1).
 */
export const apiDefault: Fold = {
	code: 'api-default',
	kind: 'meaning',
	reason(change, context) {
		const place = change.live === null ? null : placeOf(context.group, context.kind, context.shape);
		const isStored = place === null || (change.change !== 'extra' && (place.part === 'entry' ? change.stored !== null : !isLeftOut(place.shape, change.stored)));
		if (isStored) {
			return null;
		}

		const {storedParent, liveParent} = context;
		const around = {
			stored: isMapping(storedParent) ? storedParent : {},
			live: isMapping(liveParent) ? liveParent : {},
			path: change.path,
			context,
		};
		return isDefault(place, change.live, around) ? 'the API server sets this default when the manifest omits the field' : null;
	},
};
