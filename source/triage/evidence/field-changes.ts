/** Lists what changed between two revisions in the fields that can cause a failure, down to single lines. */
import {Buffer} from 'node:buffer';
import {diffArrays} from 'diff';
import {getDocumentGroupKind} from '../../diff/documents.ts';
import {createObjectDiffRedactor} from '../../diff/format.ts';
import {compareValues} from '../../diff/values.ts';
import type {Regression} from '../../graph/regressions.ts';
import type {Release} from '../../helm/types.ts';
import type {ManifestDocument} from '../../manifest/types.ts';
import type {AlignedPair} from '../../shared/diff/align.ts';
import {getChangeType, splitByKey, type LocatedChange, type FieldChange, type Sides} from '../../shared/diff/change.ts';
import {formatFieldPath, lookupField, type FieldPath} from '../../shared/field-path.ts';
import {isList, isMapping, type JsonValue} from '../../shared/json.ts';
import type {Suspect} from '../causes/types.ts';
import {findStoredDocument} from '../resources/lookup.ts';
import type {Facts} from '../types.ts';
import {isStoredIn} from '../resources/graphs.ts';

/** Larger differences take quadratic time to compute. */
const maxChangedLines = 1000;

/**
 * Without `relation`, the detector named the field. An `input` configures the failing container. A `neighbor` belongs
 * to something that the container talks to or shares its pod with, and is blamed only if the error points at it.
 */
export type ScopedSuspect = Suspect & {
	readonly relation?: 'input' | 'neighbor';
	/** A neighbor in the same pod shares its network and volumes, so it is a candidate whatever the error says. */
	readonly isSidecar?: boolean;
};

/** One changed value, or one changed line of a multi-line value. It is redacted unless it is from a Secret. */
type TextEdit = Sides<string | null> & {readonly line: number | null};

export type SuspectChange = LocatedChange & {
	readonly suspect: ScopedSuspect;
	readonly documents: Sides<ManifestDocument | null>;
	readonly releases: Sides<Release>;
	readonly redacted: FieldChange;
	readonly edit: TextEdit;
	/** What undoing this change alone would repair. */
	readonly regression?: Regression;
};

export const formatValue = (value: JsonValue): string | null =>
	value === null || typeof value === 'string' ? value : JSON.stringify(value);

export function touches({path: pattern, mentions}: Suspect, path: FieldPath, document: JsonValue): boolean {
	// A changed key sits beside the name of the Secret that it refers to.
	const scope =
		path.at(-1) === 'key' || path.at(-1) === 'optional' || path.at(-1) === 'items' ? path.slice(0, -1) : path;
	return (
		path.length === 0 ||
		((pattern?.test(formatFieldPath(path)) ?? true) &&
			(mentions === undefined || JSON.stringify(lookupField(document, scope)).includes(JSON.stringify(mentions))))
	);
}

/** Splits an added or removed mapping into its fields, so that each can be matched and displayed by itself. */
export function flattenChange(change: LocatedChange): readonly LocatedChange[] {
	const side = change.after === null ? 'before' : 'after';
	return isMapping(change[side]) &&
		(change.before === null || change.after === null) &&
		typeof change.path.at(-1) === 'string'
		? splitByKey(change, side).flatMap(child => flattenChange(child))
		: [change];
}

/** `position` is where the difference is in the new list. */
type PositionedPair = AlignedPair & {readonly position: number};

const getSettingName = (text: string): string => /[\w.][\w.-]*/u.exec(text)?.[0] ?? '';

/** Pairs each new line or argument with the one that it replaces: by the name of its setting, or else by position. */
function pairChangedItems(before: readonly string[], after: readonly string[]): readonly PositionedPair[] {
	const removed = new Map<number, number>();
	const added: number[] = [];
	let [oldIndex, newIndex] = [0, 0];
	for (const part of diffArrays([...before], [...after], {maxEditLength: maxChangedLines}) ?? []) {
		for (const offset of part.value.keys()) {
			if (part.removed) {
				removed.set(oldIndex + offset, newIndex);
			} else if (part.added) {
				added.push(newIndex + offset);
			}
		}

		oldIndex += part.added ? 0 : part.count;
		newIndex += part.removed ? 0 : part.count;
	}

	const take = (matches: (index: number) => boolean): number | null => {
		const index = removed.keys().find(candidate => matches(candidate)) ?? null;
		removed.delete(index ?? -1);
		return index;
	};

	const byName = added.map(index => take(old => getSettingName(before[old]!) === getSettingName(after[index]!)));
	const pairs = added.map((index, order) => ({
		before: byName[order] ?? take(old => removed.get(old) === index),
		after: index,
		position: index,
	}));
	// A removed line comes after the replacements of the lines above it.
	const removals = Array.from(removed, ([index, position]) => ({
		before: index,
		after: null,
		position:
			pairs.findLast(pair => pair.before !== null && pair.before < index && pair.after >= position)?.after ??
			position - 1,
	}));
	return [...pairs, ...removals.map(pair => ({...pair, position: pair.position + 1}))];
}

/** Reads a container's `command` or `args`. */
export function readArguments(document: JsonValue, path: FieldPath): readonly string[] {
	const list = lookupField(document, path)?.value ?? null;
	return isList(list) ? list.map(item => formatValue(item) ?? '') : [];
}

export const isArgument = ({path}: LocatedChange): boolean => /\.(?:args|command)\[\d+\]$/u.test(formatFieldPath(path));

