import {getGroupJournalAction} from '../../core/group/past-run.ts';
import type {GroupPlan} from '../../core/group/types.ts';
import type {Result} from '../../core/problem/problem.ts';
import {formatUtcTime} from '../../core/text/times.ts';
import type {Session} from '../../ports/session.ts';
import {getCachedUsername} from '../person.ts';

/** The caller must redact `reason`. */
type MemberJournalEntry = {readonly release: string; readonly result: string; readonly reason: string | null};

/**
 * Appends a journal entry under the group's digest, so that a later run can tell which releases belonged to the group.
 * The release's own plan is journaled separately. Errors: `state-unwritable`.
 */
export const writeMemberJournalEntry = async (session: Session, {action, digest, members}: GroupPlan, {release, result, reason}: MemberJournalEntry): Promise<Result<null>> => {
	const cluster = members.map(({plan}) => plan?.cluster).find(identity => identity !== undefined);
	const {context, server} = cluster ?? session.location;
	return session.files.journal({
		time: formatUtcTime(session.clock.now()),
		context,
		server,
		person: getCachedUsername(session),
		release,
		action: getGroupJournalAction(action),
		digest,
		step: null,
		result,
		reason,
	});
};
