import {textAt} from '../../kubernetes/fields.ts';
import {getImmutableFields} from '../../kubernetes/immutable-fields.ts';
import {parseQuantity} from '../../kubernetes/quantity.ts';
import {
	formatFieldPath,
	isPathPrefix,
	lookupField,
	lookupSegment,
	type FieldLookup,
	type FieldPath,
} from '../../shared/field-path.ts';
import {asList, asMapping, getOwnField, isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import {getPodSpecPath, listContainerPaths, listNamedItemPaths} from './documents.ts';

type ValueAfterApply = (path: FieldPath) => FieldLookup;

/** Returns why the API server would reject the result of the apply, or null. */
type Validator = (valueAfterApply: ValueAfterApply, live: JsonValue, desired: JsonValue) => string | null;

const formatImmutableError = (path: FieldPath): string =>
	`${formatFieldPath(path)} is immutable and the live value differs. Delete and recreate the resource to change it.`;

/**
 * Returns an error message if the apply would change any immutable field, which fails the whole resource. Such a field
 * can drift only if the resource was deleted and recreated.
 */
export const validateImmutableFields = (desired: JsonValue, live: JsonValue): string | null => {
	const found = getImmutableFields(textAt(desired, 'kind') ?? '')
		.plain.map(text => text.split('.'))
		.find(path => {
			const [desiredField, liveField] = [lookupField(desired, path), lookupField(live, path)];
			return (
				(desiredField?.value ?? null) !== null &&
				liveField !== null &&
				!isJsonEqual(desiredField!.value, liveField.value)
			);
		});
	return found === undefined ? null : formatImmutableError(found);
};

const isImmutableData = (live: JsonValue, path: FieldPath): boolean =>
	isMapping(live) &&
	live['immutable'] === true &&
	typeof path[0] === 'string' &&
	['data', 'binaryData', 'stringData', 'immutable'].includes(path[0]);

/**
 * Returns an error message if reverting one difference to `after` would change an immutable field. Also covers fields
 * that contain API defaults, and the data of immutable ConfigMaps and Secrets.
 */
export const validateImmutableChange = (
	desired: JsonValue,
	live: JsonValue,
	path: FieldPath,
	after: FieldLookup,
): string | null => {
	const {plain, deep} = getImmutableFields(textAt(desired, 'kind') ?? '');
	const ancestor = [...plain, ...deep]
		.map(text => text.split('.'))
		.find(immutablePath => isPathPrefix(immutablePath, path));
	if (ancestor !== undefined && (after !== null || deep.includes(ancestor.join('.')))) {
		return formatImmutableError(ancestor);
	}

	return isImmutableData(live, path)
		? 'The live resource has immutable: true. Delete and recreate it to change its data.'
		: null;
};

/**
 * Returns an error message if a container's request would exceed its limit after the apply. This happens when the
 * manifest sets one of them and the other was set manually.
 *
 * Verified on Helm 3.22.0 and 4.3.1: `must be less than or equal to memory limit of 64Mi`.
 */
export const validateResourceRequests: Validator = (valueAfterApply, live, desired) => {
	for (const container of listContainerPaths(desired)) {
		const limits = [...container, 'resources', 'limits'];
		for (const name of new Set([...listKeysAtPath(desired, limits), ...listKeysAtPath(live, limits)])) {
			const [request, limit] = [
				[...container, 'resources', 'requests', name],
				[...limits, name],
			].map(path => parseQuantity(valueAfterApply(path)?.value ?? null));
			if (typeof request === 'bigint' && typeof limit === 'bigint' && request > limit) {
				return `${formatFieldPath(container)} would request more ${name} than its limit, which the API server rejects.`;
			}
		}
	}

	return null;
};

const getListAtPath = (document: JsonValue, path: FieldPath): readonly JsonValue[] =>
	asList(lookupField(document, path)?.value);

const toPortSegment = (port: JsonValue) => ({
	keys: [
		['port', lookupSegment(port, 'port')?.value ?? null] as const,
		['protocol', lookupSegment(port, 'protocol')?.value ?? 'TCP'] as const,
	],
});

const toPortPath = (port: JsonValue): FieldPath => ['spec', 'ports', toPortSegment(port)];

/**
 * Service ports are merged by number, so a manually renumbered port remains next to the stored one. The API server
 * rejects the result if a port is unnamed or if two ports share a name or a node port.
 *
 * Verified on Helm 3.22.0 and 4.3.1: `spec.ports[1].name: Duplicate value: "http"` and `spec.ports[0].name: Required
 * value`.
 */
const validateServicePorts: Validator = (valueAfterApply, live, desired) => {
	const desiredPorts = getListAtPath(desired, ['spec', 'ports']);
	const liveOnlyPorts = getListAtPath(live, ['spec', 'ports']).filter(
		port => lookupField(desired, toPortPath(port)) === null && valueAfterApply(toPortPath(port)) !== null,
	);
	const addsPort = desiredPorts.some(port => lookupField(live, toPortPath(port)) === null);
	if (!addsPort || liveOnlyPorts.length === 0) {
		return null;
	}

	const all = [...desiredPorts, ...liveOnlyPorts].map(port => ({
		name: valueAfterApply([...toPortPath(port), 'name'])?.value ?? null,
		node: valueAfterApply([...toPortPath(port), 'nodePort'])?.value ?? null,
		number: lookupSegment(port, 'port')?.value ?? null,
	}));
	const clash = all.find(
		({name, node}, index) =>
			name === null ||
			all.some(
				(other, position) =>
					position < index && (other.name === name || (node !== null && node !== 0 && other.node === node)),
			),
	);
	return clash === undefined
		? null
		: 'Helm would add its port and keep live port ' +
				`${JSON.stringify(lookupSegment(liveOnlyPorts[0]!, 'port')?.value ?? null)}. ` +
				'The API server rejects ports without unique names and node ports.';
};

/**
 * The Recreate and OnDelete strategies do not allow `rollingUpdate`. Verified on Helm 4.3.1 with --force-conflicts:
 * `may not be specified when strategy type is 'Recreate'`.
 */
const validateUpdateStrategy: Validator = (valueAfterApply, _live, desired) => {
	const [field, type] =
		getOwnField(desired, 'kind') === 'Deployment' ? ['strategy', 'Recreate'] : ['updateStrategy', 'OnDelete'];
	const rolling = valueAfterApply(['spec', field, 'rollingUpdate']);
	return valueAfterApply(['spec', field, 'type'])?.value === type && rolling !== null && rolling.value !== null
		? `Helm would set ${field} to ${type} and keep the live rollingUpdate. The API server rejects this combination.`
		: null;
};

const isZeroCountOrPercent = (found: FieldLookup): boolean =>
	found?.value === 0 || found?.value === '0%' || found?.value === '0';

/** A rolling update must be able to either add or remove a pod. */
const validateRollingUpdate: Validator = valueAfterApply =>
	isZeroCountOrPercent(valueAfterApply(['spec', 'strategy', 'rollingUpdate', 'maxSurge'])) &&
	isZeroCountOrPercent(valueAfterApply(['spec', 'strategy', 'rollingUpdate', 'maxUnavailable']))
		? 'maxSurge and maxUnavailable would both be zero, which the API server rejects.'
		: null;

const validateReplicaBounds: Validator = valueAfterApply => {
	const [minReplicas, maxReplicas] = [
		valueAfterApply(['spec', 'minReplicas'])?.value,
		valueAfterApply(['spec', 'maxReplicas'])?.value,
	];
	return typeof minReplicas === 'number' && typeof maxReplicas === 'number' && minReplicas > maxReplicas
		? `minReplicas (${minReplicas}) would exceed maxReplicas (${maxReplicas}), which the API server rejects.`
		: null;
};

const storageRequestPath = ['spec', 'resources', 'requests', 'storage'];

/**
 * A PersistentVolumeClaim cannot shrink below its volume's capacity, and cannot be resized until it is bound.
 *
 * Verified on Kubernetes 1.37.2: `field can not be less than status.capacity` and `spec is immutable after creation
 * except resources.requests … for bound claims`.
 */
const validatePvcSize: Validator = (valueAfterApply, live) => {
	const [desiredSize, liveSize] = [
		valueAfterApply(storageRequestPath)?.value ?? null,
		lookupField(live, storageRequestPath)?.value ?? null,
	].map(size => parseQuantity(size));
	if (typeof desiredSize !== 'bigint' || typeof liveSize !== 'bigint' || desiredSize === liveSize) {
		return null;
	}

	if (lookupField(live, ['status', 'phase'])?.value !== 'Bound') {
		return 'Helm would resize an unbound PersistentVolumeClaim, which the API server rejects.';
	}

	const capacity = parseQuantity(lookupField(live, ['status', 'capacity', 'storage'])?.value ?? null);
	return typeof capacity === 'bigint' && desiredSize < capacity
		? 'Helm would shrink the PersistentVolumeClaim below its capacity, which the API server rejects.'
		: null;
};

const validatorsByKind: Readonly<Record<string, readonly Validator[]>> = {
	Service: [validateServicePorts],
	Deployment: [validateUpdateStrategy, validateRollingUpdate],
	StatefulSet: [validateUpdateStrategy],
	HorizontalPodAutoscaler: [validateReplicaBounds],
	PersistentVolumeClaim: [validatePvcSize],
};

/** Runs the kind's cross-field validations on the predicted result and returns the first error, or null. */
export const validateKindConstraints: Validator = (valueAfterApply, live, desired) => {
	const kind = textAt(desired, 'kind') ?? '';
	const validators = Object.hasOwn(validatorsByKind, kind) ? validatorsByKind[kind]! : [];
	return validators.map(validate => validate(valueAfterApply, live, desired)).find(error => error !== null) ?? null;
};

/** Mutually exclusive fields and the path of their parent. */
type ExclusiveFieldGroup = {readonly around: FieldPath; readonly members: readonly string[]};

const handlerFields = ['exec', 'grpc', 'httpGet', 'sleep', 'tcpSocket'];
const envSourceFields = ['configMapKeyRef', 'fieldRef', 'fileKeyRef', 'resourceFieldRef', 'secretKeyRef'];

const listKeysAtPath = (document: JsonValue, path: FieldPath): readonly string[] =>
	Object.keys(asMapping(lookupField(document, path)?.value));

const listPodExclusiveGroups = (
	desired: JsonValue,
	live: JsonValue,
	podSpec: FieldPath,
): readonly ExclusiveFieldGroup[] => [
	...listContainerPaths(desired).flatMap(container => [
		...['livenessProbe', 'readinessProbe', 'startupProbe'].map(probe => ({
			around: [...container, probe],
			members: handlerFields,
		})),
		...['postStart', 'preStop'].map(hook => ({around: [...container, 'lifecycle', hook], members: handlerFields})),
		...listNamedItemPaths(desired, [...container, 'env']).flatMap(variable => [
			{around: variable, members: ['value', 'valueFrom']},
			{around: [...variable, 'valueFrom'], members: envSourceFields},
		]),
	]),
	...listNamedItemPaths(desired, [...podSpec, 'volumes']).map(volume => ({
		around: volume,
		members: [...new Set([...listKeysAtPath(desired, volume), ...listKeysAtPath(live, volume)])].filter(
			name => name !== 'name',
		),
	})),
];

const listExclusiveGroups = (desired: JsonValue, live: JsonValue): readonly ExclusiveFieldGroup[] => {
	const podSpec = getPodSpecPath(desired);
	const kind = isMapping(desired) ? desired['kind'] : null;
	return [
		...(podSpec === null ? [] : listPodExclusiveGroups(desired, live, podSpec)),
		...(kind === 'PodDisruptionBudget' ? [{around: ['spec'], members: ['maxUnavailable', 'minAvailable']}] : []),
		...(kind === 'Ingress' ? [{around: ['spec', 'defaultBackend'], members: ['resource', 'service']}] : []),
	];
};

const isFieldSet = (found: FieldLookup): boolean => found !== null && found.value !== null && found.value !== '';

/**
 * Returns an error message if the apply would leave two mutually exclusive fields set. This happens when someone
 * replaced one with another, because Helm restores its field without removing the replacement.
 *
 * Verified on Helm 3.22.0 and 4.3.1 with client-side, server-side and forced apply:
 * - `minAvailable and maxUnavailable cannot be both set`
 * - `may not specify more than 1 handler type`
 * - ``may not be specified when `value` is not empty``
 * - `may not specify more than 1 volume type`
 */
export const validateExclusiveFields: Validator = (valueAfterApply, live, desired) => {
	for (const {around: parentPath, members} of listExclusiveGroups(desired, live)) {
		// The live resource is valid, so only a field that the apply adds can cause a violation.
		if (
			!members.some(
				member =>
					isFieldSet(lookupField(desired, [...parentPath, member])) &&
					lookupField(live, [...parentPath, member]) === null,
			)
		) {
			continue;
		}

		const setMembers = members.filter(member => isFieldSet(valueAfterApply([...parentPath, member])));
		if (setMembers.length > 1) {
			return (
				'Helm would set ' +
				`${setMembers.find(member => lookupField(desired, [...parentPath, member]) !== null) ?? setMembers[0]} ` +
				'and keep the live ' +
				`${setMembers.find(member => lookupField(desired, [...parentPath, member]) === null) ?? setMembers[1]} ` +
				`in ${formatFieldPath(parentPath)}, but they are mutually exclusive.`
			);
		}
	}

	return null;
};
