import {groupOf} from '../manifest/address.ts';
import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {compareObjects, textOf, type Comparison, type Sides} from './compare.ts';
import type {Difference} from './difference.ts';
import {valueAt} from './fields/steps.ts';
import {foldDifference} from './fold-difference.ts';
import {asServed} from './next/as-served.ts';
import {isHolder} from './next/claims.ts';
import {isAround, type FieldPath} from './path.ts';
import {provenLists} from './proven-lists.ts';
import type {Folded, RawChange} from './types.ts';
import {createWalk} from './walk.ts';

const serversOwn: ReadonlySet<string> = new Set(['creationTimestamp', 'generation', 'managedFields', 'resourceVersion', 'selfLink', 'uid']);

/** Removes the status and the metadata that can change on any write, including a dry run. */
const withoutServersOwn = (answer: Readonly<Record<string, JsonValue>>): JsonValue => {
	const {status: _status, metadata = null, ...rest} = answer;
	return {...rest, metadata: isMapping(metadata) ? Object.fromEntries(Object.entries(metadata).filter(([name]) => !serversOwn.has(name))) : metadata};
};

const isOnOneWay = (one: FieldPath, other: FieldPath): boolean => isAround(one, other) || isAround(other, one);

const touches = (changes: readonly RawChange[], {path}: RawChange): boolean => changes.some(other => isOnOneWay(other.path, path));

/** Whether the document has the field, or its closest existing ancestor is a list. */
const reaches = (document: JsonValue, path: FieldPath): boolean => {
	let {length} = path;
	while (length > 0 && valueAt(document, path.slice(0, length)) === null) {
		length--;
	}

	return length === path.length || Array.isArray(valueAt(document, path.slice(0, length))?.value ?? null);
};

/**
 * Detects drift using the result of a server-side dry run with `--force-conflicts`. Falls back to the local comparison
 * if that result is not an object.
 *
 * A field that the apply would change is drift if the release sets or owns it. Other changes come from the API server
 * or a webhook and are ignored, as are local differences that the apply leaves unchanged. An apply does not remove
 * fields added by others or left by a client-side apply, so those come from the local comparison.
 *
 * Verified on Helm 3.22.0 and 4.3.1: the dry run equals the live state after an install, upgrade or rollback.
 */
export const compareByServer = (sides: Sides, forced: JsonValue): Comparison => {
	const {desired, live, managers, folds} = sides;
	const local = compareObjects(sides);
	if (!isMapping(forced)) {
		return local;
	}

	const {ours} = local;
	const [apiVersion, kind] = [textOf(desired, 'apiVersion'), textOf(desired, 'kind')];
	const ground = {group: groupOf(apiVersion), kind, proven: provenLists(managers)};
	const stored = ground.group === '' ? asServed(desired) : desired;
	const isOurs = (path: FieldPath): boolean => reaches(stored, path) || (ours !== null && managers.some(entry => entry.manager === ours && isHolder(entry, path)));

	const changes: RawChange[] = [];
	const folded: Folded[] = [];
	for (const effect of createWalk(ground).walk(withoutServersOwn(forced), live)) {
		const {path} = effect.change;
		const difference: Difference = {...effect, change: {...effect.change, stored: valueAt(stored, path)?.value ?? effect.change.stored}};
		const {change} = difference;
		const found = foldDifference(difference, {...sides, ...ground, apiVersion, ours}, folds);
		if (found !== null) {
			folded.push(found);
		} else if (isOurs(path) || touches(local.changes, change)) {
			changes.push(change);
		} else {
			folded.push({...change, code: 'server-writes', reason: 'the API server or a webhook changes this on every apply'});
		}
	}

	const told = [...changes, ...folded];
	const left = local.changes.filter(change => !touches(told, change));
	// An apply ignores stored nulls, so an unchanged dry run proves nothing about those fields.
	const isUnseen = ({change, stored: want}: RawChange): boolean => change === 'extra' || want === null;
	return {
		...local,
		changes: [...changes, ...left.filter(change => isUnseen(change))],
		folded: [
			...local.folded.filter(change => !touches(told, change)),
			...folded,
			...left.filter(change => !isUnseen(change)).map(change => ({...change, code: 'dry-run', reason: 'the values are equivalent: a server-side dry run leaves this field unchanged'})),
		],
		extras: local.extras.filter(({path}) => !changes.some(change => isOnOneWay(change.path, path))),
	};
};
