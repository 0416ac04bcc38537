import {getAgeSeconds} from '../ledger/lock-clock.ts';
import {parseTimestamp} from '../ledger/times.ts';
import type {Anomaly, Revision} from '../ledger/types.ts';
import {formatShortDuration} from '../text/times.ts';
import type {Evidence, Facts} from './types.ts';

export const createRecordEvidence = (revision: Revision | null, what: string): Evidence => ({
	what,
	where: revision === null ? 'records' : (revision.revision === null ? revision.record.object.name : `record ${revision.revision}`),
	seen: true,
	revision: revision?.revision ?? null,
});

/** Creates evidence from a source other than a release record, such as the cluster, a log or an RBAC review. */
export const createEvidence = (what: string, where = 'live resources'): Evidence => ({what, where, seen: true, revision: null});

/** Reports that something was not checked, so that the user does not assume it is absent. */
export const createUncheckedEvidence = (what: string, where: string): Evidence => ({what, where, seen: false, revision: null});

/** Inserts more evidence before the unchecked items. */
export const insertEvidence = (evidence: readonly Evidence[], additions: readonly Evidence[]): readonly Evidence[] => [...evidence.filter(({seen}) => seen), ...additions, ...evidence.filter(({seen}) => !seen)];

/** Returns the first line without truncating it, because the redactor cannot recognize a partial secret. */
export const getFirstLine = (text: string | null): string => text?.split('\n')[0]?.trim() ?? '';

export const summarizeDescription = ({description}: Revision): string => {
	const line = getFirstLine(description);
	return line === '' ? 'no description' : line;
};

/** Converts a history anomaly to evidence, linked to its record if it concerns exactly one that exists. */
export const buildAnomalyEvidence = ({code, message, revisions}: Anomaly): Evidence => {
	const revision = code === 'gap' || revisions.length !== 1 ? null : revisions[0]!;
	return {what: message, where: revision === null ? 'records' : `record ${revision}`, seen: true, revision};
};

export const buildLatestRevisionEvidence = (last: Revision | null): Evidence => last === null ? createRecordEvidence(null, 'Helm finds no readable record of this release') : createRecordEvidence(last, `latest revision according to Helm: ${last.status ?? 'no status'}`);

/** Examples: `41 min`, `at least 41 min`. Returns null if the age is unknown. */
export const formatRevisionAge = (revision: Revision, {now, nowIsFloor}: Facts): string | null => {
	const age = getAgeSeconds(parseTimestamp(revision.record.object.createdAt), now);
	// If the record has the newest timestamp in a dump, its age cannot be inferred.
	return age === null || (nowIsFloor && age === 0) ? null : `${nowIsFloor ? 'at least ' : ''}${formatShortDuration(age, 'sentence')}`;
};

export const buildStatusAgeEvidence = (revision: Revision, facts: Facts): Evidence => {
	const age = formatRevisionAge(revision, facts);
	return createRecordEvidence(revision, `${revision.status} for ${age === null ? 'an unknown time' : `${age} (server time)`}`);
};

export const buildDeployedEvidence = (deployed: Revision | null): Evidence => deployed === null
	? createRecordEvidence(null, 'no revision is labeled deployed')
	: createRecordEvidence(deployed, `deployed revision: ${summarizeDescription(deployed)}`);

/** Reports the last writer of a record, unless it was Helm. */
export const buildWriterEvidence = (revision: Revision): readonly Evidence[] => revision.writer === null || revision.writer === 'Helm' ? [] : [createRecordEvidence(revision, `last modified by ${revision.writer}`)];
