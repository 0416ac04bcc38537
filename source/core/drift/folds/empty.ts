import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import type {Normalizer} from '../fold.ts';
import type {FieldPathSegment} from '../path.ts';
import {isEquivalentToOmitted} from './shapes/is-empty.ts';
import {findSchemaNode} from './shapes/place-of.ts';

const isEmptyValue = (value: JsonValue): boolean => value === null || value === '' || (isList(value) && value.length === 0) || (isMapping(value) && Object.keys(value).length === 0);

/** In a string map, an explicit null is not the same as a missing key. */
const isExplicitNull = (parent: JsonValue, key: FieldPathSegment | undefined): boolean => typeof key === 'string' && isMapping(parent) && Object.hasOwn(parent, key) && parent[key] === null;

const describeEmptyValue = (value: JsonValue): string => value === '' ? 'an empty string' : (isEmptyValue(value) ? 'an empty value' : 'this value');

/**
 * Ignores values that the API server treats as unset: null and, in non-pointer fields, Go zero values such as `[]`,
 * `{}`, `""`, `false` and `0`. For example, it drops `readOnly: false` but keeps `automountServiceAccountToken: false`.
 *
 * In labels, annotations and ConfigMap or Secret data, null becomes an empty string. Verified on Kubernetes 1.37.2.
 */
export const emptyValueNormalizer: Normalizer = {
	code: 'empty',
	kind: 'meaning',
	reason({path, stored, live}, context) {
		const schemaNode = findSchemaNode(context.group, context.kind, context.shape);
		if (schemaNode === null || schemaNode.part === 'item') {
			return null;
		}

		if (schemaNode.part === 'entry') {
			const isStringMap = schemaNode.shape.value.form === 'scalar' || schemaNode.shape.value.form === 'bytes';
			const isEmptyLive = live === '' || isExplicitNull(context.liveParent, path.at(-1));
			const isEmptyStored = stored === '' || isExplicitNull(context.storedParent, path.at(-1));
			return isStringMap && isEmptyLive && isEmptyStored ? 'the API server stores null as an empty string in this field' : null;
		}

		return isEquivalentToOmitted(schemaNode.shape, stored) && isEquivalentToOmitted(schemaNode.shape, live)
			? `the API server treats ${describeEmptyValue(isEmptyValue(stored) ? live : stored)} the same as an omitted field`
			: null;
	},
};
