import type {FieldShape, ValueShape} from './types.ts';

export type TypeShape = ReadonlyMap<string, FieldShape>;

const scalar: ValueShape = {form: 'scalar'};

export const plainField: FieldShape = {pointer: true, value: scalar};

const namePattern = /^[^*.:\[\{~]+/v;

const valueOf = (text: string): ValueShape => {
	switch (text) {
		case '': {
			return scalar;
		}

		case ':quantity': {
			return {form: 'quantity'};
		}

		case ':intOrString': {
			return {form: 'intOrString'};
		}

		case ':bytes': {
			return {form: 'bytes'};
		}

		default: {
			return {form: 'struct', type: text};
		}
	}
};

const shapeOf = (pointer: boolean, rest: string): FieldShape => rest.startsWith('[]') || rest.startsWith('{}') ? {pointer, value: {form: rest.startsWith('[]') ? 'list' : 'map', of: valueOf(rest.slice(2))}} : {pointer, value: rest === '~' ? scalar : valueOf(rest.startsWith('.') ? rest.slice(1) : rest)};

const fieldOf = (token: string): readonly [string, FieldShape] => {
	const [name] = namePattern.exec(token)!;
	const rest = token.slice(name.length);
	return [name, rest.startsWith('*') ? shapeOf(true, rest.slice(1)) : shapeOf(false, rest)];
};

/**
 * Parses a table of Go types. Each line has a type name followed by its fields:
 *
 * - `name~`: a scalar
 * - `name*`: a pointer to a scalar, or a free-form value
 * - `name.Type`, `name*Type`: a struct, or a pointer to one
 * - `name[]Type`, `name{}Type`: a list or map, of scalars if the type is omitted
 * - a `:quantity`, `:intOrString` or `:bytes` suffix: a scalar with a special encoding
 */
export const readShapes = (table: string): ReadonlyMap<string, TypeShape> => new Map(table.trim().split('\n').map(line => {
	const [type, ...fields] = line.split(' ');
	return [type!, new Map(fields.map(fieldOf))] as const;
}));
