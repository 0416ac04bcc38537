/** Resolves the references between resources. Edges are computed on first use, so building a graph is cheap. */
import {
	getLabels,
	getNamespace,
	getPodTemplate,
	getUid,
	mapAt,
	textAt,
	isPodActive,
	listAt,
	objectAt,
	type Labels,
} from '../kubernetes/fields.ts';
import {getApiGroup, getLiveObjectName} from '../kubernetes/resource-name.ts';
import {labelSelectorMatches} from '../kubernetes/selectors.ts';
import {getOwnField, isApiObject, type ApiObject} from '../shared/json.ts';
import {referenceKinds, type ReferenceKind} from './reference-kinds.ts';
import type {Edge, NodeName, ObjectPath, Reference, ReferenceType, ResourceGraph} from './types.ts';

/** What was read besides the objects. By default nothing was, so a reference to anything else is unknown. */
type Coverage = {
	readonly isAbsent?: (name: NodeName) => boolean;
	readonly isListed?: (kind: string, namespace: string | null) => boolean;
};

const kindsByType = Map.groupBy(referenceKinds, ({type}) => type);

/** Follows a path such as `spec.rules[].backendRefs[]` to every mapping that it reaches. */
function findSources(
	value: unknown,
	steps: readonly string[],
	path: ObjectPath,
	depth = 0,
): Array<[ApiObject, ObjectPath]> {
	const step = steps[depth];
	if (step === undefined) {
		return isApiObject(value) ? [[value, path]] : [];
	}

	const key = step.endsWith('[]') ? step.slice(0, -2) : step;
	const child = getOwnField(value, key);
	if (key === step) {
		return child === null ? [] : findSources(child, steps, [...path, key], depth + 1);
	}

	return Array.isArray(child)
		? child.flatMap((item, index) => findSources(item, steps, [...path, key, index], depth + 1))
		: [];
}

/** Returns the path at which the paths of a row start, or null if the row is not about this kind. */
function findRoot(object: ApiObject, {from}: ReferenceKind): readonly string[] | null {
	const kind = textAt(object, 'kind') ?? '';
	if (from === 'pod') {
		const template = kind === 'CronJob' ? ['spec', 'jobTemplate', 'spec', 'template'] : ['spec', 'template'];
		return 'spec' in getPodTemplate(object) ? (kind === 'Pod' ? [] : template) : null;
	}

	return from.test(`${kind}.${getApiGroup(textAt(object, 'apiVersion') ?? '')}`) ? [] : null;
}

const isCompatible = (a: NodeName, b: NodeName): boolean =>
	(a.namespace === null || b.namespace === null || a.namespace === b.namespace) &&
	(!a.apiVersion || !b.apiVersion || getApiGroup(a.apiVersion) === getApiGroup(b.apiVersion));

/** A finished pod gets no traffic, and the template of an owned ReplicaSet or Job may be that of an old revision. */
const isSelectable = (object: ApiObject): boolean =>
	object['kind'] === 'Pod'
		? isPodActive(object)
		: 'spec' in getPodTemplate(object) &&
			!(
				['ReplicaSet', 'Job'].includes(String(object['kind'])) &&
				listAt(object, 'metadata.ownerReferences').length > 0
			);

const toKey = ({kind, name}: NodeName): string => `${kind}/${name}`;

type PodSource = {readonly object: ApiObject; readonly labels: Labels};

const toLabelKey = (namespace: string | null, [key, value]: readonly [string, unknown]): string =>
	`${namespace} ${key}=${String(value)}`;

/** Saves comparing every Service of a large namespace with every pod. */
function indexByLabel(objects: readonly ApiObject[]): ReadonlyMap<string, readonly PodSource[]> {
	const index = new Map<string, PodSource[]>();
	for (const object of objects.filter(item => isSelectable(item))) {
		const source = {object, labels: getLabels(getPodTemplate(object))};
		const namespace = getNamespace(object);
		for (const label of Object.entries(source.labels)) {
			const key = toLabelKey(namespace, label);
			const sources = index.get(key) ?? [];
			sources.push(source);
			index.set(key, sources);
		}
	}

	return index;
}

function createSelector(service: ApiObject | null): (labels: Labels) => boolean {
	const selector = Object.entries(mapAt(service, 'spec.selector'));
	return labels => selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
}

/** Whether a Service's selector matches a pod or pod template. An empty selector matches nothing. */
export const selects = (service: ApiObject | null, pod: ApiObject): boolean => createSelector(service)(getLabels(pod));

export const getSelectorPath = ({kind}: ApiObject): string =>
	kind === 'NetworkPolicy' ? 'spec.podSelector' : 'spec.selector';

/** Whether the label selector of a workload, policy or monitor matches. An empty selector matches everything. */
export const appliesTo = (object: ApiObject | null, target: ApiObject): boolean =>
	object !== null && labelSelectorMatches(objectAt(object, getSelectorPath(object)), getLabels(target));

