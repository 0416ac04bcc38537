/** A conflicting field manager and the part of the error that lists its fields. */
type ManagerConflictText = {readonly manager: string; readonly text: string};

const maxConflictsPerResource = 50;

const conflictManagerPattern = /\bconflicts?\s+with\s+"(?<manager>[^"]{1,253})"/gv;

/** Splits a server-side apply conflict error by field manager. */
export const splitConflictsByManager = (text: string): readonly ManagerConflictText[] => {
	const found = text.matchAll(conflictManagerPattern).take(maxConflictsPerResource).toArray();
	return found.map((match, index) => ({
		manager: match.groups!['manager']!,
		text: text.slice(match.index, found[index + 1]?.index),
	}));
};

const managedByErrorPattern = /app\.kubernetes\.io\/managed-by"?\s+must\s+equal\s+"Helm":\s+current\s+value\s+is\s+"(?<manager>[^"]{1,253})"/v;

/** Extracts the current `app.kubernetes.io/managed-by` value from an ownership error, if it has one. */
export const extractManagedByLabel = (text: string): string | null => managedByErrorPattern.exec(text)?.groups?.['manager'] ?? null;
