import type {Release} from '../helm/types.ts';
import type {JsonValue} from '../shared/json.ts';
import {findSecretAssignments} from './assignments.ts';
import {decideRedaction, isPortField, isSecretKeyName} from './classify.ts';
import {splitAtDocumentMarkers} from './documents.ts';
import {listSecretEncodings} from './known-values.ts';
import {
	decodeBase64Text,
	formatAllowlistField,
	hasOnlyPlainWords,
	isHostAndPort,
	isNumericText,
	isPlainLink,
	isPrintableText,
	isToggleValue,
} from './plain-values.ts';
import {getKeySensitivity, parseWordSet} from './secret-names.ts';
import {isPassword, listSecretParts} from './secret-parts.ts';
import {findPemBlocks} from './token-formats.ts';
import {
	buildJsonTree,
	createRootLocation,
	getPathInResource,
	walkScalars,
	type DocumentNode,
	type NodeLocation,
} from './tree.ts';
import {findUrlCredentials} from './urls.ts';
import {parseYamlTree} from './yaml-tree.ts';

/** Shorter strings are not searched for nested secrets. */
const minEmbeddedFileLength = 12;

const isPrivateKeyBody = (text: string, start: number): boolean =>
	/PRIVATE KEY(?: BLOCK)?-----(?:\s|\\{1,7}[nr])*$/u.test(text.slice(Math.max(0, start - 60), start));

/** Each line of a private key is treated as a secret, since it may be printed alone. */
const extractPrivateKeyLines = (text: string): string[] =>
	findPemBlocks(text)
		.filter(({start}) => isPrivateKeyBody(text, start))
		.flatMap(({start, end}) => text.slice(start, end).split(/\\{1,7}n|\n/u))
		.map(line => line.trim());

/** Decodes a base64 `user:password` pair, as used by registries and HTTP headers. Returns the pair and the password. */
const decodeBasicCredentials = (text: string): string[] => {
	const decoded = text.length < 12 ? null : decodeBase64Text(text);
	return decoded === null || !isPrintableText(decoded)
		? []
		: [decoded, ...(decoded.includes('\n') ? [] : decoded.split(':').slice(1))];
};

/** Extracts the secrets from text that is not itself a secret, such as a config file or log. */
function extractSecretsFromText(text: string): readonly string[] {
	if (text.length < minEmbeddedFileLength) {
		return [];
	}

	const assigned = findSecretAssignments(text, () => false);
	const found = [...findUrlCredentials(text), ...assigned].map(({secret}) => secret);
	return [...found, ...extractPrivateKeyLines(text), ...found.flatMap(secret => decodeBasicCredentials(secret))];
}

/** Extracts the secrets nested in a secret value, such as a config file, private key or base64 credentials. */
export const extractNestedSecrets = (secret: string): readonly string[] => [
	...extractSecretsFromText(secret),
	...decodeBasicCredentials(secret),
];

/** The secrets to redact wherever they appear, and the names that must stay readable. */
export type SecretsAndNames = {
	readonly secrets: readonly string[];
	/** The secrets from a Secret's data that are redacted even if they are short. */
	readonly passwords?: readonly string[];
	readonly names: readonly string[];
};

const referenceKeys = parseWordSet(
	'secretName configMapName claimName serviceAccountName serviceAccount existingSecret existingClaim ' +
		'ingressClassName storageClassName image',
);

/** Whether the field contains a resource or image name. */
const isResourceNameField = (location: NodeLocation): boolean => {
	const path = getPathInResource(location);
	const key = path.at(-1) ?? '';
	if (referenceKeys.has(key)) {
		return true;
	}

	const parentKey = path.at(-2) ?? '';
	const isOwnName = parentKey === 'metadata' && (key === 'name' || key === 'namespace');
	const isReference = key === 'name' && /(?:Ref|^configMap|^containers)$/u.test(parentKey);
	return location.object !== null && (isOwnName || isReference || (path.length === 1 && key === 'kind'));
};

/**
 * Plain words are common under secret-like keys, so they are redacted globally only if they come from a Secret's data.
 */
