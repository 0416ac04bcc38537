import type {History, Revision} from '../core/ledger/types.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Release} from '../core/record/types.ts';

/** Selects the requested revision, or Helm's latest if null. The `not-found` error lists the available revisions. */
export const selectRevisionOrLatest = ({revisions, believed: helmView, release}: History, requested: number | null): Result<Revision> => {
	const number = requested ?? helmView.last;
	const matching = number === null ? revisions.slice(0, 1) : revisions.filter(({revision}) => revision === number);
	// Two records can have the same revision number. Helm reads the one that decodes.
	const found = matching.find(({record}) => record.decoded?.release) ?? matching[0];

	if (found !== undefined) {
		return ok(found);
	}

	const numbers = revisions.map(({revision}) => revision).filter(revision => revision !== null);
	return fail('not-found', `Release ${release.name} has no revision ${number ?? ''}.`, numbers.length === 0 ? null : `Available revisions: ${numbers.join(', ')}.`);
};

/**
 * Fails with `forbidden` if access to the release record was denied, and with `record-fault` if it cannot be decoded.
 */
export const failUnreadableRevision = ({release}: History, {revision, fault: decodeError, record}: Revision): ReturnType<typeof fail> => {
	const recordLabel = `${release.name}${revision === null ? '' : ` revision ${revision}`} (${record.object.kind} ${record.object.name})`;

	if (record.decoded === null) {
		return fail('forbidden', `Permission denied reading the release record of ${recordLabel}. Only its labels are available.`, 'Ask your cluster administrator for RBAC permission to get it.');
	}

	return fail(
		'record-fault',
		decodeError === null ? `Cannot decode the release record of ${recordLabel}: the Helm 2 format is not supported.` : `Cannot decode the release record of ${recordLabel}: ${decodeError.message}`,
		decodeError === null ? null : decodeError.hint,
	);
};

export type ReadableRevision = {readonly revision: Revision; readonly release: Release};

/**
 * Errors: `not-found` if the revision does not exist, `record-fault` if it cannot be decoded, `forbidden` if access is
 * denied.
 */
export const selectReadableRevision = (history: History, requested: number): Result<ReadableRevision> => {
	const chosen = selectRevisionOrLatest(history, requested);
	if (!chosen.ok) {
		return chosen;
	}

	const release = chosen.value.record.decoded?.release ?? null;
	return release === null ? failUnreadableRevision(history, chosen.value) : ok({revision: chosen.value, release});
};
