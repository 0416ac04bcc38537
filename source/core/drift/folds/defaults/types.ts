import type {Mapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import type {FoldContext} from '../../fold.ts';
import type {FieldPath} from '../../path.ts';

/** The inputs for computing the default of a live-only field. */
export type Around = {
	/** The field's parent in the stored resource, or an empty object if there is none. */
	readonly stored: Mapping;
	readonly live: Mapping;
	/** The field's path in the live resource. */
	readonly path: FieldPath;
	readonly context: FoldContext;
};

/** A constant default, or a function that computes one and returns undefined if no default applies. */
export type Default = JsonValue | ((around: Around) => JsonValue | undefined);

/** Keyed by `GoType.field`. */
export type Defaults = Readonly<Record<string, Default>>;
