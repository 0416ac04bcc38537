import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import {matchesGlob, type Glob} from '../text/glob.ts';

const marks = ['prod', 'prd', 'live'];

/**
 * A name looks like production if one of its words starts or ends with `prod`, `prd` or `live`, so `delivery` does not
 * match. Words are split at non-letters and camelCase boundaries. A false positive only costs an extra confirmation.
 */
export const isProtected = (name: string): boolean => name
	.replaceAll(/(?<=\p{Lowercase_Letter})(?=\p{Uppercase_Letter})/gv, ' ')
	.toLowerCase()
	.split(/\P{Letter}+/v)
	.some(word => marks.some(mark => word.startsWith(mark) || word.endsWith(mark)));

export type NamePatterns = {readonly contexts: readonly Glob[]; readonly namespaces: readonly Glob[]};

/**
 * Configured overrides: `also` protects additional names, and `except` exempts names that would otherwise be protected.
 */
export type Protection = {readonly also: NamePatterns; readonly except: NamePatterns};

/** By default, only names that look like production are protected. */
export const builtInProtection: Protection = {also: {contexts: [], namespaces: []}, except: {contexts: [], namespaces: []}};

const isAmong = (name: string, patterns: readonly Glob[]): boolean => patterns.some(pattern => matchesGlob(pattern, name));

/**
 * True if the context or namespace is protected, in which case the user must type the context name. Exemptions apply
 * separately, so a protected namespace stays protected in an exempt context.
 */
export const isProtectedPlace = ({also, except}: Protection, {context, namespace}: Pick<ClusterIdentity, 'context' | 'namespace'>): boolean => {
	const holds = (name: string, of: keyof NamePatterns): boolean => !isAmong(name, except[of]) && (isProtected(name) || isAmong(name, also[of]));
	return (context !== null && holds(context, 'contexts')) || holds(namespace, 'namespaces');
};
