import type {JournalEntry} from '../core/journal/journal-text.ts';
import type {ReleaseReference} from '../core/ledger/types.ts';
import type {Result} from '../core/problem/problem.ts';
import {formatUtcTime} from '../core/text/times.ts';
import type {Session} from '../ports/session.ts';
import {getCachedUsername} from './person.ts';

/**
 * An audited action that does not change the cluster. `person` is the fallback username if the cluster has not
 * identified the user.
 */
export type ReadOnlyAuditEvent = Pick<JournalEntry, 'person' | 'action' | 'step' | 'result' | 'reason'>;

/**
 * Journals an action that has no plan, such as revealing secrets. The entry must not contain release values. Errors:
 * `state-unwritable`.
 */
export const writeAuditEvent = async (session: Session, {namespace, name}: Pick<ReleaseReference, 'namespace' | 'name'>, {person: user, action, step, result, reason}: ReadOnlyAuditEvent): Promise<Result<null>> => session.files.journal({
	time: formatUtcTime(session.clock.now()),
	context: session.location.context,
	server: session.location.server,
	person: getCachedUsername(session) ?? user,
	release: `${namespace === null ? '' : `${namespace}/`}${name}`,
	action,
	digest: null,
	step,
	result,
	reason,
});
