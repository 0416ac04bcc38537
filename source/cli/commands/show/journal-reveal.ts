import type {ReleaseReference} from '../../../core/ledger/types.ts';
import type {Result} from '../../../core/problem/problem.ts';
import {formatUtcTime} from '../../../core/text/times.ts';
import type {Session} from '../../../ports/session.ts';
import {writeAuditEvent} from '../../../use-cases/note-act.ts';
import {loadUsername} from '../../../use-cases/person.ts';
import type {ReleasePart} from '../../../use-cases/show-part.ts';

/** Records in the journal who revealed a release's secrets and when, never the values. Error: `state-unwritable`. */
export const recordRevealInJournal = async (
	session: Session | Pick<Session, 'files'>,
	{release, part}: {readonly release: ReleaseReference; readonly part: ReleasePart},
	environment: Readonly<Record<string, string | undefined>>,
): Promise<Result<null>> => {
	const entry = {
		person: environment['USER'] ?? environment['LOGNAME'] ?? null,
		action: 'reveal',
		step: release.revision === null ? part : `${part} of revision ${release.revision}`,
		result: 'shown',
		reason: null,
	};
	if ('location' in session) {
		await loadUsername(session);
		return writeAuditEvent(session, release, entry);
	}

	// `decode FILE` runs without a cluster.
	const name = release.namespace === null ? release.name : `${release.namespace}/${release.name}`;
	return session.files.journal({time: formatUtcTime(Date.now()), context: null, server: null, release: name, digest: null, ...entry});
};
