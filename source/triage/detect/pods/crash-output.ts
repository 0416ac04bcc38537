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

export const maxErrorLength = 180;
const maxSupportingEntries = 3;

const kubeletPrefixPattern =
	/^.*(?:desc = |for volume "[^"]+" : |container init: |probe \w+:|denied (?:the )?request:)/u;
const rbacPattern = /system:serviceaccount:[\w-]+:([\w.-]+)\W+cannot (\w+) resource \W+([\w./-]+)/u;

/** Errors that read alike in most applications, and that are rarely harmless. */
const seriousErrorPatterns = [
	/exec format error|read-only file ?system|no usable temp|no space left|operation not permitted/iu,
	/permission denied(?! (?:for|to) )|\bEACCES\b|not writ[ae]+ble|AccessDeniedException: \//iu,
	/address already in use|EADDRINUSE|address family not supported/iu,
	/(?:invalid|pars|NumberFormat|integer).*tcp:\/\/\d|tcp:\/\/\d.*(?:invalid|not a valid)/iu,
	/authentication failed|access denied for|WRONGPASS|\bNOAUTH\b|x509:|certificate verify failed|PKIX path/iu,
	/no matches for kind|files are incompatible|(?:pars|load|validat)\w* config|invalid config/iu,
	/(?:unknown|unrecognized) (?:long )?(?:flag|option|field|argument|setting|directive)|flag provided but/iu,
	/is required|must (?:be )?(?:set|provide|specif)|is (?:not set|missing)|missing required/iu,
	rbacPattern,
	nameResolutionErrorPattern,
	connectionErrorPattern,
];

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

/** Says in few words what an error says. The API server's denial is long, and has its point in the middle. */
export function summarizeLogError(message: string): string {
	const [, account, verb, resource] = rbacPattern.exec(message) ?? [];
	return account === undefined
		? shortenError(message)
		: `RBAC forbids ServiceAccount/${account} to ${verb} ${resource}`;
}

function addError(failure: PodFailure, separator: string, {message}: LogEntry): PodFailure {
	const unquoted = failure.message;
	return {...failure, message: `${unquoted}${separator} ${summarizeLogError(message)}`, quote: message, unquoted};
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

	const isKnown = seriousErrorPatterns.some(pattern => pattern.test(cause.message));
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
			return {
				failure: addError(failure, exit.isError ? ':' : ' after logging:', entry),
				entries: [entry, ...(exit.isError ? related : log.slice(0, Math.max(0, log.indexOf(entry))).slice(-1))],
			};
		}
	}

	const error = failure.isApplicationError === true && failure.code !== 'oom-killed' ? findOngoingError(log) : null;
	const quoted = error ?? (failure.code === 'init-waiting' ? log.at(-1) : undefined);
	if (quoted !== undefined) {
		return {failure: addError(failure, ' and logs:', quoted), entries: [quoted]};
	}

	const detail = shortenError(facts.redactor.text(failure.detail ?? '').replace(kubeletPrefixPattern, ''));
	return {failure: detail === '' ? failure : {...failure, message: `${failure.message}: ${detail}`}, entries: []};
}