const isNotPlainWord = (value: string): boolean => !/^\p{Letter}{1,15}$/u.test(value);

export function collectSecretsAndNames(tree: DocumentNode, isKept: (name: string) => boolean): SecretsAndNames {
	const secrets: string[] = [];
	const passwords: string[] = [];
	const names: string[] = [];
	for (const [leaf, location] of walkScalars(tree, createRootLocation())) {
		if (isResourceNameField(location)) {
			names.push(leaf.text);
		}

		// The UI redacts each line again on its own, without the structure that shows these to be harmless.
		const key = location.path.at(-1) ?? '';
		if (isSecretKeyName(leaf.text, location)) {
			names.push(formatAllowlistField('key', leaf.text));
		} else if (isPortField(leaf.text, location) && getKeySensitivity(key) !== 'none') {
			names.push(formatAllowlistField(key, leaf.text));
		}

		// A secret that equals a resource name is still collected; a known Secret key name is not.
		const verdict = decideRedaction(
			leaf,
			location,
			name => name === formatAllowlistField('key', leaf.text) && isKept(name),
		);
		if (verdict.act === 'hide' && verdict.why === 'data') {
			const parts = listSecretParts(verdict.secret);
			const nested = extractNestedSecrets(verdict.secret).filter(isNotPlainWord);
			secrets.push(verdict.secret, ...nested, ...parts.map(({text}) => text));
			passwords.push(
				...[{key, text: verdict.secret.trim()}, ...parts]
					.filter(part => isPassword(part))
					.map(({text}) => text),
				...findUrlCredentials(verdict.secret).map(({secret}) => secret),
			);
		} else if (verdict.act === 'hide') {
			secrets.push(...[verdict.secret, ...extractNestedSecrets(verdict.secret)].filter(isNotPlainWord));
		} else if (verdict.act === 'text') {
			const found = extractSecretsFromText(leaf.text);
			secrets.push(...found.filter(isNotPlainWord));
		}
	}

	return {secrets, passwords, names};
}

type SecretOnlyValue = {
	readonly path: readonly string[];
	readonly text: string;
	/** False for words, short numbers and host names, which logs and events also contain for unrelated reasons. */
	readonly isDistinctive: boolean;
};

/** Shorter values occur in any configuration file by chance, so they must match a whole Secret value. */
const minEmbeddedLength = 4;

