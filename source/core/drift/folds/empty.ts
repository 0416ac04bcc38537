import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Fold} from '../fold.ts';
import type {Segment} from '../path.ts';
import {isLeftOut} from './shapes/is-empty.ts';
import {placeOf} from './shapes/place-of.ts';

const isBlank = (value: JsonValue): boolean => value === null || value === '' || (isList(value) && value.length === 0) || (isMapping(value) && Object.keys(value).length === 0);

/** In a string map, an explicit null is not the same as a missing key. */
const isStoredNull = (holder: JsonValue, key: Segment | undefined): boolean => typeof key === 'string' && isMapping(holder) && Object.hasOwn(holder, key) && holder[key] === null;

const wordFor = (value: JsonValue): string => value === '' ? 'an empty string' : (isBlank(value) ? 'an empty value' : 'this value');

/**
 * Ignores values that the API server treats as unset: null and, in non-pointer fields, Go zero values such as `[]`,
 * `{}`, `""`, `false` and `0`. For example, it drops `readOnly: false` but keeps `automountServiceAccountToken: false`.
 *
 * In labels, annotations and ConfigMap or Secret data, null becomes an empty string. Verified on Kubernetes 1.37.2.
 */
export const empty: Fold = {
	code: 'empty',
	kind: 'meaning',
	reason({path, stored, live}, context) {
		const place = placeOf(context.group, context.kind, context.shape);
		if (place === null || place.part === 'item') {
			return null;
		}

		if (place.part === 'entry') {
			const isText = place.shape.value.form === 'scalar' || place.shape.value.form === 'bytes';
			const isEmptyLive = live === '' || isStoredNull(context.liveParent, path.at(-1));
			const isEmptyStored = stored === '' || isStoredNull(context.storedParent, path.at(-1));
			return isText && isEmptyLive && isEmptyStored ? 'the API server stores null as an empty string in this field' : null;
		}

		return isLeftOut(place.shape, stored) && isLeftOut(place.shape, live)
			? `the API server treats ${wordFor(isBlank(stored) ? live : stored)} the same as an omitted field`
			: null;
	},
};
