import {extractNestedSecrets, extractSecretsFromText} from './inner-secrets.ts';
import {formatAllowlistField} from './kept-names.ts';
import {getPathInResource, createRootLocation, type NodeLocation} from './place.ts';
import {getKeySensitivity} from './secret-names.ts';
import type {DocumentNode} from './tree.ts';
import {isPortField, isSecretKeyName, decideRedaction} from './verdict.ts';
import {walkScalars} from './walk.ts';
import {parseWordSet} from './word-list.ts';

/** The secrets to redact wherever they appear, and the names that must stay readable. */
export type SecretsAndNames = {
	readonly secrets: readonly string[];
	readonly names: readonly string[];
};

const referenceKeys = parseWordSet('secretName configMapName claimName serviceAccountName serviceAccount existingSecret existingClaim ingressClassName storageClassName image');

/** Whether the field contains a resource or image name. */
const isResourceNameField = (location: NodeLocation): boolean => {
	const path = getPathInResource(location);
	const key = path.at(-1) ?? '';
	if (referenceKeys.has(key)) {
		return true;
	}

	const parentKey = path.at(-2) ?? '';
	const isOwnName = parentKey === 'metadata' && (key === 'name' || key === 'namespace');
	const isReference = key === 'name' && /(?:Ref|^configMap|^containers)$/v.test(parentKey);
	return location.object !== null && (isOwnName || isReference || (path.length === 1 && key === 'kind'));
};

/**
 * Plain words are common under secret-like keys, so they are redacted globally only if they come from a Secret's data.
 */
const isNotPlainWord = (value: string): boolean => !/^\p{Letter}{1,15}$/v.test(value);

export function collectSecretsAndNames(tree: DocumentNode, isKept: (name: string) => boolean): SecretsAndNames {
	const secrets: string[] = [];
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
		const verdict = decideRedaction(leaf, location, name => name === formatAllowlistField('key', leaf.text) && isKept(name));
		if (verdict.act === 'hide') {
			secrets.push(...[verdict.secret].filter(secret => verdict.why === 'data' || isNotPlainWord(secret)), ...extractNestedSecrets(verdict.secret).filter(isNotPlainWord));
		} else if (verdict.act === 'text') {
			const found = extractSecretsFromText(leaf.text);
			secrets.push(...found.filter(isNotPlainWord));
		}
	}

	return {secrets, names};
}