const secretKindFieldPattern = /kind["']?\s*:\s*["']?Secret\b/u;

/** Undoes the indentation and line folding of `indent` and `toYaml`. */
const collapseWhitespace = (text: string): string => text.replaceAll(/\s+/gu, ' ').trim();

const listYamlScalars = (yaml: string) =>
	parseYamlTree(yaml).documents.flatMap(tree => [...walkScalars(tree, createRootLocation())]);

/** The documents of the manifest and the hooks. */
export const listRenderedDocuments = ({manifest, manifestChunks = [manifest], hooks}: Release): readonly string[] =>
	[...manifestChunks, ...hooks.map(hook => hook.manifest)].flatMap(text => splitAtDocumentMarkers(text));

/** Separates the decoded data of a release's Secrets from everything else that it renders. */
const splitRenderedText = (release: Release): {secretData: string[]; otherText: string[]} => {
	const secretData: string[] = [];
	const otherText: string[] = [];
	for (const document of listRenderedDocuments(release)) {
		if (!document.includes('Secret') || !secretKindFieldPattern.test(document)) {
			otherText.push(document);
			continue;
		}

		for (const [{text}, location] of listYamlScalars(document)) {
			const [field, key = ''] = getPathInResource(location);
			if (location.object?.kind === 'Secret' && (field === 'data' || field === 'stringData')) {
				secretData.push(text, field === 'data' ? (decodeBase64Text(text) ?? '') : '');
				otherText.push(key);
			} else {
				otherText.push(text);
			}
		}
	}

	return {secretData, otherText};
};

/** Like `includes`, but `admin` does not match inside `administrator`. */
const containsToken = (text: string, token: string): boolean => {
	for (let index = text.indexOf(token); index !== -1; index = text.indexOf(token, index + 1)) {
		if (
			token.length >= 16 ||
			!/[\p{Letter}\p{Number}]/u.test(text.charAt(index - 1) + text.charAt(index + token.length))
		) {
			return true;
		}
	}

	return false;
};

/** Finds a value as written, quoted, encoded, or with its `{{ }}` actions expanded by `tpl`. */
const isRenderedIn = (rendered: string, value: string): boolean => {
	const {plain, encoded} = listSecretEncodings(value);
	if (
		[...plain, ...encoded]
			.map(form => collapseWhitespace(form))
			.some(form => form !== '' && containsToken(rendered, form))
	) {
		return true;
	}

	const literals = value.split(/\{\{[^{}]*\}\}/u).map(part => collapseWhitespace(part));
	return (
		literals.length > 1 &&
		literals.some(part => part.length >= 8) &&
		literals.every(part => rendered.includes(part))
	);
};

/** A path of plain words can still be a credential, such as an ntfy topic, so the link must also look public. */
const isPublicLink = (text: string, {path}: NodeLocation): boolean =>
	isPlainLink(text) &&
	(/^https?:\/\/[^/]+(?:\/?$|\/(?:api|docs?|wiki|runbooks?)(?:\/|$))/u.test(text) ||
		/docs|documentation|runbook|dashboard|homepage|link/iu.test(path.at(-1) ?? ''));

const isDistinctive = (text: string): boolean =>
	!isHostAndPort(text) &&
	(text.length >= 16 || (text.length >= 8 && !hasOnlyPlainWords(text) && !isNumericText(text)));

const listCandidateValues = (values: JsonValue): SecretOnlyValue[] =>
	[...walkScalars(buildJsonTree(values), createRootLocation())]
		.filter(
			([{text, kind}, location]) =>
				kind !== 'other' &&
				!isToggleValue(text) &&
				!isPortField(text, location) &&
				!isPublicLink(text, location),
		)
		.map(([{text}, {path}]) => ({path, text, isDistinctive: isDistinctive(text)}));

const candidateDefaults = new WeakMap<Release['chartValues'], readonly SecretOnlyValue[]>();

/** Charts ship whole configuration files as defaults. Their ordinary words and paths are not credentials. */
const listCandidateDefaults = (chartValues: Release['chartValues']): readonly SecretOnlyValue[] => {
	const candidates =
		candidateDefaults.get(chartValues) ??
		listCandidateValues(chartValues).filter(value => value.isDistinctive && !hasOnlyPlainWords(value.text));
	candidateDefaults.set(chartValues, candidates);
	return candidates;
};

/**
 * Returns a function that checks whether any of the texts contains a value, ignoring differences in whitespace.
 * Normalizing whitespace is slow, so it is done only for texts that contain every word of the value.
 */
function createValueSearch(texts: readonly string[]): (value: string) => boolean {
	const joined = texts.join('\n');
	return value => {
		const token = collapseWhitespace(value);
		const words = token.split(' ');
		const hasWords = (text: string): boolean => words.every(word => text.includes(word));
		return (
			hasWords(joined) &&
			texts.some(
				text => hasWords(text) && containsToken(words.length > 1 ? collapseWhitespace(text) : text, token),
			)
		);
	};
}

/**
 * Finds the values that a chart rendered into Secrets and into no other resource, whatever their key or shape. Pass the
 * same `chartValues` object for revisions with equal defaults, so that they are examined once.
 */
export const findSecretOnlyValues = (
	release: Release,
	chartValues: Release['chartValues'],
): readonly SecretOnlyValue[] => {
	const {secretData, otherText} = splitRenderedText(release);
	if (secretData.length === 0) {
		return [];
	}

	const secrets = collapseWhitespace(secretData.join('\n'));
	const isInOtherText = createValueSearch(otherText);
	return [...listCandidateValues(release.config), ...listCandidateDefaults(chartValues)].filter(({text}) => {
		const isInSecret = text.length < minEmbeddedLength ? secretData.includes(text) : isRenderedIn(secrets, text);
		return isInSecret && !isInOtherText(text);
	});
};
