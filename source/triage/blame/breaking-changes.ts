/** Finds the changes of an upgrade that broke an edge, by undoing each in the graph of the new revision. */
import {listDependencies} from '../../graph/queries.ts';
import {listRegressions} from '../../graph/regressions.ts';
import type {Release} from '../../helm/types.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {JsonLookupPath} from '../../redact/types.ts';
import {resolveFieldPath, formatFieldPath} from '../../shared/field-path.ts';
import {isApiObject, type ApiObject, type JsonValue} from '../../shared/json.ts';
import {formatResource} from '../causes/cause.ts';
import type {Cause} from '../causes/types.ts';
import {isUnavailableError} from '../resources/dependencies.ts';
import {getStoredGraph, buildRevisionGraph} from '../resources/graphs.ts';
import {getReleaseResources} from '../revisions.ts';
import type {Facts} from '../types.ts';
import {isSameResource} from '../facts/workloads.ts';
import {listFieldChanges, type SuspectChange} from '../evidence/field-changes.ts';

/** Each trial builds a graph. */
const maxTrials = 100;

/** Labels and annotations of a resource, other than those of its pods, are the end of no edge. */
const isMetadata = ({path}: SuspectChange): boolean => path[0] === 'metadata';

function undoAt(value: unknown, [key, ...rest]: JsonLookupPath, field: SuspectChange): unknown {
	if (key === undefined) {
		return field.before;
	}

	if (typeof key === 'string') {
		const {[key]: child, ...others} = isApiObject(value) ? value : {};
		return rest.length === 0 && field.change === 'added' ? others : {...others, [key]: undoAt(child, rest, field)};
	}

	const list: readonly unknown[] = Array.isArray(value) ? value : [];
	const action = rest.length === 0 ? field.change : 'changed';
	return action === 'added'
		? list.toSpliced(key, 1)
		: list.toSpliced(key, action === 'removed' ? 0 : 1, undoAt(list[key], rest, field));
}

/** Returns the new revision's resources with one change undone. */
function undoChange(field: SuspectChange, {before, after}: ReleasePair): readonly ApiObject[] {
	const {path, locations, suspect} = field;
	const {objects, find} = getStoredGraph(after);
	const current = find(suspect.resource);
	// A removed field has no place in the new document, but its parent may have moved there.
	const parent = resolveFieldPath(current as JsonValue, path.slice(0, -1));
	const location =
		locations.after ?? (parent && locations.before ? [...parent, locations.before.at(-1)!] : locations.before);
	const undone = location === null ? getStoredGraph(before).find(suspect.resource) : undoAt(current, location, field);
	return [...objects.filter(object => object !== current), ...(isApiObject(undone) ? [undone] : [])];
}

type ReleasePair = Readonly<Record<'before' | 'after', Release>>;

/** Most charts put their version in the labels of every resource, so those change with each upgrade. */
const exceptLabelsPattern = /^(?!metadata\.labels)/u;

/** Lists the changes to every resource of two revisions, except those to a resource's own labels. */
export function listAllChanges({redactor}: Facts, {before, after}: ReleasePair): readonly SuspectChange[] {
	const resources = [after, before].flatMap(release => getReleaseResources(release));
	return listFieldChanges(
		redactor,
		resources.map(resource => ({resource, path: exceptLabelsPattern, relation: 'neighbor'})),
		before,
		after,
	);
}

function findBreakingChanges(facts: Facts, pair: ReleasePair): readonly SuspectChange[] {
	const {objects} = getStoredGraph(pair.after);
	const regressions = listRegressions(
		buildRevisionGraph(facts, getStoredGraph(pair.before).objects, pair),
		buildRevisionGraph(facts, objects, pair),
		objects,
	);
	const earlier = getStoredGraph(pair.before);
	const involved = regressions.flatMap(({resource}) => [
		resource,
		...earlier.edgesFrom(earlier.find(resource) ?? {}).map(({to}) => to),
	]);
	const isInvolved = ({suspect}: SuspectChange): boolean =>
		involved.some(resource => isSameResource(resource, suspect.resource));
	const fields = regressions.length === 0 ? [] : listAllChanges(facts, pair).filter(field => !isMetadata(field));
	// The lines of a file are undone together.
	const trials = Map.groupBy(
		fields.toSorted((a, b) => Number(isInvolved(b)) - Number(isInvolved(a))),
		({path}) => path,
	);
	return [...trials.values()].slice(0, maxTrials).flatMap(lines => {
		const graph = buildRevisionGraph(facts, undoChange(lines[0]!, pair), pair);
		const repaired = regressions.filter(({isAbsentFrom}) => isAbsentFrom(graph));
		return repaired.flatMap(regression => lines.map(line => ({...line, regression})));
	});
}

const cache = new WeakMap<Facts, Map<Release, Map<Release, readonly SuspectChange[]>>>();

/** Lists each change with each regression that undoing it would repair. */
export function listBreakingChanges(facts: Facts, pair: ReleasePair): readonly SuspectChange[] {
	const byBefore = cache.get(facts) ?? new Map<Release, Map<Release, readonly SuspectChange[]>>();
	const byAfter = byBefore.get(pair.before) ?? new Map<Release, readonly SuspectChange[]>();
	const changes = byAfter.get(pair.after) ?? findBreakingChanges(facts, pair);
	cache.set(facts, byBefore.set(pair.before, byAfter.set(pair.after, changes)));
	return changes;
}

/** Marks the changes that broke something on a path from a failure, and adds those that `fields` lacks. */
export function addBreakingChanges(
	facts: Facts,
	fields: readonly SuspectChange[],
	{resource, error}: Cause,
	pair: ReleasePair,
): readonly SuspectChange[] {
	// Only an error about a server, or a silent failure, can come from further down.
	const isClient = isUnavailableError(error?.text ?? '') || !error?.text;
	const reached = [pair.before, pair.after].flatMap(release => {
		const graph = getStoredGraph(release);
		const start = graph.find(resource);
		return (start ? [start, ...(isClient ? listDependencies(graph, start) : [])] : []).map(object =>
			getLiveObjectName(object),
		);
	});
	const breaking = listBreakingChanges(facts, pair).filter(
		({regression}) =>
			(isClient || regression!.type !== 'address') &&
			reached.some(other => isSameResource(other, regression!.resource)),
	);
	const toKey = ({suspect, path}: SuspectChange): string =>
		`${formatResource(suspect.resource)} ${formatFieldPath(path)}`;
	const regressions = new Map(breaking.toReversed().map(field => [toKey(field), field.regression!]));
	const listed = new Set(fields.map(field => toKey(field)));
	return [
		...fields.map(field =>
			regressions.has(toKey(field)) ? {...field, regression: regressions.get(toKey(field))!} : field,
		),
		...breaking.filter(field => !listed.has(toKey(field))),
	];
}