/** Arguments are compared by position, so an inserted flag would make every later one look changed. */
function realignArguments(
	changes: readonly LocatedChange[],
	before: JsonValue,
	after: JsonValue,
): readonly LocatedChange[] {
	const groups = Map.groupBy(changes, change =>
		isArgument(change) ? formatFieldPath(change.path.slice(0, -1)) : change,
	);
	return [...groups.values()].flatMap(group => {
		const anchor = group.find(({change}) => change === 'changed');
		if (group.length === 1 || anchor === undefined) {
			return group;
		}

		const path = anchor.path.slice(0, -1);
		const [oldItems, newItems] = [readArguments(before, path), readArguments(after, path)];
		const pairs = pairChangedItems(oldItems, newItems);
		// Two swapped arguments shift no others.
		if (oldItems.length === newItems.length && group.length <= Math.max(2, pairs.length)) {
			return group;
		}

		return pairs.map((pair): LocatedChange => ({
			path: [...path, pair.after ?? pair.before!],
			change: getChangeType(pair.before, pair.after),
			before: oldItems[pair.before ?? -1] ?? null,
			after: newItems[pair.after ?? -1] ?? null,
			locations: {
				before: pair.before === null ? null : anchor.locations.before!.with(path.length, pair.before),
				after: pair.after === null ? null : anchor.locations.after!.with(path.length, pair.after),
			},
		}));
	});
}

/** Ports and mounts are identified by their number and path, so changing that looks like a removal and an addition. */
function mergeReplacedItems(changes: readonly LocatedChange[]): readonly LocatedChange[] {
	const groups = Map.groupBy(changes, change => {
		const list = /^.*\.(?:ports|volumeMounts)(?=\[[^\]]+\]$)/u.exec(formatFieldPath(change.path))?.[0];
		return list === undefined
			? change
			: JSON.stringify([list, lookupField(change.after ?? change.before, ['name'])]);
	});
	return [...groups.values()].flatMap((group): readonly LocatedChange[] => {
		const [removed, added] = group;
		return group.length === 2 && removed?.change === 'removed' && added?.change === 'added'
			? [
					{
						...added,
						change: 'changed',
						before: removed.before,
						locations: {...added.locations, before: removed.locations.before},
					},
				]
			: group;
	});
}

export function splitIntoEdits(before: string | null, after: string | null): readonly TextEdit[] {
	const [oldLines = [], newLines = []] = [before?.split('\n'), after?.split('\n')];
	const isFile = before !== null && after !== null && oldLines.length + newLines.length > 2;
	const edits = (isFile ? pairChangedItems(oldLines, newLines) : []).map(pair => ({
		before: oldLines[pair.before ?? -1]?.trim() ?? null,
		after: newLines[pair.after ?? -1]?.trim() ?? null,
		line: pair.position + 1,
	}));
	return edits.length > 0 ? edits : [{before, after, line: null}];
}

/** Gives a change to a file one entry for each changed line. */
export function splitIntoLines(field: Omit<SuspectChange, 'edit'>): readonly SuspectChange[] {
	const isSecret = field.suspect.resource.kind === 'Secret';
	const read = (side: 'before' | 'after'): string | null => {
		const text = formatValue((isSecret ? field : field.redacted)[side]);
		return isSecret && field.path[0] === 'data' && text !== null ? Buffer.from(text, 'base64').toString() : text;
	};

	return splitIntoEdits(read('before'), read('after')).map(edit => ({...field, edit}));
}

const wholeResource = {path: [], before: null, after: null, locations: {before: null, after: null}};

function compareResource(
	redactor: Facts['redactor'],
	suspects: readonly ScopedSuspect[],
	{documents, releases}: Pick<SuspectChange, 'documents' | 'releases'>,
): readonly SuspectChange[] {
	const {before, after} = documents;
	const findSuspect = ({path}: LocatedChange): ScopedSuspect | undefined =>
		suspects.find(suspect => touches(suspect, path, after?.value ?? null));
	const changes: readonly LocatedChange[] =
		before === null || after === null
			? [{...wholeResource, change: after === null ? 'removed' : 'added'}]
			: realignArguments(
					mergeReplacedItems([...compareValues(before.value, after.value, getDocumentGroupKind(after))]),
					before.value,
					after.value,
				);
	const redact = createObjectDiffRedactor(redactor, documents);
	return changes
		.flatMap(change => {
			const parts = flattenChange(change).filter(part => findSuspect(part) !== undefined);
			return parts.length === 0 && findSuspect(change)?.relation === undefined ? [change] : parts;
		})
		.flatMap(change => {
			const suspect = findSuspect(change);
			return suspect === undefined
				? []
				: splitIntoLines({...change, suspect, documents, releases, redacted: redact(change)});
		});
}

/** A field that matches several suspects is listed under the first. */
export function listFieldChanges(
	redactor: Facts['redactor'],
	suspects: readonly ScopedSuspect[],
	from: Release,
	to: Release,
): readonly SuspectChange[] {
	return [...Map.groupBy(suspects, ({resource}) => `${resource.kind}/${resource.name}`).values()].flatMap(group => {
		const {resource} = group[0]!;
		// Helm deletes a resource that leaves the manifest, even if a hook of that name has just created it.
		const isDeleted = isStoredIn(from, resource) && !isStoredIn(to, resource);
		const [before, after] = [
			findStoredDocument(from, resource),
			isDeleted ? null : findStoredDocument(to, resource),
		];
		return before?.text === after?.text
			? []
			: compareResource(redactor, group, {documents: {before, after}, releases: {before: from, after: to}});
	});
}
