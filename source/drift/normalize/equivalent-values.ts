import {Buffer} from 'node:buffer';
import {isSameQuantity, parseQuantity, roundUpToMilli} from '../../kubernetes/quantity.ts';
import {decodeBase64} from '../../release/record/base64.ts';
import {formatPathScalar, type FieldPathSegment} from '../../shared/field-path.ts';
import {getChildMapping, isEmptyMapping, isList, isMapping, type JsonValue} from '../../shared/json.ts';
import {findSchemaNode, isEquivalentToOmitted} from '../schema/lookup.ts';
import type {Normalizer, NormalizerContext} from '../normalizer.ts';

const tryDecodeBase64 = (value: JsonValue): Uint8Array | null => {
	const decoded = typeof value === 'string' ? decodeBase64(value) : null;
	return decoded?.ok === true ? decoded.bytes : null;
};

/** Ignores line breaks in base64, which the API server re-encodes on one line (verified on Kubernetes 1.37.2). */
export const base64Normalizer: Normalizer = {
	code: 'base64',
	kind: 'meaning',
	reason({change, before, after}, {group, kind, shape}) {
		const schemaNode = findSchemaNode(group, kind, shape);
		if (schemaNode?.shape.value.form !== 'bytes' || change !== 'changed') {
			return null;
		}

		const [storedBytes, liveBytes] = [tryDecodeBase64(before), tryDecodeBase64(after)];
		return storedBytes !== null && liveBytes !== null && Buffer.compare(storedBytes, liveBytes) === 0
			? 'the base64 values differ only in line breaks'
			: null;
	},
};

const isEmptyValue = (value: JsonValue): boolean =>
	value === null || value === '' || (isList(value) && value.length === 0) || isEmptyMapping(value);

/** In a string map, an explicit null is not the same as a missing key. */
const isExplicitNull = (parent: JsonValue, key: FieldPathSegment | undefined): boolean =>
	typeof key === 'string' && isMapping(parent) && Object.hasOwn(parent, key) && parent[key] === null;

const describeEmptyValue = (value: JsonValue): string =>
	value === '' ? 'an empty string' : isEmptyValue(value) ? 'an empty value' : 'this value';

/**
 * Ignores values that the API server treats as unset: null and, in non-pointer fields, Go zero values such as `[]`,
 * `{}`, `""`, `false` and `0`. For example, it drops `readOnly: false` but keeps `automountServiceAccountToken: false`.
 *
 * In labels, annotations and ConfigMap or Secret data, null becomes an empty string. Verified on Kubernetes 1.37.2.
 */
export const emptyValueNormalizer: Normalizer = {
	code: 'empty',
	kind: 'meaning',
	reason({path, before, after}, context) {
		const schemaNode = findSchemaNode(context.group, context.kind, context.shape);
		if (schemaNode === null || schemaNode.part === 'item') {
			return null;
		}

		if (schemaNode.part === 'entry') {
			const isStringMap = schemaNode.shape.value.form === 'scalar' || schemaNode.shape.value.form === 'bytes';
			const isEmptyLive = after === '' || isExplicitNull(context.liveParent, path.at(-1));
			const isEmptyStored = before === '' || isExplicitNull(context.storedParent, path.at(-1));
			return isStringMap && isEmptyLive && isEmptyStored
				? 'the API server stores null as an empty string in this field'
				: null;
		}

		return isEquivalentToOmitted(schemaNode.shape, before) && isEquivalentToOmitted(schemaNode.shape, after)
			? `the API server treats ${describeEmptyValue(isEmptyValue(before) ? after : before)} the same as an omitted field`
			: null;
	},
};

const toNumericString = (value: JsonValue): string | null =>
	typeof value === 'number' || (typeof value === 'string' && /^(?:0|[1-9]\d*)$/u.test(value)) ? String(value) : null;

/**
 * Treats `80` and `"80"` as equal in IntOrString fields such as `targetPort` and `maxSurge`. This is unambiguous,
 * because a number is not a valid port name.
 */
export const intOrStringNormalizer: Normalizer = {
	code: 'int-or-string',
	kind: 'meaning',
	reason({change, before, after}, {group, kind, shape}) {
		const schemaNode = findSchemaNode(group, kind, shape);
		const number = toNumericString(before);
		return schemaNode?.shape.value.form === 'intOrString' &&
			change === 'changed' &&
			number !== null &&
			number === toNumericString(after)
			? `this field treats ${number} the same with or without quotes`
			: null;
	},
};

