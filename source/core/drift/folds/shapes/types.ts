/** A value's type, in just enough detail to decide whether two representations are equivalent. */
export type ValueSchema =
	| {readonly form: 'scalar' | 'quantity' | 'intOrString' | 'bytes'}
	| {readonly form: 'struct'; readonly type: string}
	| {readonly form: 'list' | 'map'; readonly of: ValueSchema};

/** A Go struct field. Only pointer fields distinguish an omitted value from the zero value. */
export type FieldSchema = {readonly pointer: boolean; readonly value: ValueSchema};

/** The result of looking up a path in the Go types of a kind. */
export type SchemaNode = {
	/** Whether the path ends at a struct field, a map entry or a list item. */
	readonly part: 'field' | 'entry' | 'item';
	/** The Go type that declares the field, or the enclosing map or list. */
	readonly type: string;
	readonly field: string;
	readonly shape: FieldSchema;
};
