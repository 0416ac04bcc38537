import {ageOf} from '../ledger/lock-clock.ts';
import {millisecondsOf} from '../ledger/times.ts';
import type {Anomaly, Revision} from '../ledger/types.ts';
import {span} from '../text/times.ts';
import type {Evidence, Facts} from './types.ts';

export const inRecord = (revision: Revision | null, what: string): Evidence => ({
	what,
	where: revision === null ? 'records' : (revision.revision === null ? revision.record.object.name : `record ${revision.revision}`),
	seen: true,
	revision: revision?.revision ?? null,
});

/** Creates evidence from a source other than a release record, such as the cluster, a log or an RBAC review. */
export const seenAt = (what: string, where = 'live resources'): Evidence => ({what, where, seen: true, revision: null});

/** Reports that something was not checked, so that the user does not assume it is absent. */
export const notSeen = (what: string, where: string): Evidence => ({what, where, seen: false, revision: null});

/** Inserts more evidence before the unchecked items. */
export const withSeen = (evidence: readonly Evidence[], more: readonly Evidence[]): readonly Evidence[] => [...evidence.filter(({seen}) => seen), ...more, ...evidence.filter(({seen}) => !seen)];

/** Returns the first line without truncating it, because the redactor cannot recognize a partial secret. */
export const firstLine = (text: string | null): string => text?.split('\n')[0]?.trim() ?? '';

export const described = ({description}: Revision): string => {
	const line = firstLine(description);
	return line === '' ? 'no description' : line;
};

/** Converts a history anomaly to evidence, linked to its record if it concerns exactly one that exists. */
export const ofAnomaly = ({code, message, revisions}: Anomaly): Evidence => {
	const revision = code === 'gap' || revisions.length !== 1 ? null : revisions[0]!;
	return {what: message, where: revision === null ? 'records' : `record ${revision}`, seen: true, revision};
};

export const lastOne = (last: Revision | null): Evidence => last === null ? inRecord(null, 'Helm finds no readable record of this release') : inRecord(last, `latest revision according to Helm: ${last.status ?? 'no status'}`);

/** Examples: `41 min`, `at least 41 min`. Returns null if the age is unknown. */
export const ageInWords = (revision: Revision, {now, nowIsFloor}: Facts): string | null => {
	const age = ageOf(millisecondsOf(revision.record.object.createdAt), now);
	// If the record has the newest timestamp in a dump, its age cannot be inferred.
	return age === null || (nowIsFloor && age === 0) ? null : `${nowIsFloor ? 'at least ' : ''}${span(age, 'sentence')}`;
};

export const statusFor = (revision: Revision, facts: Facts): Evidence => {
	const age = ageInWords(revision, facts);
	return inRecord(revision, `${revision.status} for ${age === null ? 'an unknown time' : `${age} (server time)`}`);
};

export const deployedNow = (deployed: Revision | null): Evidence => deployed === null
	? inRecord(null, 'no revision is labeled deployed')
	: inRecord(deployed, `deployed revision: ${described(deployed)}`);

/** Reports the last writer of a record, unless it was Helm. */
export const writtenBy = (revision: Revision): readonly Evidence[] => revision.writer === null || revision.writer === 'Helm' ? [] : [inRecord(revision, `last modified by ${revision.writer}`)];
