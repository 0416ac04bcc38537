import {secretsInSecret, secretsInText} from './inner-secrets.ts';
import {keptField} from './kept-names.ts';
import {pathInObject, root, type Place} from './place.ts';
import {nameClass} from './secret-names.ts';
import type {Tree} from './tree.ts';
import {isPortField, isSecretKeyName, judge} from './verdict.ts';
import {leaves} from './walk.ts';
import {wordList} from './word-list.ts';

/** The secrets to redact wherever they appear, and the names that must stay readable. */
export type Lesson = {
	readonly secrets: readonly string[];
	readonly names: readonly string[];
};

const referenceKeys = wordList('secretName configMapName claimName serviceAccountName serviceAccount existingSecret existingClaim ingressClassName storageClassName image');

/** Whether the field contains a resource or image name. */
const isName = (place: Place): boolean => {
	const path = pathInObject(place);
	const key = path.at(-1) ?? '';
	if (referenceKeys.has(key)) {
		return true;
	}

	const above = path.at(-2) ?? '';
	const isOwnName = above === 'metadata' && (key === 'name' || key === 'namespace');
	const isReference = key === 'name' && /(?:Ref|^configMap|^containers)$/v.test(above);
	return place.object !== null && (isOwnName || isReference || (path.length === 1 && key === 'kind'));
};

/**
 * Plain words are common under secret-like keys, so they are redacted globally only if they come from a Secret's data.
 */
const isNoWord = (value: string): boolean => !/^\p{Letter}{1,15}$/v.test(value);

export function collect(tree: Tree, isKept: (name: string) => boolean): Lesson {
	const secrets: string[] = [];
	const names: string[] = [];
	for (const [leaf, place] of leaves(tree, root())) {
		if (isName(place)) {
			names.push(leaf.text);
		}

		// The UI redacts each line again on its own, without the structure that shows these to be harmless.
		const key = place.path.at(-1) ?? '';
		if (isSecretKeyName(leaf.text, place)) {
			names.push(keptField('key', leaf.text));
		} else if (isPortField(leaf.text, place) && nameClass(key) !== 'none') {
			names.push(keptField(key, leaf.text));
		}

		// A secret that equals a resource name is still collected; a known Secret key name is not.
		const verdict = judge(leaf, place, name => name === keptField('key', leaf.text) && isKept(name));
		if (verdict.act === 'hide') {
			secrets.push(...[verdict.secret].filter(secret => verdict.why === 'data' || isNoWord(secret)), ...secretsInSecret(verdict.secret).filter(isNoWord));
		} else if (verdict.act === 'text') {
			const found = secretsInText(leaf.text);
			secrets.push(...found.filter(isNoWord));
		}
	}

	return {secrets, names};
}
