import type {JsonValue} from './types.ts';

/** Returns null instead of throwing if the text is not valid JSON. */
export const parseJson = (text: string): JsonValue => {
	try {
		return JSON.parse(text) as JsonValue;
	} catch {
		return null;
	}
};
