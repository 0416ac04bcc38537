import {Buffer} from 'node:buffer';
import type {Impersonation} from './kubeconfig.ts';

const percentEncode = (character: string): string => [...Buffer.from(character)].map(byte => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('');

// Punctuation allowed in a header name (an RFC 9110 token), excluding `%`.
const headerNamePunctuation: ReadonlySet<string> = new Set('!#$&\'*+-.^_`|~');

/**
 * Percent-encodes an `as-user-extra` key for use in a header name, as client-go does (`transport/round_trippers.go`).
 */
const escapeHeaderKey = (key: string): string => Array.from(key, character => /[0-9a-z]/iv.test(character) || headerNamePunctuation.has(character) ? character : percentEncode(character)).join('');

/** Returns no headers unless a user is being impersonated. */
export const buildImpersonationHeaders = ({user, uid, groups, extra}: Impersonation): Readonly<Record<string, string | readonly string[]>> => user === null
	? {}
	: {
		'Impersonate-User': user,
		...uid !== null && {'Impersonate-Uid': uid},
		...groups.length > 0 && {'Impersonate-Group': groups},
		...Object.fromEntries(Object.entries(extra).map(([key, values]) => [`Impersonate-Extra-${escapeHeaderKey(key)}`, values])),
	};
