import {findAssignments} from './assignments.ts';
import {isReadable, textOfBase64} from './base64.ts';
import {findPemBlocks} from './pem-blocks.ts';
import {findInUrls} from './urls.ts';

/** Shorter strings are not searched for nested secrets. */
const shortestFile = 12;

const isPrivate = (text: string, start: number): boolean => /PRIVATE KEY(?: BLOCK)?-----(?:\s|\\{1,7}[nr])*$/v.test(text.slice(Math.max(0, start - 60), start));

/** Each line of a private key is treated as a secret, since it may be printed alone. */
const keyLines = (text: string): string[] => findPemBlocks(text)
	.filter(({start}) => isPrivate(text, start))
	.flatMap(({start, end}) => text.slice(start, end).split(/\\{1,7}n|\n/v))
	.map(line => line.trim());

/** Decodes a base64 `user:password` pair, as used by registries and HTTP headers. Returns the pair and the password. */
const login = (text: string): string[] => {
	const inside = text.length < 12 ? null : textOfBase64(text);
	return inside === null || !isReadable(inside) ? [] : [inside, ...inside.includes('\n') ? [] : inside.split(':').slice(1)];
};

/** Extracts the secrets from text that is not itself a secret, such as a config file or log. */
export function secretsInText(text: string): readonly string[] {
	if (text.length < shortestFile) {
		return [];
	}

	const assigned = findAssignments(text, () => false);
	const found = [...findInUrls(text), ...assigned].map(({secret}) => secret);
	return [...found, ...keyLines(text), ...found.flatMap(secret => login(secret))];
}

/** Extracts the secrets nested in a secret value, such as a config file, private key or base64 credentials. */
export const secretsInSecret = (secret: string): readonly string[] => [...secretsInText(secret), ...login(secret)];
