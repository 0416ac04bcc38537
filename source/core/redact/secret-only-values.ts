import type {JsonValue, Release} from '../record/types.ts';
import {decodeBase64Text} from './base64.ts';
import {splitAtDocumentMarkers} from './documents.ts';
import {listSecretEncodings} from './forms.ts';
import {buildJsonTree} from './json-tree.ts';
import {getPathInResource, createRootLocation, type NodeLocation} from './place.ts';
import {isNumericText, isPlainLink, isToggleValue, hasOnlyPlainWords} from './plain-values.ts';
import {isPortField} from './verdict.ts';
import {walkScalars} from './walk.ts';
import {parseYamlTree} from './yaml-tree.ts';

type SecretOnlyValue = {
	readonly path: readonly string[];
	readonly text: string;
	/** False for words, short numbers and host names, which logs and events also contain for unrelated reasons. */
	readonly isDistinctive: boolean;
};

/** Shorter values occur in any configuration file by chance, so they must match a whole Secret value. */
const minEmbeddedLength = 4;

const secretKindFieldPattern = /kind["']?\s*:\s*["']?Secret\b/v;
const hostAndPortPattern = /^[\-0-9a-z]+(?:\.[\-0-9a-z]+)*(?:\.[a-z]{2,8}|:\d{1,5})$/v;

/** Undoes the indentation and line folding of `indent` and `toYaml`. */
const collapseWhitespace = (text: string): string => text.replaceAll(/\s+/gv, ' ').trim();

const listYamlScalars = (yaml: string) => parseYamlTree(yaml).documents.flatMap(tree => [...walkScalars(tree, createRootLocation())]);

/** Separates the decoded data of a release's Secrets from everything else that it renders. */
const splitRenderedText = ({manifest, hooks}: Release): {secretData: string[]; otherText: string[]} => {
	const secretData: string[] = [];
	const otherText: string[] = [];
	for (const document of [manifest, ...hooks.map(hook => hook.manifest)].flatMap(text => splitAtDocumentMarkers(text))) {
		if (!secretKindFieldPattern.test(document)) {
			otherText.push(document);
			continue;
		}

		for (const [{text}, location] of listYamlScalars(document)) {
			const [field, key = ''] = getPathInResource(location);
			if (location.object?.kind === 'Secret' && (field === 'data' || field === 'stringData')) {
				secretData.push(text, field === 'data' ? decodeBase64Text(text) ?? '' : '');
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
		if (token.length >= 16 || !/[\p{Letter}\p{Number}]/v.test(text.charAt(index - 1) + text.charAt(index + token.length))) {
			return true;
		}
	}

	return false;
};

/** Finds a value as written, quoted, encoded, or with its `{{ }}` actions expanded by `tpl`. */
const isRenderedIn = (rendered: string, value: string): boolean => {
	const {plain, encoded} = listSecretEncodings(value);
	if ([...plain, ...encoded].map(form => collapseWhitespace(form)).some(form => form !== '' && containsToken(rendered, form))) {
		return true;
	}

	const literals = value.split(/\{\{[^\{\}]*\}\}/v).map(part => collapseWhitespace(part));
	return literals.length > 1 && literals.some(part => part.length >= 8) && literals.every(part => rendered.includes(part));
};

/** A path of plain words can still be a credential, such as an ntfy topic, so the link must also look public. */
const isPublicLink = (text: string, {path}: NodeLocation): boolean => isPlainLink(text)
	&& (/^https?:\/\/[^\/]+(?:\/?$|\/(?:api|docs?|wiki|runbooks?)(?:\/|$))/v.test(text) || /docs|documentation|runbook|dashboard|homepage|link/iv.test(path.at(-1) ?? ''));

const isDistinctive = (text: string): boolean => !hostAndPortPattern.test(text) && (text.length >= 16 || (text.length >= 8 && !hasOnlyPlainWords(text) && !isNumericText(text)));

const listCandidateValues = (values: JsonValue): SecretOnlyValue[] => [...walkScalars(buildJsonTree(values), createRootLocation())]
	.filter(([{text, kind}, location]) => kind !== 'other' && !isToggleValue(text) && !isPortField(text, location) && !isPublicLink(text, location))
	.map(([{text}, {path}]) => ({path, text, isDistinctive: isDistinctive(text)}));

/** Finds the values that a chart rendered into Secrets and into no other resource, whatever their key or shape. */
export const findSecretOnlyValues = (release: Release): readonly SecretOnlyValue[] => {
	const {secretData, otherText} = splitRenderedText(release);
	if (secretData.length === 0) {
		return [];
	}

	const secrets = collapseWhitespace(secretData.join('\n'));
	const others = collapseWhitespace(otherText.join('\n'));
	// Charts ship whole configuration files as defaults. Their ordinary words and paths are not credentials.
	const defaults = listCandidateValues(release.chartValues).filter(value => value.isDistinctive && !hasOnlyPlainWords(value.text));
	return [...listCandidateValues(release.config), ...defaults].filter(({text}) => {
		const isInSecret = text.length < minEmbeddedLength ? secretData.includes(text) : isRenderedIn(secrets, text);
		return isInSecret && !containsToken(others, collapseWhitespace(text));
	});
};
