import {causeCatalog} from './catalog/causes.ts';
import type {CauseEntry} from './catalog/types.ts';
import type {ExplainFinding} from './types.ts';

/** A diagnosis that is more specific than the runbook rule of an error, and replaces its advice. */
export type ErrorCause = CauseEntry & {readonly code: string; readonly meaning: string};

const knownCauses: readonly ErrorCause[] = Object.values(causeCatalog).flatMap(entries =>
	Object.entries(entries).map(([code, entry]) => ({code, meaning: `${entry.title}.`, ...entry})),
);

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

/** Returns null if the runbook rule is already the best description of the error. */
export function findErrorCause({row, text}: Pick<ExplainFinding, 'row' | 'text'>): ErrorCause | null {
	const message = text.replaceAll(/\s+/gu, ' ');
	const cause = knownCauses.find(({rules = [], pattern}) => rules.includes(row) && pattern?.test(message));
	if (cause === undefined || admissionPattern.test(message)) {
		return null;
	}

	const [, parent, key] = /at <\$?\.Values\.([\w.]+?)\.(\w+)[\w.]*>: can't evaluate field \2 /u.exec(message) ?? [];
	if (cause.code === 'template-error' && parent !== undefined) {
		return {
			...cause,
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
	return subject === undefined ? cause : {...cause, title: `${cause.title}: ${subject}`};
}
