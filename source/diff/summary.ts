import type {InferredListTypes} from '../drift/merge-keys.ts';
import {walkLeafFields, type LeafField} from '../drift/walk.ts';
import {formatFieldPath, toSchemaPath, type FieldPath} from '../shared/field-path.ts';
import type {JsonValue} from '../shared/json.ts';
import {getDocumentGroupKind} from './documents.ts';
import type {DiffHighlight, DiffSummary, ObjectDiff, RevisionDiff, ValuesDiff} from './types.ts';

/** `complete` is false if the comparison timed out. */
export const summarizeDiff = (objects: readonly ObjectDiff[], values: ValuesDiff, complete: boolean): DiffSummary => {
	const countByState = (state: ObjectDiff['state']): number =>
		objects.filter(object => object.state === state).length;
	return {
		objects: objects.length,
		equal: countByState('equal'),
		differs: countByState('differs'),
		added: countByState('added'),
		removed: countByState('removed'),
		changes: objects.reduce((sum, {changes}) => sum + changes.length, 0),
		values: values.changes.length,
		faulty: objects.filter(({errors}) => errors.length > 0).length,
		complete,
	};
};

export const hasChartChanged = ({chart: {before, after}}: Pick<RevisionDiff, 'chart'>): boolean =>
	before.name !== after.name || before.version !== after.version || before.appVersion !== after.appVersion;

/** Whether the chart, values, resources or hooks differ. */
export const hasDifferences = (diff: RevisionDiff): boolean => {
	const {summary, values} = diff;
	return summary.equal < summary.objects || summary.values > 0 || values.why !== null || hasChartChanged(diff);
};

/** Returns a leaf's value if it belongs in the summary, or null. */
type LeafSelector = (leaf: LeafField) => string | number | null;

type SelectedLeaves = ReadonlyMap<string, {readonly path: FieldPath; readonly value: string | number}>;

const emptyListTypes: InferredListTypes = new Map();
const replicaFieldNames: ReadonlySet<unknown> = new Set(['replicas', 'minReplicas', 'maxReplicas']);
const dataKinds: ReadonlySet<string | null> = new Set(['ConfigMap', 'Secret']);
const metadataMapNames: ReadonlySet<unknown> = new Set(['labels', 'annotations', 'matchLabels']);

const selectImage: LeafSelector = ({path, value}) =>
	typeof value === 'string' && (path.at(-1) === 'image' || (path.at(-1) === 'reference' && path.at(-2) === 'image'))
		? value
		: null;

const selectReplicaCount: LeafSelector = ({path, value}) =>
	(typeof value === 'number' || typeof value === 'string') && replicaFieldNames.has(path.at(-1)) ? value : null;

const selectLeaves = (value: JsonValue, object: ObjectDiff, path: FieldPath, select: LeafSelector): SelectedLeaves => {
	const schemaContext = {...getDocumentGroupKind((object.after ?? object.before)!), proven: emptyListTypes};
	const leaves = value === null ? [] : [...walkLeafFields(value, schemaContext, path, toSchemaPath(path))];
	return new Map(
		leaves.flatMap(leaf => {
			const selected = leaf.path.some(segment => metadataMapNames.has(segment)) ? null : select(leaf);
			return selected === null ? [] : [[formatFieldPath(leaf.path), {path: leaf.path, value: selected}] as const];
		}),
	);
};

const findResourceHighlights = (object: ObjectDiff, select: LeafSelector): readonly DiffHighlight[] => {
	const highlights = new Map<string, DiffHighlight>();
	for (const change of object.changes) {
		const before = selectLeaves(change.before, object, change.path, select);
		const after = selectLeaves(change.after, object, change.path, select);
		for (const name of new Set([...before.keys(), ...after.keys()])) {
			const [oldLeaf, newLeaf] = [before.get(name) ?? null, after.get(name) ?? null];
			if (oldLeaf?.value !== newLeaf?.value) {
				highlights.set(name, {
					address: object.address,
					path: (oldLeaf ?? newLeaf)!.path,
					before: oldLeaf?.value ?? null,
					after: newLeaf?.value ?? null,
				});
			}
		}
	}

	return highlights.values().toArray();
};

const collectHighlights = (objects: readonly ObjectDiff[], select: LeafSelector): readonly DiffHighlight[] =>
	objects
		.filter(({before, after}) => !dataKinds.has((after ?? before)!.kind))
		.flatMap(object => findResourceHighlights(object, select));

/** Finds image changes in workloads, custom resources and hooks. */
export const findImageChanges = (objects: readonly ObjectDiff[]): readonly DiffHighlight[] =>
	collectHighlights(objects, selectImage);

/** Finds changes to replica counts and autoscaler bounds. */
export const findReplicaChanges = (objects: readonly ObjectDiff[]): readonly DiffHighlight[] =>
	collectHighlights(objects, selectReplicaCount);
