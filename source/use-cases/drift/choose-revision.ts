import {getDeployedRevision, getLastRevision} from '../../core/ledger/believed.ts';
import type {History} from '../../core/ledger/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {selectReadableRevision, type ReadableRevision} from '../choose-revision.ts';

/**
 * Selects the revision to compare with the cluster: the requested one, otherwise the deployed or latest one.
 *
 * Fails if the requested revision is missing or unreadable, or with `record-fault` if neither default can be decoded.
 */
export const selectDriftRevision = (history: History, requested: number | null): Result<ReadableRevision> => {
	if (requested !== null) {
		return selectReadableRevision(history, requested);
	}

	for (const revision of [getDeployedRevision(history), getLastRevision(history)]) {
		const release = revision?.record.decoded?.release ?? null;
		if (revision !== null && release !== null) {
			return ok({revision, release});
		}
	}

	const {name} = history.release;
	const decodableRevision = history.revisions.find(({record}) => record.decoded?.release !== null && record.decoded?.release !== undefined);
	return decodableRevision === undefined ? fail('record-fault', `Release ${name} has no readable release record, so there is no manifest to compare with.`, `Run \`helm-triage history ${name}\` to see the error for each record.`) : fail('record-fault', `Helm cannot read any release record of ${name}, so there is no default revision to compare with.`, `Run \`helm-triage history ${name}\` for details, or specify a revision: helm-triage drift ${name}@${decodableRevision.revision}.`);
};
