import {createRedactedLookup, type Redactor} from '../../redact/types.ts';
import {getChangeType} from '../../shared/diff/change.ts';
import {lookupSegment} from '../../shared/field-path.ts';
import {isJsonEqual, isList, isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {formatValuePath, listLeaves} from '../../values/paths.ts';
import type {PlannedValue} from '../plan/types.ts';

/** Lists are reported whole, because that is how a values file overrides them. */
export const listValueChanges = (before: Mapping, after: Mapping, redactor: Redactor): readonly PlannedValue[] => {
	const index = (values: Mapping): ReadonlyMap<string, {readonly value: JsonValue; readonly redacted: JsonValue}> => {
		const redact = createRedactedLookup(redactor, values, ['config']);
		return new Map(
			listLeaves(values, false).map(({path, value}) => [
				formatValuePath(path),
				{value, redacted: redact(path, value)},
			]),
		);
	};

	const [oldLeaves, newLeaves] = [index(before), index(after)];
	return [...new Set([...newLeaves.keys(), ...oldLeaves.keys()])].flatMap((path): PlannedValue[] => {
		const [from, to] = [oldLeaves.get(path), newLeaves.get(path)];
		const change = getChangeType(from ?? null, to ?? null);
		return from && to && isJsonEqual(from.value, to.value)
			? []
			: [{path, change, before: from?.redacted ?? null, after: to?.redacted ?? null}];
	});
};

const unmask = (edited: JsonValue, masked: JsonValue, original: JsonValue): JsonValue => {
	if (isJsonEqual(edited, masked)) {
		return original;
	}

	const unmaskChild = (child: JsonValue, key: string | number): JsonValue =>
		unmask(child, lookupSegment(masked, key)?.value ?? null, lookupSegment(original, key)?.value ?? null);
	if (isList(edited) && isList(masked)) {
		return edited.map((item, position) => {
			const moved = masked.findIndex(candidate => isJsonEqual(candidate, item));
			return unmaskChild(item, moved === -1 || isJsonEqual(masked[position] ?? null, item) ? position : moved);
		});
	}

	return isMapping(edited) && isMapping(masked)
		? Object.fromEntries(Object.entries(edited).map(([key, child]) => [key, unmaskChild(child, key)]))
		: edited;
};

/** Puts the secrets back wherever the user left their masks unchanged. */
export const restoreMaskedValues = (edited: Mapping, masked: JsonValue, original: Mapping): Result<Mapping> => {
	const values = unmask(edited, masked, original) as Mapping;
	const remaining = listLeaves(values, true).find(leaf => JSON.stringify(leaf).includes('⟨#'));
	return remaining === undefined
		? ok(values)
		: fail(
				'usage',
				`${formatValuePath(remaining.path)} was edited or moved but still contains a masked secret.`,
				'Leave the value as it was, or replace the mask with the secret.',
			);
};
