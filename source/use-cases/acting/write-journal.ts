import type {JournalEntry} from '../../core/journal/journal-text.ts';
import type {Plan} from '../../core/plan/types.ts';
import type {AppError, Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {getCachedUsername} from '../person.ts';

/** The fields of a journal entry that do not come from the plan or session. */
export type JournalEntryInput = {
	readonly action?: string;
	readonly step: string | null;
	readonly result: string;
	readonly reason: string | null;
	/** What the user was told about the outcome. Redacted when it is written. */
	readonly details?: readonly string[];
};

/** Formats an error for a journal entry's `details`. */
export const formatErrorDetails = ({message, hint}: AppError): readonly string[] => hint === null ? [message] : [message, hint];

/** Appends a journal entry for a plan. The caller must redact `reason` if it could contain a secret. */
export const writeJournal = async (session: Session, {action: planned, cluster, release, digest}: Plan, {action = planned, step, result, reason, details}: JournalEntryInput): Promise<Result<null>> => {
	const {files, clock} = session;
	const entry: JournalEntry = {
		time: new Date(clock.now()).toISOString(),
		context: cluster.context,
		server: cluster.server,
		person: getCachedUsername(session),
		release: `${release.namespace ?? cluster.namespace}/${release.name}`,
		action,
		digest,
		step,
		result,
		reason,
		...details && {details: details.flatMap(detail => session.redactor.text(detail).split('\n'))},
	};
	return files.journal(entry);
};
