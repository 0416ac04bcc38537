/** Recognizes a removal or an addition as one half of a rename. */
import {dataLossKinds} from '../../manifest/objects.ts';
import {findRenamedSettings, type Rename, type Setting} from '../../manifest/renames.ts';
import {lookupField} from '../../shared/field-path.ts';
import {asMapping, getStringField, isList, type JsonValue} from '../../shared/json.ts';
import {formatResource} from '../causes/cause.ts';
import type {SuspectChange} from '../evidence/field-changes.ts';
import {findRenamedResources} from '../revisions.ts';

const settingsFields: ReadonlySet<unknown> = new Set(['data', 'stringData', 'binaryData', 'env']);

function toVariable(item: JsonValue): Setting {
	const variable = asMapping(item);
	return {name: getStringField(variable, 'name') ?? '', value: variable['value'] ?? variable['valueFrom'] ?? ''};
}

const listSettings = (parent: JsonValue): readonly Setting[] =>
	isList(parent)
		? parent.map(item => toVariable(item))
		: Object.entries(asMapping(parent)).map(([name, value]) => ({name, value}));

/** The changes of one resource share their `documents`. */
const renamesByParent = new WeakMap<SuspectChange['documents'], Map<string, ReadonlyArray<Rename<string>>>>();

function listRenamedSiblings({documents, path}: SuspectChange): ReadonlyArray<Rename<string>> {
	const parent = path.slice(0, -1);
	const read = (side: 'before' | 'after'): readonly Setting[] =>
		listSettings(lookupField(documents[side]?.value ?? null, parent)?.value ?? null);
	const cache = renamesByParent.get(documents) ?? new Map<string, ReadonlyArray<Rename<string>>>();
	const key = JSON.stringify(parent);
	const renames =
		cache.get(key) ??
		findRenamedSettings(read('before'), read('after')).map(({before, after}) => ({
			before: before.name,
			after: after.name,
		}));
	renamesByParent.set(documents, cache.set(key, renames));
	return renames;
}

/** A claim under another name is empty, and a Job under another name is new work. */
const listRenamedResources = ({releases}: SuspectChange): ReadonlyArray<Rename<string>> =>
	findRenamedResources(releases.before, releases.after)
		.filter(({before: {kind}}) => kind !== 'Job' && !dataLossKinds.has(kind))
		.map(({before, after}) => ({before: formatResource(before), after: formatResource(after)}));

/** Returns the old and new name of the resource, key or variable. */
export function findRename(field: SuspectChange): Rename<string> | undefined {
	const {change, path, suspect} = field;
	const side = change === 'added' ? 'after' : 'before';
	if (path.length === 0) {
		return listRenamedResources(field).find(rename => rename[side] === formatResource(suspect.resource));
	}

	if (change === 'changed' || !settingsFields.has(path.at(-2))) {
		return undefined;
	}

	const key = path.at(-1);
	const name = typeof key === 'string' ? key : toVariable(field[side]).name;
	return listRenamedSiblings(field).find(rename => rename[side] === name);
}
