import {isHelm2} from '../../record/helm2.ts';
import type {Draft} from '../draft.ts';
import {isStatus} from '../status.ts';
import type {Anomaly} from '../types.ts';
import {capital, numbersOf, recordInWords} from '../words.ts';

const place = ({record, revision}: Draft): string => capital(recordInWords(revision, record.object.name));

const broken = ({record}: Draft): boolean => record.decoded !== null && !record.decoded.ok && !isHelm2(record.object);

/**
 * Helm silently skips records it cannot decode. If the latest record is one of them, the next upgrade or rollback
 * reuses its number and fails with `release: already exists` (verified on Helm 3 and 4). `summaries` must be sorted
 * newest first.
 */
export const undecodable = (drafts: readonly Draft[]): readonly Anomaly[] => {
	const known = drafts.filter(({record}) => !isHelm2(record.object));
	const newest = known[0];
	return known.filter(broken).map(draft => {
		const fault = draft.record.decoded?.fault?.message ?? 'it cannot be decoded.';
		return draft === newest
			? {code: 'newest-undecodable' as const, revisions: numbersOf([draft]), message: `${place(draft)} (the latest) cannot be read: ${fault} Helm skips it and treats an older revision as the latest.`}
			: {code: 'undecodable' as const, revisions: numbersOf([draft]), message: `${place(draft)} cannot be read: ${fault} Helm skips it.`};
	});
};

/** A record without `info` decodes, but makes `helm list` panic for the whole namespace (verified on Helm 3 and 4). */
export const withoutInfo = (drafts: readonly Draft[]): readonly Anomaly[] => drafts
	.filter(({record}) => record.decoded?.release !== null && record.decoded?.release.hasInfo === false)
	.map(draft => ({code: 'no-info' as const, revisions: numbersOf([draft]), message: `${place(draft)} has no info field, which crashes helm list for the whole namespace.`}));

/** `helm list` never shows a release with an unrecognized status (`pkg/action/list.go` in Helm 3 and 4). */
export const unknownStatuses = (drafts: readonly Draft[]): readonly Anomaly[] => drafts
	.filter(({record, status}) => !isHelm2(record.object) && status !== null && (!isStatus(status) || status === 'unknown'))
	.map(draft => ({code: 'unknown-status' as const, revisions: numbersOf([draft]), message: `${place(draft)} has the unrecognized status ${JSON.stringify(draft.status)}, so helm list does not show it.`}));
