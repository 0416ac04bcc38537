import type {Mapping} from '../../record/json-kinds.ts';

/** A field that is changed or removed in the target API version. `lossless` means that it has an equivalent there. */
export type FieldFlag = {readonly path: string; readonly what: string; readonly lossless: boolean};

export type Converted = {readonly value: Mapping; readonly flags: readonly FieldFlag[]};

export type Convert = (value: Mapping) => Converted;

export const moved = (path: string, what: string): FieldFlag => ({path, what, lossless: true});

/** A field that must be migrated manually. */
export const lost = (path: string, what: string): FieldFlag => ({path, what, lossless: false});

/** For kinds whose schema is the same in both versions. */
export const unchanged: Convert = value => ({value, flags: []});
