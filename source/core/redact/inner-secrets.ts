import {findSecretAssignments} from './assignments.ts';
import {isPrintableText, decodeBase64Text} from './base64.ts';
import {findPemBlocks} from './pem-blocks.ts';
import {findUrlCredentials} from './urls.ts';

/** Shorter strings are not searched for nested secrets. */
const minEmbeddedFileLength = 12;

const isPrivateKeyBody = (text: string, start: number): boolean => /PRIVATE KEY(?: BLOCK)?-----(?:\s|\\{1,7}[nr])*$/v.test(text.slice(Math.max(0, start - 60), start));

/** Each line of a private key is treated as a secret, since it may be printed alone. */
const extractPrivateKeyLines = (text: string): string[] => findPemBlocks(text)
	.filter(({start}) => isPrivateKeyBody(text, start))
	.flatMap(({start, end}) => text.slice(start, end).split(/\\{1,7}n|\n/v))
	.map(line => line.trim());

/** Decodes a base64 `user:password` pair, as used by registries and HTTP headers. Returns the pair and the password. */
const decodeBasicCredentials = (text: string): string[] => {
	const decoded = text.length < 12 ? null : decodeBase64Text(text);
	return decoded === null || !isPrintableText(decoded) ? [] : [decoded, ...decoded.includes('\n') ? [] : decoded.split(':').slice(1)];
};

/** Extracts the secrets from text that is not itself a secret, such as a config file or log. */
export function extractSecretsFromText(text: string): readonly string[] {
	if (text.length < minEmbeddedFileLength) {
		return [];
	}

	const assigned = findSecretAssignments(text, () => false);
	const found = [...findUrlCredentials(text), ...assigned].map(({secret}) => secret);
	return [...found, ...extractPrivateKeyLines(text), ...found.flatMap(secret => decodeBasicCredentials(secret))];
}

/** Extracts the secrets nested in a secret value, such as a config file, private key or base64 credentials. */
export const extractNestedSecrets = (secret: string): readonly string[] => [...extractSecretsFromText(secret), ...decodeBasicCredentials(secret)];
