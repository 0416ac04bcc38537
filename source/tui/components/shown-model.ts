import type {Shown} from '../../core/text/shown.ts';

/** Model properties that contain enum values rather than display text. They are not redacted. */
type RoleKey = 'kind' | 'tone' | 'tones' | 'glyph';

export const roleKeys: ReadonlySet<string> = new Set<RoleKey>(['kind', 'tone', 'tones', 'glyph']);

type Text<T> = T extends string ? T : T extends ReadonlyArray<infer I> ? I : never;

/** Maps `string` to `never`, so that arbitrary text cannot bypass redaction in an enum property. */
type Role<T> = string extends Text<T> ? never : T;

/** A model after redaction: every string except enum values becomes `SafeText`. */
export type ShownModel<T> = T extends string
	? Shown
	: T extends readonly unknown[]
		? {readonly [I in keyof T]: ShownModel<T[I]>}
		: T extends object
			? {readonly [K in keyof T]: K extends RoleKey ? Role<T[K]> : ShownModel<T[K]>}
			: T;

export type ViewProperties<Model> = {readonly model: ShownModel<Model>; readonly columns: number; readonly height: number};
