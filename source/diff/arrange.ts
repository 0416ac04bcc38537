/** Prepares the resources of a diff for its short form. */
import {listWorkloadImages} from '../kubernetes/workloads.ts';
import {dataLossKinds} from '../manifest/objects.ts';
import {findRenames} from '../manifest/renames.ts';
import type {FieldChange} from '../shared/diff/change.ts';
import {getMetadataChangeKey} from './condense.ts';
import {compareDocuments, type AddressedDocument} from './documents.ts';
import type {ObjectDiff} from './types.ts';

/** `renamedFrom` is the address of the removed resource that this one replaces. */
export type ArrangedDiff = ObjectDiff & {readonly renamedFrom?: string};

export const getDiffKind = ({before, after}: ObjectDiff): string | null => (after ?? before)!.kind;

/** Shows a renamed resource as one change. One that holds data stays a removal, because the data is lost. */
export function mergeRenames(objects: readonly ObjectDiff[]): readonly ArrangedDiff[] {
	const listSide = (state: ObjectDiff['state']): ReadonlyArray<AddressedDocument & {readonly diff: ObjectDiff}> =>
		objects
			.filter(diff => diff.state === state && diff.address !== null && !diff.hook)
			.filter(diff => !dataLossKinds.has(getDiffKind(diff) ?? ''))
			.map(diff => ({address: diff.address, hook: false, document: (diff.after ?? diff.before)!, diff}));
	const renames = findRenames(listSide('removed'), listSide('added'));
	const replaced = new Set(renames.map(({before}) => before.diff));
	const merged = new Map(
		renames.map(pair => [pair.after.diff, {...compareDocuments(pair), renamedFrom: pair.before.address!}]),
	);
	return objects.filter(diff => !replaced.has(diff)).map(diff => merged.get(diff) ?? diff);
}

function rankResource(diff: ObjectDiff): number {
	const kind = getDiffKind(diff);
	const isWorkload = listWorkloadImages((diff.after ?? diff.before)!.value).length > 0;
	return [
		!diff.hook && isWorkload,
		!diff.hook && (kind === 'ConfigMap' || kind === 'Secret'),
		kind !== 'CustomResourceDefinition',
		true,
	].indexOf(true);
}

/** Workloads come first, then their configuration, and CRDs last. */
export const sortByImportance = (objects: readonly ArrangedDiff[]): readonly ArrangedDiff[] =>
	objects
		.map(diff => ({diff, rank: rankResource(diff)}))
		.toSorted((a, b) => a.rank - b.rank)
		.map(({diff}) => diff);

/** Equal for identical changes. A list index means something else in each resource, so such a change has no key. */
export function getRepeatedChangeKey(change: FieldChange): string | null {
	const {path, before, after} = change;
	const isComparable = path.length > 0 && path.every(segment => typeof segment !== 'number');
	return getMetadataChangeKey(change) ?? (isComparable ? JSON.stringify([path, before, after]) : null);
}