const portGoTypes: ReadonlySet<string> = new Set([
	'ContainerPort',
	'ServicePort',
	'EndpointPort',
	'EndpointPort@discovery',
	'NetworkPolicyPort',
]);

/** The port protocol defaults to TCP in containers, Services, endpoints and NetworkPolicies. */
export const protocolNormalizer: Normalizer = {
	code: 'protocol',
	kind: 'meaning',
	reason({change, before, after}, {group, kind, shape}) {
		const schemaNode = after === 'TCP' ? findSchemaNode(group, kind, shape) : null;
		return schemaNode?.part === 'field' &&
			schemaNode.field === 'protocol' &&
			portGoTypes.has(schemaNode.type) &&
			(change === 'added' || isEquivalentToOmitted(schemaNode.shape, before))
			? 'the port protocol defaults to TCP'
			: null;
	},
};

/** In custom resources, only requests and limits are assumed to be quantities. Other values may be plain strings. */
const isRequestOrLimitPath = (shape: readonly string[]): boolean =>
	shape.at(-3) === 'resources' && (shape.at(-2) === 'requests' || shape.at(-2) === 'limits');

const roundsTo = (stored: JsonValue, live: JsonValue): boolean => {
	const amount = parseQuantity(stored);
	return amount !== null && roundUpToMilli(amount) === parseQuantity(live);
};

/**
 * Ignores equivalent quantities, which the API server canonicalizes (`0.1` to `100m`, `1024Mi` to `1Gi`). Applies only
 * to quantity fields: in a ConfigMap, `1000m` is just a string.
 */
export const quantityNormalizer: Normalizer = {
	code: 'quantity',
	kind: 'meaning',
	reason({change, before, after}, {group, kind, shape}) {
		const schemaNode = findSchemaNode(group, kind, shape);
		const isQuantity =
			schemaNode === null ? isRequestOrLimitPath(shape) : schemaNode.shape.value.form === 'quantity';
		if (!isQuantity || change !== 'changed') {
			return null;
		}

		if (isSameQuantity(before, after)) {
			return `${formatPathScalar(before)} and ${formatPathScalar(after)} are the same quantity`;
		}

		return schemaNode?.part === 'entry' && roundsTo(before, after)
			? `the API server rounds ${formatPathScalar(before)} up to ${formatPathScalar(after)} (precision is limited to 1m)`
			: null;
	},
};

/** Whether a `stringData` value equals the decoded live `data` value with the same key. */
const matchesLiveSecretData = (key: string, {desired, live}: NormalizerContext): boolean => {
	const [plainValues, data] = [getChildMapping(desired, 'stringData'), getChildMapping(live, 'data')];
	const text = Object.hasOwn(plainValues, key) ? (plainValues[key] ?? '') : null;
	const encoded = Object.hasOwn(data, key) ? data[key]! : null;
	const decoded = typeof encoded === 'string' ? decodeBase64(encoded) : null;
	return typeof text === 'string' && decoded?.ok === true && Buffer.compare(Buffer.from(text), decoded.bytes) === 0;
};

/**
 * Ignores `stringData` values that match the live `data`. The API server encodes `stringData` into
 * `data`, overriding keys of the same name, and then discards it (verified on Kubernetes 1.37.2).
 */
export const stringDataNormalizer: Normalizer = {
	code: 'string-data',
	kind: 'meaning',
	reason(change, context) {
		const [top, key] = context.shape;
		if (
			context.group !== '' ||
			context.kind !== 'Secret' ||
			(top !== 'stringData' && top !== 'data') ||
			context.shape.length > 2
		) {
			return null;
		}

		const value = top === 'stringData' ? change.before : change.after;
		const keys = key === undefined ? (isMapping(value) ? Object.keys(value) : []) : [key];
		const isMatch =
			keys.every(name => matchesLiveSecretData(name, context)) &&
			(keys.length > 0 || (top === 'stringData' && change.change === 'removed'));
		return isMatch ? 'the API server stores stringData as base64-encoded data' : null;
	},
};
