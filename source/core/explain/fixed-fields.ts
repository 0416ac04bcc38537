import {getImmutableFields} from '../object/fixed-fields.ts';

/**
 * Finds an immutable field in a server-side apply conflict. The API server rejects a change to it even with
 * --force-conflicts.
 * Conflicts list their fields as `- .spec.selector` or `: .roleRef` (verified on Helm 4.3.1).
 */
export const findImmutableConflictField = (object: string | null, text: string): string | null => {
	const {plain, deep} = getImmutableFields(/^\w+/v.exec(object ?? '')?.[0] ?? '');
	const conflictingFields = Array.from(text.matchAll(/[\s:]\.(?<field>[\w.]+)/gv), ({groups}) => groups!['field']!);
	return [...plain, ...deep].find(field => conflictingFields.some(name => name === field || name.startsWith(`${field}.`))) ?? null;
};
