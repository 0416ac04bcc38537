/** The RESULT and CHANGES columns of `history`. */
import {describeRevisionChanges} from '../../diff/revision-changes.ts';
import {formatStateName, stateStyles, type ReleaseState} from '../../health/release-state.ts';
import type {Redactor} from '../../redact/types.ts';
import {getRollbackTarget} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {isPending} from '../../release/history/status.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {compact} from '../../shared/compact.ts';
import type {RevisionRow} from './history.ts';

/** Helm's status says nothing about whether a revision worked, so there is no result without other evidence. */
function describeResult(
	item: Revision,
	podState: ReleaseState | null,
	candidate: number | null,
): RevisionRow['result'] {
	const {revision, status, completed, abandoned, seenFailing, record} = item;
	// While older pods serve, the lock is the problem. It is described below the table.
	if (isPending(status) && abandoned === null && (podState?.name ?? 'blocked') === 'blocked') {
		return {text: 'locked', tone: 'attention'};
	}

	if (podState !== null) {
		const tone = stateStyles[podState.name].tone === 'bad' ? 'bad' : 'attention';
		return {text: `${formatStateName(podState.name)}: ${podState.problem}`, tone};
	}

	if (record.decoded?.ok === false) {
		return {text: 'unreadable', tone: 'bad'};
	}

	if (seenFailing !== undefined) {
		return {text: 'seen failing', tone: 'bad'};
	}

	if (abandoned !== null) {
		return {text: 'interrupted', tone: 'quiet'};
	}

	if (status === 'superseded' && completed === false) {
		return {text: 'did not complete', tone: 'quiet'};
	}

	return {text: revision !== null && revision === candidate ? 'rollback candidate' : '', tone: 'plain'};
}

function describeChanges(item: Revision, previous: Revision | undefined, redactor: Redactor): string {
	const [before, after] = [previous?.record.decoded?.release, item.record.decoded?.release];
	if (!after) {
		return 'unknown';
	}

	if (!before) {
		return item.revision === 1 ? 'install' : 'no earlier record to compare';
	}

	const target = getRollbackTarget(item);
	const phrases = describeRevisionChanges(before, after, redactor).map(({text, brief = text}) => brief);
	return compact([
		target !== null && `rollback to revision ${target}:`,
		phrases.join(', ') || 'no changes',
		previous!.revision !== (item.revision ?? 0) - 1 && `since revision ${previous!.revision ?? '?'}`,
	]).join(' ');
}

/** `podState` is the state of the release if its pods fail now. Each revision is compared with the readable one before. */
export function buildRevisionRows(
	history: History,
	listed: readonly Revision[],
	podState: ReleaseState | null,
	redactor: Redactor,
): readonly RevisionRow[] {
	const {revisions} = history;
	const [latest] = revisions;
	// Whether a lock calls for a rollback, and to which revision, depends on live facts that only triage reads.
	const needsRollback = latest?.status === 'failed' || (latest?.status === 'deployed' && podState !== null);
	const candidate = needsRollback ? recommendRevision(history).revision : null;
	return listed.map(item => {
		const previous = revisions.slice(revisions.indexOf(item) + 1).find(({record}) => record.decoded?.release);
		return {
			...item,
			result: describeResult(item, item === latest ? podState : null, candidate),
			changes: describeChanges(item, previous, redactor),
		};
	});
}
