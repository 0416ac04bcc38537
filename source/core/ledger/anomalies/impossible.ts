import type {Draft} from '../draft.ts';
import {isLegalEnd} from '../legal-end.ts';
import {isStatus} from '../status.ts';
import {reachable, startOf, type Operation} from '../transitions.ts';
import type {Anomaly} from '../types.ts';
import {numbersOf} from '../words.ts';

const impossible = (draft: Draft, message: string): Anomaly => ({code: 'impossible-transition', revisions: numbersOf([draft]), message});

/** Infers the operation that created a revision from its status or description. */
const madeBy = ({status, said}: Draft): Operation | null => {
	if (status === 'pending-install' || said.kind === 'install-underway' || said.kind === 'install-complete') {
		return 'install';
	}

	if (status === 'pending-upgrade' || said.kind === 'upgrade-preparing' || said.kind === 'upgrade-complete' || said.kind === 'upgrade-failed') {
		return 'upgrade';
	}

	return status === 'pending-rollback' || said.kind === 'rollback-to' || said.kind === 'rollback-failed' ? 'rollback' : null;
};

const refusal: Readonly<Record<string, string>> = {
	install: 'Helm only installs a release that is new, failed or uninstalled',
	upgrade: 'Helm rejects an upgrade while the latest revision is pending',
};

/** The previous revision must have a status that allows the operation to start, or one reachable from such a status. */
const startedOver = (draft: Draft, below: Draft | undefined): readonly Anomaly[] => {
	const operation = madeBy(draft);
	const over = operation === null ? null : startOf(operation)?.over ?? null;
	if (over === null || draft.revision === null) {
		return [];
	}

	if (draft.revision === 1) {
		return over.includes(null) || operation === 'install' ? [] : [impossible(draft, `Revision 1 was created by ${operation === 'upgrade' ? 'an upgrade' : 'a rollback'}, which requires an earlier revision. A record was edited or renamed.`)];
	}

	if (below?.revision !== draft.revision - 1 || !below.read || !isStatus(below.status)) {
		return [];
	}

	return reachable(over.filter(status => status !== null)).has(below.status) ? [] : [impossible(draft, `Revision ${draft.revision} was created by an ${operation} after revision ${below.revision}, which is ${below.status}, but ${refusal[operation ?? ''] ?? 'Helm does not allow that'}. One of the two records was edited or restored.`)];
};

/** A rollback always targets an older revision. */
const backwards = (draft: Draft): readonly Anomaly[] => draft.rollbackTo !== null && draft.revision !== null && draft.rollbackTo >= draft.revision
	? [impossible(draft, `Revision ${draft.revision} is a rollback to revision ${draft.rollbackTo}, which is not older. Its number or description was edited.`)]
	: [];

/** Detects a combination of status and description that Helm never writes. */
const ends = (draft: Draft): readonly Anomaly[] => draft.bodyRead && isStatus(draft.status) && !isLegalEnd(draft.status, draft.said.kind)
	? [impossible(draft, `Revision ${draft.revision ?? draft.record.object.name} is ${draft.status}, which does not match its description: ${JSON.stringify(draft.description?.split('\n')[0]?.slice(0, 80) ?? '')}. Its status was changed outside Helm.`)]
	: [];

/**
 * A successful revision supersedes the deployed one, so no older revision should still be deployed. Multiple deployed
 * revisions are reported separately.
 */
const outlived = (drafts: readonly Draft[], completed: ReadonlyMap<Draft, boolean | null>): readonly Anomaly[] => {
	const deployed = drafts.findIndex(({status}) => status === 'deployed');
	const newer = deployed === -1 ? undefined : drafts.slice(0, deployed).findLast(draft => draft.status === 'superseded' && completed.get(draft) === true);
	return newer === undefined ? [] : [impossible(drafts[deployed]!, `Revision ${drafts[deployed]!.revision} is still deployed, although revision ${newer.revision} succeeded later and should have superseded it. Two clients ran concurrently, or a record was edited.`)];
};

/**
 * Finds states that Helm's status transitions cannot produce, among the records that Helm can read. `summaries` must be
 * sorted newest first.
 * These states are valid: a pending or uninstalled revision followed by a rollback, a deployed revision followed by
 * failures, and a superseded failure.
 */
export const impossibleTransitions = (drafts: readonly Draft[], completed: ReadonlyMap<Draft, boolean | null>): readonly Anomaly[] => {
	const read = drafts.filter(draft => draft.read);
	return [
		...read.flatMap((draft, index) => [...ends(draft), ...startedOver(draft, read[index + 1]), ...backwards(draft)]),
		...outlived(read, completed),
	];
};
