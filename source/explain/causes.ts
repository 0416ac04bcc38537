import {formatResourceAddress} from '../manifest/address.ts';
import {causeCatalog} from './catalog/causes.ts';
import {webhookCauses} from './catalog/causes/admission.ts';
import type {CauseEntry} from './catalog/types.ts';
import {extractInnermostError} from './error-text.ts';
import type {Confidence, ExplainFinding} from './types.ts';

/** A diagnosis that is more specific than the runbook rule of an error, and replaces its advice. */
export type ErrorCause = Omit<CauseEntry, 'label'> & {
	readonly code: string;
	readonly meaning: string;
	/** The value or name that the message blames. */
	readonly subject?: string;
};

const knownCauses: ReadonlyArray<ErrorCause & CauseEntry> = Object.values(causeCatalog).flatMap(entries =>
	Object.entries(entries).map(([code, entry]) => ({code, meaning: `${entry.title}.`, ...entry})),
);

export const getErrorCause = (code: string): ErrorCause => knownCauses.find(cause => cause.code === code)!;

/** Returns undefined for a code that is only the ID of a rule. */
export const findCauseLabel = (code: string): string | undefined =>
	knownCauses.find(cause => cause.code === code)?.label;

/** Converts all quote styles to double quotes, preserving offsets and apostrophes inside words. */
export const normalizeQuotes = (text: string): string =>
	text
		.replaceAll(/[\u{2018}-\u{201D}]/gu, '"')
		.replaceAll(/(?<![\p{Letter}\p{Number}])'{1,2}[^\s"']{1,300}'{1,2}(?![\p{Letter}\p{Number}])/gu, match =>
			match.replaceAll("''", ' "').replaceAll("'", '"').replace(/ "$/u, '" '),
		)
		.replaceAll('`', '"');

/** The form of a message that the patterns of causes expect. */
export const normalizeMessage = (text: string): string => normalizeQuotes(text).replaceAll(/\s+/gu, ' ');

/** A connection error inside an admission error concerns the webhook, not the API server. */
const admissionPattern = /(?:call(?:ing)?|admission|conversion) webhook|denied request/u;

/** Finds a repeated name in one of the lists that a failed strategic merge patch prints. */
const findRepeatedName = (text: string): string | undefined =>
	text
		.split('$setElementOrder')
		.flatMap(list =>
			Array.from(list.matchAll(/(?<!:)map\[name:(?<name>[\w\-.]+)/gu), ({groups}) => groups!['name']!).filter(
				(name, index, names) => names.indexOf(name) !== index,
			),
		)[0] ?? /duplicate entries for key \[name="(?<name>[\w\-.]+)"/u.exec(text)?.groups?.['name'];

/** The parts of a resource's ownership annotations that differ from the release that Helm was deploying. */
export const parseReportedOwner = (text: string): {readonly name?: string; readonly namespace?: string} =>
	Object.fromEntries(
		normalizeMessage(text)
			.matchAll(/release-(name|namespace)" must equal "[^"]*": ?current value is "([^"]+)"/gu)
			.map(([, key, value]) => [key!, value!]),
	);

/** Returns null if the runbook rule is already the best description of the error. */
export function findErrorCause({
	row,
	clause,
	toolResource,
}: Pick<ExplainFinding, 'row' | 'clause' | 'toolResource'>): ErrorCause | null {
	if (toolResource !== undefined) {
		return getErrorCause('release-not-in-state');
	}

	const message = normalizeMessage(clause);
	const isAdmission = row === 'cluster-blocks' && admissionPattern.test(message);
	const cause = knownCauses.find(
		({code, rules = [], pattern}) =>
			rules.includes(row) && isAdmission === Object.hasOwn(webhookCauses, code) && pattern?.test(message),
	);
	if (cause === undefined) {
		return null;
	}

	const {name, namespace} = cause.code === 'owned-by-another-release' ? parseReportedOwner(message) : {};
	if (name !== undefined || namespace !== undefined) {
		const subject = (name ?? 'the same name') + (namespace === undefined ? '' : ` in namespace ${namespace}`);
		return {...cause, subject, title: `${cause.title}: ${subject}`};
	}

	const [, parent, key] = /at <\$?\.Values\.([\w.]+?)\.(\w+)[\w.]*>: can't evaluate field \2 /u.exec(message) ?? [];
	if (cause.code === 'template-error' && parent !== undefined) {
		return {
			...cause,
			subject: parent,
			title: `${cause.title}: value ${parent} must be a map`,
			fix: `Rewrite ${parent} as a map with the key ${key}, as in helm show values`,
		};
	}

	const unset =
		cause.code === 'template-value-missing' ? /at <\$?\.Values\.([\w.]+)>/u.exec(message)?.[1] : undefined;
	const subject =
		cause.code === 'duplicate-key'
			? findRepeatedName(message)
			: (unset ?? cause.pattern?.exec(message)?.groups?.['subject']);
	return subject === undefined ? cause : {...cause, subject, title: `${cause.title}: ${subject}`};
}

/**
 * Returns what to tell the user about a finding, or null if its rule says it best. A broad finding gets no advice of
 * any rule or cause: it names the resource and quotes the innermost error.
 */
export function describeFinding(finding: ExplainFinding, redact: (text: string) => string): ErrorCause | null {
	if (!finding.isBroad) {
		return findErrorCause(finding);
	}

	// The redactor needs the whole message to recognize a secret by its key.
	const error = extractInnermostError(redact(finding.clause));
	const subject =
		finding.object === null
			? 'Unrecognized error'
			: `Unrecognized error for ${formatResourceAddress(finding.object)}`;
	return {...getErrorCause('not-recognized'), title: `${subject}: ${error}`};
}

/** The confidence in what `describeFinding` says, which can be less than that in the rule. */
export const getCauseConfidence = (finding: ExplainFinding): Confidence =>
	finding.confidence === 'certain' && findErrorCause(finding)?.isGeneral === true ? 'likely' : finding.confidence;

export const summarizeCause = ({title, meaning, fix}: ErrorCause): string => `${title}. ${meaning} ${fix}.`;
