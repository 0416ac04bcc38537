import {rootTypeOf} from './kinds.ts';
import {otherFields} from './other-fields.ts';
import {podFields} from './pod-fields.ts';
import {plainField, readShapes, type TypeShape} from './read-shapes.ts';
import type {FieldShape, Place, ValueShape} from './types.ts';

let tables: ReadonlyMap<string, TypeShape> | null = null;

/** Parses the schema tables on first use, because many commands never need them. */
const shapes = (): ReadonlyMap<string, TypeShape> => {
	tables ??= new Map([...readShapes(podFields), ...readShapes(otherFields)]);
	return tables;
};

export const hasField = (type: string, name: string): boolean => shapes().get(type)?.has(name) ?? false;

/** Unknown fields are treated as pointers to a scalar. */
export const fieldShape = (type: string, name: string): FieldShape => shapes().get(type)?.get(name) ?? plainField;

const given = (value: ValueShape): FieldShape => ({pointer: false, value});

/** Returns null below scalars and free-form values, whose children have no schema. */
export const placeBelow = (place: Place, step: string): Place | null => {
	const {value} = place.shape;
	switch (value.form) {
		case 'struct': {
			return {part: 'field', type: value.type, field: step, shape: fieldShape(value.type, step)};
		}

		case 'list': {
			return step === '[]' ? {...place, part: 'item', shape: given(value.of)} : null;
		}

		case 'map': {
			return {...place, part: 'entry', shape: given(value.of)};
		}

		default: {
			return null;
		}
	}
};

/** A placeholder Go type for custom resources, of which only `metadata` has a known schema. */
const customRoot = 'CustomResource';

const metadataOf = (type: string): Place => ({part: 'field', type, field: 'metadata', shape: {pointer: false, value: {form: 'struct', type: 'ObjectMeta'}}});

/**
 * Looks up a path in the Go types of a kind. `[]` in the path stands for any list item.
 *
 * Returns null for the root, inside free-form values, and for custom resource fields outside `metadata`.
 */
export const placeOf = (group: string, kind: string, steps: readonly string[]): Place | null => {
	const [first, ...rest] = steps;
	const root = rootTypeOf(group, kind);
	if (first === undefined || (root === null && first !== 'metadata')) {
		return null;
	}

	let place: Place | null = first === 'metadata' ? metadataOf(root ?? customRoot) : {part: 'field', type: root!, field: first, shape: fieldShape(root!, first)};
	for (const step of rest) {
		place = place === null ? null : placeBelow(place, step);
	}

	return place;
};