/** Of two objects with the same name, the first counts. Objects from a manifest must have their namespace set. */
export function buildGraph(input: Iterable<ApiObject>, {isAbsent, isListed}: Coverage = {}): ResourceGraph {
	const objects: ApiObject[] = [];
	const byName = new Map<string, ApiObject[]>();
	const lookUp = (name: NodeName): ApiObject | undefined =>
		byName.get(toKey(name))?.find(object => isCompatible(getLiveObjectName(object), name));
	for (const object of input) {
		const name = getLiveObjectName(object);
		if (lookUp(name) === undefined) {
			objects.push(object);
			byName.set(toKey(name), [...(byName.get(toKey(name)) ?? []), object]);
		}
	}

	const byKind = Map.groupBy(objects, object => object['kind']);
	const outgoing = new Map<ReferenceType, WeakMap<ApiObject, readonly Edge[]>>();
	const incoming = new Map<ReferenceType, ReadonlyMap<string, ReadonlyArray<{name: NodeName; edge: Edge}>>>();
	let podsByLabel: ReadonlyMap<string, readonly PodSource[]> | undefined;

	function findTargets(from: ApiObject, to: Reference, source: ApiObject): readonly ApiObject[] | undefined {
		if (to.name === '') {
			podsByLabel ??= indexByLabel(objects);
			const [candidates = []] = Object.entries(mapAt(from, 'spec.selector'))
				.map(label => podsByLabel!.get(toLabelKey(to.namespace, label)) ?? [])
				.toSorted((a, b) => a.length - b.length);
			const matches = createSelector(from);
			const selected = candidates.filter(({labels}) => matches(labels)).map(({object}) => object);
			return selected.length > 0 || graph.isListed('Pod', to.namespace) ? selected : undefined;
		}

		const target = graph.find(to);
		// A name can be reused, so an owner reference is to one UID.
		const uid = textAt(source, 'uid');
		const isReplaced = uid !== null && (getUid(target) ?? uid) !== uid;
		return target === undefined ? undefined : target === null || isReplaced ? [] : [target];
	}

	function readEdges(from: ApiObject, row: ReferenceKind): readonly Edge[] {
		const {type, at, read, check, mayChange = []} = row;
		const root = findRoot(from, row);
		const sources = root === null ? [] : at.flatMap(path => findSources(from, [...root, ...path.split('.')], []));
		return sources.flatMap(([source, path]) =>
			[read(source, from, graph) ?? []].flat().map((reference): Edge => {
				const to = {namespace: getNamespace(from), ...reference};
				const targets = findTargets(from, to, source);
				const problem = targets?.length === 0 ? 'missing' : targets && check?.({from, to, source, targets});
				const state = targets === undefined ? 'unknown' : problem ? 'broken' : 'resolved';
				return {
					type,
					from,
					to,
					path,
					source,
					targets: targets ?? [],
					state,
					problem: problem ?? null,
					mayChange,
				};
			}),
		);
	}

	function getOutgoing(object: ApiObject, type: ReferenceType): readonly Edge[] {
		const cache = outgoing.get(type) ?? new WeakMap<ApiObject, readonly Edge[]>();
		const edges = cache.get(object) ?? kindsByType.get(type)!.flatMap(row => readEdges(object, row));
		outgoing.set(type, cache.set(object, edges));
		return edges;
	}

	function getIncoming(target: NodeName, type: ReferenceType): readonly Edge[] {
		const listEnds = (edge: Edge) =>
			(edge.to.name === '' ? edge.targets.map(item => getLiveObjectName(item)) : [edge.to]).map(name => ({
				name,
				edge,
			}));
		const index =
			incoming.get(type) ??
			Map.groupBy(
				objects.flatMap(object => getOutgoing(object, type)).flatMap(edge => listEnds(edge)),
				({name}) => toKey(name),
			);
		incoming.set(type, index);
		return (index.get(toKey(target)) ?? []).filter(({name}) => isCompatible(name, target)).map(({edge}) => edge);
	}

	const graph: ResourceGraph = {
		objects,
		find: name =>
			lookUp(name) ?? (graph.isListed(name.kind, name.namespace) || isAbsent?.(name) ? null : undefined),
		list: (kind, namespace = null) =>
			(byKind.get(kind) ?? []).filter(object => namespace === null || getNamespace(object) === namespace),
		isListed: (kind, namespace = null) => isListed?.(kind, namespace) ?? false,
		edgesFrom: (object, ...types) =>
			(types.length > 0 ? types : [...kindsByType.keys()]).flatMap(type => getOutgoing(object, type)),
		edgesTo: (name, ...types) => types.flatMap(type => getIncoming(name, type)),
	};
	return graph;
}

export const emptyGraph = buildGraph([]);

/** Lists what a resource refers to, without looking for the targets. */
export const listEdges = emptyGraph.edgesFrom;
