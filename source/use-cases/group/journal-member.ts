import {journalAction} from '../../core/group/past-run.ts';
import type {GroupPlan} from '../../core/group/types.ts';
import type {Result} from '../../core/problem/problem.ts';
import {utc} from '../../core/text/times.ts';
import type {Session} from '../../ports/session.ts';
import {personOf} from '../person.ts';

/** The caller must redact `reason`. */
type MemberLine = {readonly release: string; readonly result: string; readonly reason: string | null};

/**
 * Appends a journal entry under the group's digest, so that a later run can tell which releases belonged to the group.
 * The release's own plan is journaled separately. Errors: `state-unwritable`.
 */
export const journalMember = async (session: Session, {action, digest, members}: GroupPlan, {release, result, reason}: MemberLine): Promise<Result<null>> => {
	const cluster = members.map(({plan}) => plan?.cluster).find(identity => identity !== undefined);
	const {context, server} = cluster ?? session.place;
	return session.files.journal({
		time: utc(session.clock.now()),
		context,
		server,
		person: personOf(session),
		release,
		action: journalAction(action),
		digest,
		step: null,
		result,
		reason,
	});
};
