import type {FieldSchema, ValueSchema} from './types.ts';

export type GoTypeSchema = ReadonlyMap<string, FieldSchema>;

const scalarSchema: ValueSchema = {form: 'scalar'};

export const scalarPointerField: FieldSchema = {pointer: true, value: scalarSchema};

const fieldNamePattern = /^[^*.:\[\{~]+/v;

const parseValueSchema = (text: string): ValueSchema => {
	switch (text) {
		case '': {
			return scalarSchema;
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

const parseFieldSchema = (pointer: boolean, rest: string): FieldSchema => rest.startsWith('[]') || rest.startsWith('{}') ? {pointer, value: {form: rest.startsWith('[]') ? 'list' : 'map', of: parseValueSchema(rest.slice(2))}} : {pointer, value: rest === '~' ? scalarSchema : parseValueSchema(rest.startsWith('.') ? rest.slice(1) : rest)};

const parseFieldToken = (token: string): readonly [string, FieldSchema] => {
	const [name] = fieldNamePattern.exec(token)!;
	const rest = token.slice(name.length);
	return [name, rest.startsWith('*') ? parseFieldSchema(true, rest.slice(1)) : parseFieldSchema(false, rest)];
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
export const readShapes = (table: string): ReadonlyMap<string, GoTypeSchema> => new Map(table.trim().split('\n').map(line => {
	const [type, ...fields] = line.split(' ');
	return [type!, new Map(fields.map(parseFieldToken))] as const;
}));
