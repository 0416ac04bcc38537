import {parseQuantity} from '../../quantity/quantity.ts';
import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupSegment, lookupField, type FieldLookup} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';

type ValueAfterApply = (path: FieldPath) => FieldLookup;

const getDocumentKind = (document: JsonValue): JsonValue => isMapping(document) ? document['kind'] ?? null : null;

const getListAtPath = (document: JsonValue, path: FieldPath): readonly JsonValue[] => {
	const found = lookupField(document, path)?.value ?? null;
	return isList(found) ? found : [];
};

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
const validateServicePorts = (desired: JsonValue, live: JsonValue, valueAfterApply: ValueAfterApply): string | null => {
	const desiredPorts = getListAtPath(desired, ['spec', 'ports']);
	const liveOnlyPorts = getListAtPath(live, ['spec', 'ports']).filter(port => lookupField(desired, toPortPath(port)) === null && valueAfterApply(toPortPath(port)) !== null);
	const addsPort = desiredPorts.some(port => lookupField(live, toPortPath(port)) === null);
	if (!addsPort || liveOnlyPorts.length === 0) {
		return null;
	}

	const all = [...desiredPorts, ...liveOnlyPorts].map(port => ({
		name: valueAfterApply([...toPortPath(port), 'name'])?.value ?? null,
		node: valueAfterApply([...toPortPath(port), 'nodePort'])?.value ?? null,
		number: lookupSegment(port, 'port')?.value ?? null,
	}));
	const clash = all.find(({name, node}, index) => name === null || all.some((other, position) => position < index && (other.name === name || (node !== null && node !== 0 && other.node === node))));
	return clash === undefined ? null : `Helm would add its port and keep live port ${JSON.stringify(lookupSegment(liveOnlyPorts[0]!, 'port')?.value ?? null)}. The API server rejects ports without unique names and node ports.`;
};

/**
 * The Recreate and OnDelete strategies do not allow `rollingUpdate`. Verified on Helm 4.3.1 with --force-conflicts:
 * `may not be specified when strategy type is 'Recreate'`.
 */
const validateUpdateStrategy = (desired: JsonValue, _live: JsonValue, valueAfterApply: ValueAfterApply): string | null => {
	const [field, type] = getDocumentKind(desired) === 'Deployment' ? ['strategy', 'Recreate'] : ['updateStrategy', 'OnDelete'];
	const rolling = valueAfterApply(['spec', field, 'rollingUpdate']);
	return valueAfterApply(['spec', field, 'type'])?.value === type && rolling !== null && rolling.value !== null
		? `Helm would set ${field} to ${type} and keep the live rollingUpdate. The API server rejects this combination.`
		: null;
};

const isZeroCountOrPercent = (found: FieldLookup): boolean => found?.value === 0 || found?.value === '0%' || found?.value === '0';

/** A rolling update must be able to either add or remove a pod. */
const validateRollingUpdate = (_desired: JsonValue, _live: JsonValue, valueAfterApply: ValueAfterApply): string | null =>
	isZeroCountOrPercent(valueAfterApply(['spec', 'strategy', 'rollingUpdate', 'maxSurge'])) && isZeroCountOrPercent(valueAfterApply(['spec', 'strategy', 'rollingUpdate', 'maxUnavailable']))
		? 'maxSurge and maxUnavailable would both be zero, which the API server rejects.'
		: null;

const validateReplicaBounds = (_desired: JsonValue, _live: JsonValue, valueAfterApply: ValueAfterApply): string | null => {
	const [minReplicas, maxReplicas] = [valueAfterApply(['spec', 'minReplicas'])?.value, valueAfterApply(['spec', 'maxReplicas'])?.value];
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
const validatePvcSize = (_desired: JsonValue, live: JsonValue, valueAfterApply: ValueAfterApply): string | null => {
	const [desiredSize, liveSize] = [valueAfterApply(storageRequestPath)?.value ?? null, lookupField(live, storageRequestPath)?.value ?? null].map(size => parseQuantity(size));
	if (typeof desiredSize !== 'bigint' || typeof liveSize !== 'bigint' || desiredSize === liveSize) {
		return null;
	}

	if (lookupField(live, ['status', 'phase'])?.value !== 'Bound') {
		return 'Helm would resize an unbound PersistentVolumeClaim, which the API server rejects.';
	}

	const capacity = parseQuantity(lookupField(live, ['status', 'capacity', 'storage'])?.value ?? null);
	return typeof capacity === 'bigint' && desiredSize < capacity ? 'Helm would shrink the PersistentVolumeClaim below its capacity, which the API server rejects.' : null;
};

const validatorsByKind: Readonly<Record<string, ReadonlyArray<(desired: JsonValue, live: JsonValue, valueAfterApply: ValueAfterApply) => string | null>>> = {
	Service: [validateServicePorts],
	Deployment: [validateUpdateStrategy, validateRollingUpdate],
	StatefulSet: [validateUpdateStrategy],
	HorizontalPodAutoscaler: [validateReplicaBounds],
	PersistentVolumeClaim: [validatePvcSize],
};

/** Runs the kind's cross-field validations on the predicted result and returns the first error, or null. */
export const validateKindConstraints = (desired: JsonValue, live: JsonValue, valueAfterApply: ValueAfterApply): string | null => {
	const kind = getDocumentKind(desired);
	for (const validate of typeof kind === 'string' && Object.hasOwn(validatorsByKind, kind) ? validatorsByKind[kind]! : []) {
		const error = validate(desired, live, valueAfterApply);
		if (error !== null) {
			return error;
		}
	}

	return null;
};
