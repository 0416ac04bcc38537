import {isValidReleaseName} from '../../command/valid-name.ts';
import type {ReleaseHint} from '../types.ts';

/** Ordered from most to least reliable. The input must have its quotes normalized to double quotes. */
const releaseNamePatterns: readonly RegExp[] = [
	/release-name"?:?\s+must\s+(?:be\s+set\s+to|equal)\s+"(?<release>[^\s"]{1,253})"/v,
	/\b(?:Upgrade|Rollback|Release|Install(?:ation)?|Uninstall)\s+"(?<release>[^\s"]{1,253})"\s+failed/v,
	/\brelease\s+"?(?<release>[^\s"]{1,253})"?\s+failed(?:,\s+and\s+has|:\s)/v,
	/\bfailed\s+for\s+(?:the\s+)?release\s+"?(?<namespace>[^\s"\/]{1,63})\/(?<release>[^\s"\/]{1,253}?)(?:\.v\d{1,9})?"?\s+with\s+chart/v,
	/\b[Rr]elease\s+"?(?<namespace>[\-0-9a-z]{1,63})\/(?<release>[0-9a-z][\-.0-9a-z]{0,60}?)(?:\.v\d{1,9})?"?(?=[\s,:]|$)/v,
	/"(?<release>[^\s"]{1,253})"\s+has\s+no\s+deployed\s+releases/v,
	/\bfailed\s+release\s+"(?<release>[^\s"]{1,253})"\s+\(namespace:\s+"(?<namespace>[^\s"]{1,63})"\)/v,
	/\b[Hh]elm\s+[Cc]hart\s+"?(?<release>[^\s":]{1,253})"?\s+in\s+namespace\s+"?(?<namespace>[^\s":]{1,63})"?/v,
	/\bsh\.helm\.release\.v1\.(?<release>[0-9a-z][\-.0-9a-z]{0,60}?)\.v\d{1,9}\b/v,
	/\bnot\s+loaded:\s+(?<release>[^\s":]{1,253}):/v,
	/\bfailed\s+to\s+delete\s+release:\s+"?(?<release>[^\s":]{1,253})/v,
	/\b(?:the\s+)?release\s+(?:named\s+)?"(?<release>[^\s"]{1,253})"/iv,
	/\bno\s+revision\s+for\s+release\s+"?(?<release>[^\s"]{1,253})/v,
	/\b(?:releaseName|release_name|release-name|release)=(?<release>[^\s",;]{1,253})/v,
	/\b(?:upgrade|install|rollback|uninstall)(?:ation)?\s+failed"?\s+name="?(?<release>[^\s",;]{1,253})/v,
	/"?HelmRelease"?:\s*\{\s*"?name"?:\s*"(?<release>[^\s"]{1,253})",\s*"?namespace"?:\s*"(?<namespace>[^\s"]{1,63})"/v,
	/\bhelmrelease\/(?<namespace>[\-0-9a-z]{1,63})\/(?<release>[0-9a-z][\-.0-9a-z]{0,60})/iv,
];

const inNamespacePattern = /\bin\s+(?:the\s+)?namespace\s+"?(?<namespace>[0-9a-z][\-0-9a-z]{0,62})(?:["']|(?=[\s,.:;]|$))/v;

/** Ordered from most to least reliable. */
const namespacePatterns: readonly RegExp[] = [
	/release-namespace"?:?\s+must\s+(?:be\s+set\s+to|equal)\s+"(?<namespace>[^\s"]{1,63})"/v,
	inNamespacePattern,
	/\bto\s+namespace\s+"(?<namespace>[^\s"]{1,63})"/v,
	/\bnamespaces\s+"(?<namespace>[^\s"]{1,63})"\s+(?:not\s+found|is\s+forbidden)/v,
	/\/namespaces\/(?<namespace>[\-0-9a-z]{1,63})\//v,
	/\(namespace:\s+"(?<namespace>[^\s"]{1,63})"\)/v,
	/\bnamespace[:=]\s?"?(?<namespace>[0-9a-z][\-0-9a-z]{0,62})"?(?=[\s\),;]|$)/v,
];

const isValidNamespaceName = (text: string): boolean => text.length <= 63 && /^[0-9a-z](?:[\-0-9a-z]*[0-9a-z])?$/v.test(text);

const toValidNamespace = (text: string | undefined): string | null => text !== undefined && isValidNamespaceName(text) ? text : null;

/**
 * Extracts the release name and, if it appears alongside, the namespace. Invalid names such as unexpanded variables are
 * ignored.
 */
export const extractRelease = (text: string): ReleaseHint => {
	let found: string | null = null;
	for (const pattern of releaseNamePatterns) {
		const groups = pattern.exec(text)?.groups;
		const release = groups?.['release'] ?? '';
		const namespace = toValidNamespace(groups?.['namespace']);
		if (!isValidReleaseName(release) || (found !== null && (release !== found || namespace === null))) {
			continue;
		}

		if (namespace !== null) {
			return {release, namespace};
		}

		found = release;
	}

	return {release: found, namespace: null};
};

/** Returns the first valid namespace name found, or null. */
export const extractNamespace = (text: string): string | null => {
	for (const pattern of namespacePatterns) {
		const found = pattern.exec(text)?.groups?.['namespace'];
		if (found !== undefined && isValidNamespaceName(found)) {
			return found;
		}
	}

	return null;
};

/** Considers only the phrase `in namespace NAME`. */
export const extractResourceNamespace = (text: string): string | null => {
	const found = inNamespacePattern.exec(text)?.groups?.['namespace'] ?? null;
	return found !== null && isValidNamespaceName(found) ? found : null;
};
