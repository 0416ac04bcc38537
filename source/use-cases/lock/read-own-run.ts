import {getLastRevision} from '../../core/ledger/believed.ts';
import type {History} from '../../core/ledger/types.ts';
import {findUnfinishedHelmRun, type UnfinishedHelmRun} from '../../core/lock/own-run.ts';
import {isRollbackTo} from '../../core/plan/strangers.ts';
import {toKnown, type MaybeKnown} from '../../core/problem/known.ts';
import {buildAuditEntries, type AuditEntry} from '../../core/report/acts.ts';
import {isMutation} from '../../core/report/report.ts';
import type {Session} from '../../ports/session.ts';
import {readReleaseJournal} from '../read-own-entries.ts';

const maxOutcomeAgeMs = 24 * 60 * 60 * 1000;

/** Whether the release has not been deployed again since the action. */
const isLatestChange = ({action, about, result}: AuditEntry, history: History): boolean => {
	const last = getLastRevision(history);
	if (last === null || (action === 'uninstall' && result === 'succeeded')) {
		return last === null || last.status === 'uninstalled';
	}

	const {from, to} = /^from (?<from>\d+)(?: to (?<to>\d+))?/v.exec(about ?? '')?.groups ?? {};
	return last.revision === Number(from) || (last.revision === Number(from) + 1 && isRollbackTo(Number(to), last));
};

/** Looks in this machine's journal for a Helm run on the release that is still going, or that recently ended unattended. */
export const findLocalHelmRun = async (session: Session, history: History): Promise<MaybeKnown<UnfinishedHelmRun | null>> => {
	// Dry runs collect these facts too, and must not write to the journal.
	const entries = await readReleaseJournal({...session, readOnly: true}, history.release);
	if (!entries.ok) {
		return {known: false, why: 'failed'};
	}

	const now = session.clock.now();
	const auditEntry = buildAuditEntries(entries.value).findLast(candidate => isMutation(candidate));
	const recovered = auditEntry?.steps.find(({result}) => result === 'recovered');
	if (auditEntry === undefined || auditEntry.result === null || recovered === undefined) {
		return toKnown(auditEntry === undefined ? null : findUnfinishedHelmRun(entries.value, await session.helm?.running() ?? [], now));
	}

	const {began, person: user, action, result, why: reason} = auditEntry;
	return toKnown(now - Date.parse(recovered.time) < maxOutcomeAgeMs && isLatestChange(auditEntry, history)
		? {started: Date.parse(began), seen: now, person: user, action, helm: null, outcome: {result, message: reason ?? '', logFile: recovered.reason}}
		: null);
};
