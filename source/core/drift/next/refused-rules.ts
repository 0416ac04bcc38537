import {quantityOf} from '../../quantity/quantity.ts';
import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {stepInto, valueAt, type Found} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';

type After = (path: FieldPath) => Found;

const kindOf = (document: JsonValue): JsonValue => isMapping(document) ? document['kind'] ?? null : null;

const listAt = (document: JsonValue, path: FieldPath): readonly JsonValue[] => {
	const found = valueAt(document, path)?.value ?? null;
	return isList(found) ? found : [];
};

const portStep = (port: JsonValue) => ({
	keys: [
		['port', stepInto(port, 'port')?.value ?? null] as const,
		['protocol', stepInto(port, 'protocol')?.value ?? 'TCP'] as const,
	],
});

const portPath = (port: JsonValue): FieldPath => ['spec', 'ports', portStep(port)];

/**
 * Service ports are merged by number, so a manually renumbered port remains next to the stored one. The API server
 * rejects the result if a port is unnamed or if two ports share a name or a node port.
 *
 * Verified on Helm 3.22.0 and 4.3.1: `spec.ports[1].name: Duplicate value: "http"` and `spec.ports[0].name: Required
 * value`.
 */
const servicePorts = (wanted: JsonValue, live: JsonValue, after: After): string | null => {
	const mine = listAt(wanted, ['spec', 'ports']);
	const strangers = listAt(live, ['spec', 'ports']).filter(port => valueAt(wanted, portPath(port)) === null && after(portPath(port)) !== null);
	const isNew = mine.some(port => valueAt(live, portPath(port)) === null);
	if (!isNew || strangers.length === 0) {
		return null;
	}

	const all = [...mine, ...strangers].map(port => ({
		name: after([...portPath(port), 'name'])?.value ?? null,
		node: after([...portPath(port), 'nodePort'])?.value ?? null,
		number: stepInto(port, 'port')?.value ?? null,
	}));
	const clash = all.find(({name, node}, index) => name === null || all.some((other, position) => position < index && (other.name === name || (node !== null && node !== 0 && other.node === node))));
	return clash === undefined ? null : `Helm would add its port and keep live port ${JSON.stringify(stepInto(strangers[0]!, 'port')?.value ?? null)}. The API server rejects ports without unique names and node ports.`;
};

/**
 * The Recreate and OnDelete strategies do not allow `rollingUpdate`. Verified on Helm 4.3.1 with --force-conflicts:
 * `may not be specified when strategy type is 'Recreate'`.
 */
const strategy = (wanted: JsonValue, _live: JsonValue, after: After): string | null => {
	const [field, type] = kindOf(wanted) === 'Deployment' ? ['strategy', 'Recreate'] : ['updateStrategy', 'OnDelete'];
	const rolling = after(['spec', field, 'rollingUpdate']);
	return after(['spec', field, 'type'])?.value === type && rolling !== null && rolling.value !== null
		? `Helm would set ${field} to ${type} and keep the live rollingUpdate. The API server rejects this combination.`
		: null;
};

const isZero = (found: Found): boolean => found?.value === 0 || found?.value === '0%' || found?.value === '0';

/** A rolling update must be able to either add or remove a pod. */
const standstill = (_wanted: JsonValue, _live: JsonValue, after: After): string | null =>
	isZero(after(['spec', 'strategy', 'rollingUpdate', 'maxSurge'])) && isZero(after(['spec', 'strategy', 'rollingUpdate', 'maxUnavailable']))
		? 'maxSurge and maxUnavailable would both be zero, which the API server rejects.'
		: null;

const autoscaler = (_wanted: JsonValue, _live: JsonValue, after: After): string | null => {
	const [least, most] = [after(['spec', 'minReplicas'])?.value, after(['spec', 'maxReplicas'])?.value];
	return typeof least === 'number' && typeof most === 'number' && least > most
		? `minReplicas (${least}) would exceed maxReplicas (${most}), which the API server rejects.`
		: null;
};

const storage = ['spec', 'resources', 'requests', 'storage'];

/**
 * A PersistentVolumeClaim cannot shrink below its volume's capacity, and cannot be resized until it is bound.
 *
 * Verified on Kubernetes 1.37.2: `field can not be less than status.capacity` and `spec is immutable after creation
 * except resources.requests … for bound claims`.
 */
const claimSize = (_wanted: JsonValue, live: JsonValue, after: After): string | null => {
	const [want, have] = [after(storage)?.value ?? null, valueAt(live, storage)?.value ?? null].map(size => quantityOf(size));
	if (typeof want !== 'bigint' || typeof have !== 'bigint' || want === have) {
		return null;
	}

	if (valueAt(live, ['status', 'phase'])?.value !== 'Bound') {
		return 'Helm would resize an unbound PersistentVolumeClaim, which the API server rejects.';
	}

	const capacity = quantityOf(valueAt(live, ['status', 'capacity', 'storage'])?.value ?? null);
	return typeof capacity === 'bigint' && want < capacity ? 'Helm would shrink the PersistentVolumeClaim below its capacity, which the API server rejects.' : null;
};

const rules: Readonly<Record<string, ReadonlyArray<(wanted: JsonValue, live: JsonValue, after: After) => string | null>>> = {
	Service: [servicePorts],
	Deployment: [strategy, standstill],
	StatefulSet: [strategy],
	HorizontalPodAutoscaler: [autoscaler],
	PersistentVolumeClaim: [claimSize],
};

/** Runs the kind's cross-field validations on the predicted result and returns the first error, or null. */
export const ruleRefusal = (wanted: JsonValue, live: JsonValue, after: After): string | null => {
	const kind = kindOf(wanted);
	for (const rule of typeof kind === 'string' && Object.hasOwn(rules, kind) ? rules[kind]! : []) {
		const refusal = rule(wanted, live, after);
		if (refusal !== null) {
			return refusal;
		}
	}

	return null;
};
