/** Parses a whitespace-separated list of words. */
export const parseWordSet = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/v));
