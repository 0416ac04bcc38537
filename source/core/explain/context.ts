import {isValidReleaseName} from '../command/valid-name.ts';
import type {ReleaseHint} from './types.ts';

/** Helm 3 and Helm 4 flags that take no value. Any other flag consumes the next argument unless it contains `=`. */
const helmBooleanFlags: ReadonlySet<string> = new Set([
	'-i',
	'-g',
	'-h',
	'-a',
	'-A',
	'--install',
	'--wait',
	'--wait-for-jobs',
	'--atomic',
	'--rollback-on-failure',
	'--debug',
	'--force',
	'--force-replace',
	'--force-conflicts',
	'--dry-run',
	'--create-namespace',
	'--cleanup-on-fail',
	'--reuse-values',
	'--reset-values',
	'--reset-then-reuse-values',
	'--dependency-update',
	'--devel',
	'--skip-crds',
	'--no-hooks',
	'--disable-openapi-validation',
	'--insecure-skip-tls-verify',
	'--pass-credentials',
	'--plain-http',
	'--verify',
	'--replace',
	'--generate-name',
	'--render-subchart-notes',
	'--hide-notes',
	'--hide-secret',
	'--take-ownership',
	'--skip-schema-validation',
	'--keep-history',
	'--ignore-not-found',
	'--enable-dns',
	'--logs',
	'--help',
	'--recreate-pods',
	'--purge',
]);

const helmCommandPattern = /\bhelm(?:_v3|3)?\s+((?:-\S{1,60}\s+(?:[^\s\-]\S{0,200}\s+)?){0,6})(?:upgrade|install|rollback|uninstall|delete|test|status|history)\s+(.{1,4000})/v;

const namespaceFlagPattern = /(?:^|\s)(?:-n|--namespace)(?:=|\s{1,4})["']?([0-9a-z][\-0-9a-z]{0,62})["']?(?=\s|$)/v;

const extractPositionals = (tokens: readonly string[]): readonly string[] => {
	const found: string[] = [];
	for (let index = 0; index < tokens.length; index++) {
		const token = tokens[index]!;
		if (!token.startsWith('-')) {
			found.push(token);
		} else if (!token.includes('=') && !helmBooleanFlags.has(token)) {
			index++;
		}
	}

	return found;
};

const stripArgumentQuotes = (token: string): string => token.replaceAll(/^["']|["',;]$/gv, '');

/** Extracts the release from a logged Helm command. Unexpanded variables are ignored. */
export const findReleaseInCommand = (text: string): ReleaseHint | null => {
	const match = helmCommandPattern.exec(text);
	if (match === null) {
		return null;
	}

	const rest = match[2]!.split(/\s(?:&&|\|\||[;\|])\s/v)[0]!;
	const [first] = extractPositionals(rest.split(/\s+/v).filter(token => token !== '' && token !== '\\')).map(token => stripArgumentQuotes(token));
	return first !== undefined && isValidReleaseName(first)
		? {release: first, namespace: namespaceFlagPattern.exec(` ${rest}`)?.[1] ?? namespaceFlagPattern.exec(` ${match[1] ?? ''}`)?.[1] ?? null}
		: null;
};

const releaseProgressPattern = /\bRelease\s+"(?<missing>[^\s"]{1,63})"\s+does\s+not\s+exist|\b(?:Upgrading|Installing)\s+release=(?<release>[^\s,]{1,63})(?:,\s+chart=[^\s,]{1,300})?(?:,\s+namespace=(?<namespace>[^\s,]{1,63}))?|\bprocessing\s+release\s+"?(?<processed>[^\s":]{1,63})/v;

/** Extracts the release from a Helm or helmfile progress message. */
export const findReleaseInProgressLine = (text: string): ReleaseHint | null => {
	const groups = releaseProgressPattern.exec(text)?.groups;
	const release = groups?.['missing'] ?? groups?.['release'] ?? groups?.['processed'] ?? '';
	return isValidReleaseName(release) ? {release, namespace: groups?.['namespace'] ?? null} : null;
};

const terraformIdPattern = /\b(?<address>(?:module\.[\w"\-.\[\]]{1,200}\.)?helm_release\.[\w"\-.\[\]]{1,200}):\s[^\[]{1,100}\[id=(?<release>[^\s,\]]{1,63})/v;

/**
 * Maps a Terraform resource address to its release name, using the ID in a progress line. The address itself need not
 * match the release name.
 */
export const parseTerraformProgress = (text: string): readonly [address: string, release: string] | null => {
	const groups = terraformIdPattern.exec(text)?.groups;
	return groups !== undefined && isValidReleaseName(groups['release']!) ? [groups['address']!, groups['release']!] : null;
};

/** Parses the `with helm_release.NAME,` line that Terraform prints below an error. */
export const parseTerraformErrorAddress = (text: string): string | null => /^with\s+(?<address>(?:module\.[\w"\-.\[\]]{1,200}\.)?helm_release\.[\w"\-.\[\]]{1,200}),$/v.exec(text)?.groups?.['address'] ?? null;
