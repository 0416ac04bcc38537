/** Remembers revisions that did not work. Without `--wait`, Helm records those as successful too. */
import {filterJournalEntries, observationAction, type JournalScope} from '../audit/entries.ts';
import {getRevisionsVisibleToHelm} from '../release/history/revisions.ts';
import type {History, Revision} from '../release/history/types.ts';
import {formatUtcTime} from '../shared/time.ts';
import {getCachedUsername} from './identity.ts';
import type {Session} from './types.ts';

/** The UID tells a revision from one with the same number after a reinstall. SQL records have only a time. */
const identifyRevision = ({revision, record, created}: Revision): string =>
	`revision ${revision} (${record.object.uid ?? created})`;

const getScope = ({location}: Session, {release}: History): JournalScope => ({
	context: location.context,
	server: location.server,
	namespace: release.namespace ?? location.namespace,
	name: release.name,
});

/** Sets `seenFailing` on the revisions whose latest observation in the local journal was a failure. */
export async function markFailingRevisions(session: Session, history: History): Promise<History> {
	const journal = session.backend === 'folder' ? null : await session.files.readJournal();
	const observations = filterJournalEntries(
		journal?.ok ? journal.value.entries : [],
		getScope(session, history),
	).filter(({action}) => action === observationAction);
	const revisions = history.revisions.map(revision => {
		const entry = observations.findLast(({step}) => step === identifyRevision(revision));
		return entry?.result === 'failing'
			? {
					...revision,
					seenFailing: `it was seen failing at ${entry.time} (${entry.reason})`,
					seenReason: entry.kubernetesReason,
				}
			: revision;
	});
	return {...history, revisions};
}

type Failure = {readonly title: string; readonly cause?: {readonly reason: string | null}};

/**
 * Journals that the deployed revision fails, or that it works again if `failure` is null. The same holds for the
 * revisions just before it that have the same manifest. Only changes are written.
 */
export async function recordObservation(session: Session, history: History, failure: Failure | null): Promise<void> {
	const revisions = getRevisionsVisibleToHelm(history);
	if (
		session.readOnly ||
		session.backend === 'folder' ||
		history.release.standIn ||
		revisions[0]?.status !== 'deployed'
	) {
		return;
	}

	const {context, server, namespace, name} = getScope(session, history);
	for (const revision of revisions) {
		if (revision.record.decoded?.release?.manifest !== revisions[0].record.decoded?.release?.manifest) {
			return;
		}

		if ((revision.seenFailing === undefined) !== (failure === null)) {
			// A diagnosis must not fail because the state directory is read-only.
			await session.files.journal({
				time: formatUtcTime(session.clock.now()),
				context,
				server,
				person: getCachedUsername(session),
				release: `${namespace}/${name}`,
				action: observationAction,
				digest: null,
				step: identifyRevision(revision),
				result: failure === null ? 'working' : 'failing',
				reason: failure === null ? null : session.redactor.text(failure.title).replace(/\.$/u, ''),
				...(failure?.cause?.reason && {kubernetesReason: session.redactor.text(failure.cause.reason)}),
			});
		}
	}
}
