import type {Mapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import type {NormalizerContext} from '../../fold.ts';
import type {FieldPath} from '../../path.ts';

/** The inputs for computing the default of a live-only field. */
export type DefaultingContext = {
	/** The field's parent in the stored resource, or an empty object if there is none. */
	readonly stored: Mapping;
	readonly live: Mapping;
	/** The field's path in the live resource. */
	readonly path: FieldPath;
	readonly context: NormalizerContext;
};

/** A constant default, or a function that computes one and returns undefined if no default applies. */
export type FieldDefault = JsonValue | ((defaultContext: DefaultingContext) => JsonValue | undefined);

/** Keyed by `GoType.field`. */
export type FieldDefaults = Readonly<Record<string, FieldDefault>>;
