/** Adds what a container logged to the description of its failure. */
import {getTemplate, groupByTemplate, parseLogEntries, type LogEntry} from '../../../health/logs/entries.ts';
import {explainExit, isError} from '../../../health/logs/errors.ts';
import {dropRepetitions, rankSupportingEntries} from '../../../health/logs/supporting.ts';
import {findErrorTrend} from '../../../health/logs/trends.ts';
import {isWrapper} from '../../../health/logs/wording.ts';
import type {ContainerLog} from '../../../health/types.ts';
import {connectionErrorPattern, nameResolutionErrorPattern} from '../../facts/failure-kinds.ts';
import {getLogEntries} from '../../evidence/log-entries.ts';
import type {Evidence, Facts} from '../../types.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {PodFailure} from '../../causes/types.ts';

const maxErrorLength = 180;
const maxSupportingEntries = 3;

const kubeletPrefixPattern =
	/^.*(?:desc = |for volume "[^"]+" : |container init: |probe \w+:|denied (?:the )?request:)/u;
const rbacPattern = /system:serviceaccount:[\w-]+:([\w.-]+)\W+cannot (\w+) resource \W+([\w./-]+)/u;

/** Errors that read alike in most applications. The first match gives the fix. */
const commonErrors: ReadonlyArray<readonly [pattern: RegExp, fix: string]> = [
	[/exec format error/iu, "Use an image for the node's architecture, or set a kubernetes.io/arch nodeSelector"],
	[
		/read-only file ?system|no usable temp/iu,
		'Mount a writable volume, such as an emptyDir, at the path in the error',
	],
	[/(?:bind|listen)\b.*permission denied/iu, 'Listen on a port above 1023, or add the NET_BIND_SERVICE capability'],
	[
		/permission denied(?! (?:for|to) )|\bEACCES\b|not writ[ae]+ble|AccessDeniedException: \//iu,
		"Give the container's user access to the path: set fsGroup or runAsUser, or mount a writable volume",
	],
	[/operation not permitted/iu, 'Allow the operation in the securityContext, or disable the step that needs it'],
	[/no space left/iu, 'Expand the volume, or free space on it'],
	[/address already in use|EADDRINUSE/iu, 'Use a port that is free in the pod, or on the node with hostNetwork'],
	[/address family not supported/iu, "Listen on an address of the cluster's IP family"],
	[
		/(?:invalid|pars|NumberFormat|integer).*tcp:\/\/\d|tcp:\/\/\d.*(?:invalid|not a valid)/iu,
		"Set enableServiceLinks: false, because a Service's _PORT variable overrides a setting",
	],
	[
		/authentication failed|access denied for|WRONGPASS|\bNOAUTH\b/iu,
		'Set the credentials that the server expects; a database keeps those from its first start',
	],
	[/x509:|certificate verify failed|PKIX path/iu, "Trust the server's CA, or reissue its certificate"],
	[nameResolutionErrorPattern, 'Correct the host name in the values, or create its Service'],
	[/no matches for kind/iu, 'Install the CRD, or use a version of the application that supports this cluster'],
	[/files are incompatible/iu, 'Run the version that wrote the data, and migrate the data before upgrading'],
	[
		/(?:pars|load|validat)\w* config|invalid config|(?:unknown|unrecognized) (?:long )?(?:flag|option|field|argument|setting|directive)|flag provided but/iu,
		'Correct the rejected setting in the values or chart, then upgrade',
	],
	[
		/is required|must (?:be )?(?:set|provide|specif)|is (?:not set|missing)|missing required/iu,
		'Provide the missing setting in the values, then upgrade',
	],
	[connectionErrorPattern, 'Correct the address in the values, or restore the server behind it'],
];

export const findCommonFix = (line: string): string | undefined =>
	commonErrors.find(([pattern]) => pattern.test(line))?.[1];

/** Such a failure often only follows from that of another workload. */
export const isConnectionError = (message: string): boolean => connectionErrorPattern.test(message);

/** Keeps both ends, because wrapped errors end with their cause. Redact first: a cut secret is not recognized. */
export function shortenError(text: string, maxLength = maxErrorLength): string {
	const error = text
		.replaceAll(/\s+/gu, ' ')
		.trim()
		.replace(/ ?[!.?]+$/u, '');
	return error.length > maxLength
		? `${error.slice(0, maxLength / 2)}…${error.slice(-maxLength / 2)}`.toWellFormed()
		: error;
}

/** Returns the message if a summary has room for all of it. */
export const toQuote = (message: string | undefined): string | undefined =>
	message !== undefined && message.length <= maxErrorLength ? message : undefined;

