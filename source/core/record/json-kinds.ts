import type {JsonValue} from './types.ts';

export type Mapping = Readonly<Record<string, JsonValue>>;

export const isMapping = (value: JsonValue | undefined): value is Mapping => typeof value === 'object' && value !== null && !Array.isArray(value);

export const isList = (value: JsonValue): value is readonly JsonValue[] => Array.isArray(value);
