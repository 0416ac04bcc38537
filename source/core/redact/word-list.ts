/** Parses a whitespace-separated list of words. */
export const wordList = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/v));
