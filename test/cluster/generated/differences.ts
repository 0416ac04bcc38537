/** Compares two states of an object, and knows which fields the API server fills in. */
import {isDeepStrictEqual} from 'node:util';
import {isFields, isList, setAt, type Fields, type Path, type Resource} from './objects.ts';

/** An undefined side lacks the field. */
export type Difference = {readonly path: Path; readonly before: unknown; readonly after: unknown};

const jobLabels = ['controller-uid', 'batch.kubernetes.io/controller-uid'];

const bookkeeping: readonly Path[] = [
	['status'],
	...['uid', 'resourceVersion', 'generation', 'creationTimestamp', 'managedFields'].map(key => ['metadata', key]),
	['metadata', 'annotations', 'deployment.kubernetes.io/revision'],
	['metadata', 'annotations', 'deprecated.daemonset.template.generation'],
	...jobLabels.map(key => ['spec', 'selector', 'matchLabels', key]),
	...jobLabels.map(key => ['spec', 'template', 'metadata', 'labels', key]),
];

/** Returns a copy. */
export function withoutBookkeeping(object: Resource): Resource {
	const copy = structuredClone(object);
	for (const path of bookkeeping) {
		setAt(copy, path, undefined);
	}

	return copy;
}

/** Stands in for a field that `listDifferences` must skip. */
export const skipped = Symbol('skipped');

const hasSkipped = (value: unknown): boolean =>
	value === skipped || ((isFields(value) || isList(value)) && Object.values(value).some(child => hasSkipped(child)));

const createEmptyLike = (value: unknown): unknown => (isList(value) ? [] : {});

/** Lists are compared by position, so a change of order is a difference. */
export function listDifferences(before: unknown, after: unknown, path: Path = []): readonly Difference[] {
	if (before === skipped || after === skipped) {
		return [];
	}

	// A parent may appear or disappear together with its skipped fields.
	const left = before ?? (hasSkipped(after) ? createEmptyLike(after) : undefined);
	const right = after ?? (hasSkipped(before) ? createEmptyLike(before) : undefined);
	if (isFields(left) && isFields(right)) {
		return Object.keys({...left, ...right}).flatMap(key => listDifferences(left[key], right[key], [...path, key]));
	}

	if (isList(left) && isList(right)) {
		const [first, second] = [left, right].map(items => items.filter(item => item !== skipped));
		return Array.from({length: Math.max(first!.length, second!.length)}, (_, index) =>
			listDifferences(first![index], second![index], [...path, index]),
		).flat();
	}

	return isDeepStrictEqual(left, right) ? [] : [{path, before: left, after: right}];
}

/** The defaults of the fields that the generated resources leave out, by field name. */
const serverDefaults: Readonly<Record<string, readonly unknown[]>> = {
	apiVersion: ['v1'],
	concurrencyPolicy: ['Allow'],
	defaultMode: [420],
	externalTrafficPolicy: ['Cluster'],
	failureThreshold: [3],
	imagePullPolicy: ['IfNotPresent'],
	maxSurge: ['25%', 0],
	maxUnavailable: ['25%', 1],
	minReplicas: [1],
	partition: [0],
	periodSeconds: [10],
	podManagementPolicy: ['OrderedReady'],
	policyTypes: [['Ingress']],
	protocol: ['TCP'],
	replicas: [1],
	resources: [{}],
	revisionHistoryLimit: [10],
	scheme: ['HTTP'],
	service: [''],
	sessionAffinity: ['None'],
	successThreshold: [1],
	suspend: [false],
	terminationGracePeriodSeconds: [30],
	terminationMessagePath: ['/dev/termination-log'],
	terminationMessagePolicy: ['File'],
	timeoutSeconds: [1, 10_800],
	type: ['RollingUpdate', 'ClusterIP', 'Opaque', ''],
};

const isServerDefault = (key: unknown, value: unknown): boolean =>
	serverDefaults[String(key)]?.some(candidate => isDeepStrictEqual(candidate, value)) === true ||
	(isFields(value) && hasOnlyDefaults(value));

const hasOnlyDefaults = (fields: Fields): boolean =>
	Object.keys(fields).length > 0 && Object.entries(fields).every(([key, value]) => isServerDefault(key, value));

/** The API server filled in a default, or allocated a node port. */
export const isFilledIn = ({path, before, after}: Difference): boolean =>
	before === undefined && (path.at(-1) === 'nodePort' || isServerDefault(path.at(-1), after));

export const isDefaultDropped = ({path, before, after}: Difference): boolean =>
	after === undefined && isServerDefault(path.at(-1), before);

export const formatValue = (value: unknown): string => JSON.stringify(value) ?? 'absent';

export const formatDifference = ({path, before, after}: Difference): string =>
	`${path.join('.')}: ${formatValue(before)} → ${formatValue(after)}`;
