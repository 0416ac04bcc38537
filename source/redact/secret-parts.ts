/** Finds what an application may print of a Secret's value, apart from the whole of it. */
import {
	hasOnlyPlainWords,
	isHostAndPort,
	isPlaceholderOrReference,
	isPlainLink,
	isPrintableText,
	looksLikeResourceName,
} from './plain-values.ts';
import {describesSetting, getKeySensitivity} from './secret-names.ts';
import {createRootLocation, walkScalars} from './tree.ts';
import {parseYamlTree} from './yaml-tree.ts';

/** A value with its key in the Secret or file. The key is empty for a line that has none. */
export type SecretPart = {readonly key: string; readonly text: string};

/** A larger file counts as configuration. Its ordinary words also occur in logs, so they are not treated as secrets. */
const maxPartsOfCredentialFile = 16;

/** Certificates are public, and the lines of private keys are collected elsewhere. */
const pemBlockPattern = /-----BEGIN [A-Z ]+-----[^-]*-----END [A-Z ]+-----/gu;
const assignmentPattern = /^(?:export )?(?<key>[\w.-]+)\s*(?:=(?!=|$)|:\s)\s*["']?(?<text>.*?)["']?[,;]?$/u;
const quantityPattern = /^v?\d[\d.]*(?:[a-z]{1,2}|[KMGT]i?B?|(?:alpha|beta)\d)?$|^\d{4}-\d\d-\d\d/u;

function listLeaves(file: string): readonly SecretPart[] {
	const isDocument =
		/^[[{].*[\]}]$/su.test(file) || (file.includes('\n') && /^[\s-]*["']?[\w.-]+["']?:\s/mu.test(file));
	const parsed = isDocument ? parseYamlTree(file) : null;
	return (parsed?.isBroken === false ? parsed.documents : [])
		.filter(({type}) => type !== 'leaf')
		.flatMap(tree => [...walkScalars(tree, createRootLocation())])
		.map(([{text}, {path, beside}]) => ({key: beside ?? path.at(-1) ?? '', text: text.trim()}));
}

const listLines = (file: string): readonly SecretPart[] =>
	file
		.replaceAll(pemBlockPattern, '')
		.split('\n')
		.map(line => line.trim())
		.filter(line => line !== '' && !/^(?:#|\/\/ |\[[\w .-]+\]$)/u.test(line))
		.map(line => ({key: '', text: line, ...assignmentPattern.exec(line)?.groups}));

const splitFile = (file: string): readonly SecretPart[] => {
	const leaves = listLeaves(file);
	return leaves.length > 0
		? leaves.flatMap(leaf => (leaf.text.includes('\n') ? [leaf, ...listLines(leaf.text)] : leaf))
		: listLines(/\n|^[^=]*:/u.test(file) ? file : '');
};

/** Addresses, paths and numbers say where something failed, and are no credentials. */
const isSetting = (text: string): boolean =>
	isPlaceholderOrReference(text) ||
	isHostAndPort(text) ||
	isPlainLink(text) ||
	quantityPattern.test(text) ||
	text.includes('{{');

const looksGenerated = (text: string): boolean =>
	/\p{Letter}/u.test(text) &&
	/\d/u.test(text) &&
	!/\s|:\/\//u.test(text) &&
	!hasOnlyPlainWords(text) &&
	!isSetting(text);

/** Splits a line such as `user:password` or `token,user,group`. The credentials of URLs are collected elsewhere. */
const listFields = (line: string): readonly string[] =>
	line.split(/[\s"',;<=>|]+/u).flatMap(field => (isSetting(field) || field.includes('://') ? [] : field.split(':')));

const isPasswordKey = (key: string): boolean => ['secret', 'ambiguous'].includes(getKeySensitivity(key));

/** Whether a value is worth hiding although it is too short to be searched for inside other words. */
export const isPassword = ({key, text}: SecretPart): boolean =>
	isPasswordKey(key)
		? !isPlaceholderOrReference(text)
		: text.length >= 6 && !describesSetting(key) && looksGenerated(text);

/** The JSON or YAML leaves of a file in a Secret, or else its lines, and the fields in them that look generated. */
export function listSecretParts(value: string): readonly SecretPart[] {
	const parts = isPrintableText(value) ? splitFile(value.trim()) : [];
	const isCredential = ({key, text}: SecretPart): boolean => {
		if (describesSetting(key)) {
			return looksGenerated(text) && !looksLikeResourceName(text);
		}

		return parts.length > maxPartsOfCredentialFile
			? looksGenerated(text)
			: !isSetting(text) || /^\d{12,}$/u.test(text);
	};

	return parts.flatMap(part => [
		...(isPassword(part) || isCredential(part) ? [part] : []),
		...listFields(part.text)
			.filter(text => text !== part.text && looksGenerated(text))
			.map(text => ({key: '', text})),
	]);
}