/** Quotes the first of `entries`, which a headline may quote too, and the best others that add something to it. */
export function quoteEntries(
	facts: Pick<Facts, 'redactor'>,
	log: ContainerLog,
	entries: readonly LogEntry[],
): readonly Evidence[] {
	const all = getLogEntries(facts, log);
	const templates = Map.groupBy(all, getTemplate);
	const [best] = entries;
	const supporting = best !== undefined && log.purpose === 'failure' ? rankSupportingEntries(all, best) : [];
	const others = entries.slice(1).filter(({message}) => !isWrapper(message));
	const ranked =
		best === undefined ? [] : [best, ...supporting.filter(entry => isError(entry)), ...others, ...supporting];
	return dropRepetitions(groupByTemplate(ranked).map(([entry]) => entry!))
		.slice(0, 1 + maxSupportingEntries)
		.map(entry => {
			const count = templates.get(getTemplate(entry))?.length ?? 1;
			const message = shortenError(entry.message, entry === best ? 2 * maxErrorLength : maxErrorLength);
			const text = `log: ${message}${count > 1 ? ` (${count} times)` : ''}`;
			return {...createEvidence(text, `container ${log.source.container}`), kind: 'log'};
		});
}

/** The text that changes and dependencies are matched against. */
export const joinEntries = (entries: readonly LogEntry[]): string =>
	[...new Set([...entries.map(({message}) => message), ...entries.flatMap(({context}) => context)])].join('\n');

type Explanation = {
	readonly failure: PodFailure;
	/** The entries that say most about the failure, best first. */
	readonly entries: readonly LogEntry[];
};

function addError(failure: PodFailure, separator: string, {message}: LogEntry, fix: string): PodFailure {
	const [, account, verb, resource] = rbacPattern.exec(message) ?? [];
	return account === undefined
		? {...failure, message: `${failure.message}${separator} ${shortenError(message)}`, fix, quote: toQuote(message)}
		: {
				...failure,
				message: `${failure.message}: RBAC forbids ServiceAccount/${account} to ${verb} ${resource}`,
				fix: `Grant ServiceAccount/${account} permission to ${verb} ${resource}`,
			};
}

/** A running application also logs harmless errors, so only fatal, repeated or well-known ones count. */
function findOngoingError(log: readonly LogEntry[]): LogEntry | null {
	const {cause = null, errors = []} = findErrorTrend(log, {now: null, startedAt: null}) ?? {};
	if (
		cause === null ||
		log.slice(log.indexOf(cause)).some(({message}) => /(?<!not )\b(?:re)?connected\b/iu.test(message))
	) {
		return null;
	}

	const isKnown = rbacPattern.test(cause.message) || findCommonFix(cause.message) !== undefined;
	return isKnown || cause.level === 'fatal' || errors.length >= 3 ? cause : null;
}

/** Adds the application's own error from its termination message or log, or else the error of Kubernetes. */
export function explainFailure(
	facts: Pick<Facts, 'redactor'>,
	failure: PodFailure,
	log: readonly LogEntry[],
	terminationMessage = '',
): Explanation {
	if (failure.code === 'crash-loop' || failure.code === 'container-failed') {
		const exits = [parseLogEntries(terminationMessage.split('\n'), facts.redactor.text), log].flatMap(
			output => explainExit(output) ?? [],
		);
		const exit = exits.find(item => item.isError) ?? exits[0];
		if (exit !== undefined) {
			const {entry, related} = exit;
			const fix = findCommonFix(entry.message) ?? failure.fix;
			return {
				failure: addError(failure, exit.isError ? ':' : ' after logging:', entry, fix),
				entries: [entry, ...(exit.isError ? related : log.slice(0, Math.max(0, log.indexOf(entry))).slice(-1))],
			};
		}
	}

	const error = failure.isApplicationError === true && failure.code !== 'oom-killed' ? findOngoingError(log) : null;
	const quoted = error ?? (failure.code === 'init-waiting' ? log.at(-1) : undefined);
	if (quoted !== undefined) {
		// The error may be unrelated, so the original fix still applies.
		const commonFix = findCommonFix(quoted.message);
		const fix = commonFix === undefined ? failure.fix : `${commonFix}. Otherwise: ${failure.fix}`;
		return {failure: addError(failure, ' and logs:', quoted, fix), entries: [quoted]};
	}

	const detail = shortenError(facts.redactor.text(failure.detail ?? '').replace(kubeletPrefixPattern, ''));
	return {failure: detail === '' ? failure : {...failure, message: `${failure.message}: ${detail}`}, entries: []};
}
