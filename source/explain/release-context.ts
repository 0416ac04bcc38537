import {isValidReleaseName} from '../helm/command.ts';
import type {LogError} from './classify.ts';
import {contextKindByLiteralIndex} from './patterns/registry.ts';
import {sliceSegments, type LiteralMatch, type SegmentBuffer} from './scan.ts';
import {findTerraformAddress} from './tool-resources.ts';
import type {ReleaseHint} from './types.ts';
import type {LogMessage} from './unwrap.ts';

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

const helmCommandPattern =
	/\bhelm(?:_v3|3)?\s+((?:-\S{1,60}\s+(?:[^\s-]\S{0,200}\s+)?){0,6})(?:upgrade|install|rollback|uninstall|delete|test|status|history)\s+(.{1,4000})/u;

const namespaceFlagPattern = /(?:^|\s)(?:-n|--namespace)(?:=|\s{1,4})["']?([0-9a-z][-0-9a-z]{0,62})["']?(?=\s|$)/u;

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

const stripArgumentQuotes = (token: string): string => token.replaceAll(/^["']|["',;]$/gu, '');

/** Extracts the release from a logged Helm command. Unexpanded variables are ignored. */
const findReleaseInCommand = (text: string): ReleaseHint | null => {
	const match = helmCommandPattern.exec(text);
	if (match === null) {
		return null;
	}

	const rest = match[2]!.split(/\s(?:&&|\|\||[;|])\s/u)[0]!;
	const [first] = extractPositionals(rest.split(/\s+/u).filter(token => token !== '' && token !== '\\')).map(token =>
		stripArgumentQuotes(token),
	);
	return first !== undefined && isValidReleaseName(first)
		? {
				release: first,
				namespace:
					namespaceFlagPattern.exec(` ${rest}`)?.[1] ??
					namespaceFlagPattern.exec(` ${match[1] ?? ''}`)?.[1] ??
					null,
			}
		: null;
};

const releaseProgressPattern =
	/\bRelease\s+"(?<missing>[^\s"]{1,63})"\s+does\s+not\s+exist|\b(?:Upgrading|Installing)\s+release=(?<release>[^\s,]{1,63})(?:,\s+chart=[^\s,]{1,300})?(?:,\s+namespace=(?<namespace>[^\s,]{1,63}))?|\bprocessing\s+release\s+"?(?<processed>[^\s":]{1,63})/u;

/** Extracts the release from a Helm or helmfile progress message. */
const findReleaseInProgressLine = (text: string): ReleaseHint | null => {
	const groups = releaseProgressPattern.exec(text)?.groups;
	const release = groups?.['missing'] ?? groups?.['release'] ?? groups?.['processed'] ?? '';
	return isValidReleaseName(release) ? {release, namespace: groups?.['namespace'] ?? null} : null;
};

const terraformIdPattern =
	/\b(?<address>(?:module\.[\w"\-.[\]]{1,200}\.)?helm_release\.[\w"\-.[\]]{1,200}):\s[^[]{1,100}\[id=(?<release>[^\s,\]]{1,63})/u;

/**
 * Maps a Terraform resource address to its release name, using the ID in a progress line. The address itself need not
 * match the release name.
 */
const parseTerraformProgress = (text: string): readonly [address: string, release: string] | null => {
	const groups = terraformIdPattern.exec(text)?.groups;
	return groups !== undefined && isValidReleaseName(groups['release']!)
		? [groups['address']!, groups['release']!]
		: null;
};

const maxTrackedCommands = 1000;

/** Uses the non-error lines of a log to track the current release and the last successful operation. */
export type LogContextTracker = {
	/** Records a matched command, progress line or success message. */
	readonly learn: (segments: SegmentBuffer, hit: LiteralMatch) => void;
	/** Fills in the missing release and namespace of an error from the surrounding log. */
	readonly complete: (error: LogError, releaseHint: ReleaseHint | null) => LogError;
	/**
	 * Infers the release of a message from the Terraform address below it, its structured fields or the preceding Helm
	 * command.
	 */
	readonly aboutAt: (segments: SegmentBuffer, message: LogMessage) => ReleaseHint | null;
	/** The segment index of the last success message, or null if there is none. */
	readonly succeeded: () => number | null;
};

/** A command can span several lines. */
const maxCommandLines = 4;

export const createLogContextTracker = (): LogContextTracker => {
	const releaseMentions: Array<{readonly piece: number; readonly about: ReleaseHint}> = [];
	const addresses = new Map<string, string>();
	let lastSuccessIndex: number | null = null;

	const recordMention = (segment: number, releaseHint: ReleaseHint | null): void => {
		if (releaseHint === null) {
			return;
		}

		releaseMentions.push({piece: segment, about: releaseHint});
		releaseMentions.splice(0, releaseMentions.length - maxTrackedCommands);
	};

	const findNamespace = (release: string): string | null =>
		releaseMentions.findLast(
			({about: releaseHint}) => releaseHint.release === release && releaseHint.namespace !== null,
		)?.about.namespace ?? null;

	return {
		learn(segments, {literal, from: {piece: segment}}) {
			const [first = '', ...rest] = sliceSegments(segments, segment, segment + maxCommandLines).map(
				({text}) => text,
			);
			switch (contextKindByLiteralIndex[literal]!) {
				case 'success': {
					lastSuccessIndex = segment;
					break;
				}

				case 'terraform': {
					const found = parseTerraformProgress(first);
					if (found !== null) {
						addresses.set(...found);
					}

					break;
				}

				case 'command': {
					recordMention(segment, findReleaseInCommand([first, ...rest].join(' ')));
					break;
				}

				case 'name': {
					recordMention(segment, findReleaseInProgressLine(first));
				}
			}
		},
		complete(error, releaseHint) {
			const release = error.release ?? releaseHint?.release ?? null;
			if (release === null) {
				return {...error, namespace: error.namespace ?? releaseHint?.namespace ?? null};
			}

			const contextNamespace = releaseHint?.release === release ? releaseHint.namespace : null;
			return {
				...error,
				release,
				namespace:
					(error.release === null ? contextNamespace : null) ??
					error.namespace ??
					contextNamespace ??
					findNamespace(release),
			};
		},
		aboutAt(segments, {first, last}) {
			const address = findTerraformAddress(segments, last);
			return address === undefined
				? (sliceSegments(segments, first, last + 1).find(({about: releaseHint}) => releaseHint !== null)
						?.about ??
						releaseMentions.findLast(({piece: segment}) => segment <= first)?.about ??
						null)
				: {release: addresses.get(address) ?? null, namespace: null};
		},
		succeeded: () => lastSuccessIndex,
	};
};
