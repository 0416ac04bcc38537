/** A conflicting field manager and the part of the error that lists its fields. */
type Conflict = {readonly manager: string; readonly text: string};

const most = 50;

const conflict = /\bconflicts?\s+with\s+"(?<manager>[^"]{1,253})"/gv;

/** Splits a server-side apply conflict error by field manager. */
export const conflictsIn = (text: string): readonly Conflict[] => {
	const found = text.matchAll(conflict).take(most).toArray();
	return found.map((match, index) => ({
		manager: match.groups!['manager']!,
		text: text.slice(match.index, found[index + 1]?.index),
	}));
};

const managedBy = /app\.kubernetes\.io\/managed-by"?\s+must\s+equal\s+"Helm":\s+current\s+value\s+is\s+"(?<manager>[^"]{1,253})"/v;

/** Extracts the current `app.kubernetes.io/managed-by` value from an ownership error, if it has one. */
export const labelledManager = (text: string): string | null => managedBy.exec(text)?.groups?.['manager'] ?? null;
