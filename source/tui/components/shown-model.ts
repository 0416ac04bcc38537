import type {SafeText} from '../../core/text/shown.ts';

/** Model properties that contain enum values rather than display text. They are not redacted. */
type ModelEnumKey = 'kind' | 'tone' | 'tones' | 'glyph';

export const modelEnumKeys: ReadonlySet<string> = new Set<ModelEnumKey>(['kind', 'tone', 'tones', 'glyph']);

type StringOrElement<T> = T extends string ? T : T extends ReadonlyArray<infer I> ? I : never;

/** Maps `string` to `never`, so that arbitrary text cannot bypass redaction in an enum property. */
type LiteralOnly<T> = string extends StringOrElement<T> ? never : T;

/** A model after redaction: every string except enum values becomes `SafeText`. */
export type SafeModel<T> = T extends string
	? SafeText
	: T extends readonly unknown[]
		? {readonly [I in keyof T]: SafeModel<T[I]>}
		: T extends object
			? {readonly [K in keyof T]: K extends ModelEnumKey ? LiteralOnly<T[K]> : SafeModel<T[K]>}
			: T;

export type ViewProperties<Model> = {readonly model: SafeModel<Model>; readonly columns: number; readonly height: number};
