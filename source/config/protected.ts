import type {ClusterIdentity} from '../kubernetes/types.ts';
import {matchesGlob, type Glob} from '../shared/glob.ts';

const productionKeywords = ['prod', 'prd', 'live'];

/**
 * A name looks like production if one of its words starts or ends with `prod`, `prd` or `live`, so `delivery` does not
 * match. Words are split at non-letters and camelCase boundaries. A false positive only costs an extra confirmation.
 */
export const looksLikeProduction = (name: string): boolean =>
	name
		.replaceAll(/(?<=\p{Lowercase_Letter})(?=\p{Uppercase_Letter})/gu, ' ')
		.toLowerCase()
		.split(/\P{Letter}+/u)
		.some(word => productionKeywords.some(keyword => word.startsWith(keyword) || word.endsWith(keyword)));

type NamePatterns = {readonly contexts: readonly Glob[]; readonly namespaces: readonly Glob[]};

/**
 * Configured overrides: `also` protects additional names, and `except` exempts names that would otherwise be protected.
 */
export type ProtectionConfig = {readonly also: NamePatterns; readonly except: NamePatterns};

/** By default, only names that look like production are protected. */
export const defaultProtection: ProtectionConfig = {
	also: {contexts: [], namespaces: []},
	except: {contexts: [], namespaces: []},
};

const matchesAnyGlob = (name: string, patterns: readonly Glob[]): boolean =>
	patterns.some(pattern => matchesGlob(pattern, name));

/**
 * True if the context or namespace is protected, in which case the user must type the context name. Exemptions apply
 * separately, so a protected namespace stays protected in an exempt context.
 */
export const isProtectedTarget = (
	{also, except}: ProtectionConfig,
	{context, namespace}: Pick<ClusterIdentity, 'context' | 'namespace'>,
): boolean => {
	const isProtectedName = (name: string, category: keyof NamePatterns): boolean =>
		!matchesAnyGlob(name, except[category]) && (looksLikeProduction(name) || matchesAnyGlob(name, also[category]));
	return (context !== null && isProtectedName(context, 'contexts')) || isProtectedName(namespace, 'namespaces');
};
