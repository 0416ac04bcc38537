import type {Mapping} from '../../record/json-kinds.ts';

/** A field that is changed or removed in the target API version. `lossless` means that it has an equivalent there. */
export type ConversionNote = {readonly path: string; readonly what: string; readonly lossless: boolean};

export type ConversionResult = {readonly value: Mapping; readonly flags: readonly ConversionNote[]};

export type ResourceConverter = (value: Mapping) => ConversionResult;

export const noteLosslessChange = (path: string, description: string): ConversionNote => ({path, what: description, lossless: true});

/** A field that must be migrated manually. */
export const noteManualChange = (path: string, description: string): ConversionNote => ({path, what: description, lossless: false});

/** For kinds whose schema is the same in both versions. */
export const skipConversion: ResourceConverter = value => ({value, flags: []});
