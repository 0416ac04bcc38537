import type {Release} from '../../../helm/types.ts';
import {
	getDeployedRevision,
	getLastRevision,
	getRevisionByNumber,
	getRevisionsVisibleToHelm,
	getRollbackTarget,
} from '../../../release/history/revisions.ts';
import {recommendRevision} from '../../../release/history/rollback-target.ts';
import {formatNumberRanges} from '../../../shared/format.ts';
import {buildRollbackOption, implicitTargetWarning, offerLastGoodRevision} from '../../options/options.ts';
import {offerRetry} from '../../options/upgrade-options.ts';
import {compareReleaseManifests, toDecodedRevision} from '../../revisions.ts';
import type {Facts} from '../../types.ts';
import {detectFirst, reportState} from '../../causes/cause.ts';
import {
	buildDeployedEvidence,
	buildStatusEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../../causes/evidence.ts';
import {buildMatchEvidence, buildUnreadyEvidence, getMatchScore, noteIfNotLive} from '../live-state.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {offerRollbackOfFailure} from './failed-revision.ts';
import {buildFailureEvidence, findOperationFailure, linkFailure, parseRevisionError} from './failure.ts';

const historyPruningWarning =
	'Do not roll back without --history-max=0: by default Helm prunes to ten revisions, which can delete the target.';

const listRevisionNumbers = (facts: Facts): readonly number[] =>
	getRevisionsVisibleToHelm(facts.history).flatMap(({revision}) => (revision === null ? [] : [revision]));

/** Reports a rollback whose history pruning deleted its own target. */
const checkPrunedTarget = (facts: Facts): readonly Cause[] => {
	const {history} = facts;
	const last = getLastRevision(history);
	const target = last?.status === 'deployed' ? getRollbackTarget(last) : null;
	const oldest = Math.min(...listRevisionNumbers(facts));
	if (last === null || target === null || target >= oldest) {
		return [];
	}

	return reportState(facts, {
		rule: 'wrong-rollback-target',
		summary: `Rollback to revision ${target} pruned that revision from the history`,
		meaning:
			`Revision ${last.revision} is deployed with the same content. ` +
			`Another rollback to revision ${target} fails with "release has no ${target} version", and everything ` +
			`before revision ${oldest} was deleted.`,
		evidence: [
			buildStatusEvidence(last),
			createRecordEvidence(null, `remaining revisions: ${formatNumberRanges(listRevisionNumbers(facts))}`),
			...buildWriterEvidence(last),
			createUncheckedEvidence('backups of the pruned records', 'check your backups'),
		],
		avoid: [historyPruningWarning, implicitTargetWarning],
	});
};

/** Reports a rollback that failed because its target revision was not found. */
const checkMissingTarget: Detector = facts => {
	const failure = findOperationFailure(facts, 'wrong-rollback-target');
	if (failure === null) {
		return [];
	}

	const {history} = facts;
	const requestedRevision =
		/release has no (?<number>\d{1,9}) version/u.exec(failure.parsed.text)?.groups?.['number'] ?? null;
	const isMissing = requestedRevision !== null && getRevisionByNumber(history, Number(requestedRevision)) === null;
	const {revision: to, why} = recommendRevision(history, facts.apis);
	return reportState(facts, {
		rule: 'wrong-rollback-target',
		...linkFailure(failure),
		confidence:
			isMissing && listRevisionNumbers(facts).length > 0
				? 'certain'
				: requestedRevision === null
					? 'likely'
					: 'cannot-tell',
		summary:
			requestedRevision === null
				? 'Rollback failed: Helm rejected the target revision'
				: isMissing
					? `Rollback failed: revision ${requestedRevision} does not exist`
					: `Rollback could not find revision ${requestedRevision}, but that revision exists here`,
		meaning: isMissing
			? 'The revision was pruned, deleted or never existed. The failed rollback changed nothing.'
			: 'The log is from another release or cluster, or the record has since been restored.',
		evidence: [
			...buildFailureEvidence(facts, failure),
			createRecordEvidence(
				null,
				listRevisionNumbers(facts).length === 0
					? 'Helm finds no readable record of this release'
					: `remaining revisions: ${formatNumberRanges(listRevisionNumbers(facts))}`,
			),
			createUncheckedEvidence('backups of the missing records', 'check your backups'),
		],
		fixes: to === null ? [] : [buildRollbackOption(facts, {to, warning: `Why this revision: ${why}.`})],
		recommended: isMissing && to !== null && getLastRevision(history)?.status === 'failed' ? 'rollback' : null,
		avoid: [implicitTargetWarning, historyPruningWarning],
	});
};

const describeRollbackChoice = (
	newest: number | null,
	to: number,
	liveStatus: 'newest' | 'older' | 'neither',
): string =>
	({
		newest:
			`Revision ${newest} is now fully applied and ready, so no action is needed. ` +
			`If you must roll back, use revision ${to}, the last successful one.`,
		older: `Revision ${to}, the last successful one, is running and ready, so no rollback is needed. Fix the cause and upgrade.`,
		neither: `Revision ${to} is the last successful one. Check what is not ready, then roll back to it or fix revision ${newest}.`,
	})[liveStatus];

/** Warns if the latest revision failed and the previous one, Helm's default rollback target, did not succeed either. */
const checkFailedDefaultTarget = (facts: Facts): readonly Cause[] => {
	const {history} = facts;
	const [last, previous] = getRevisionsVisibleToHelm(history);
	const {revision: to, passedOver} = recommendRevision(history, facts.apis);
	if (last?.status !== 'failed' || previous?.completed !== false || to === null || previous.revision === to) {
		return [];
	}

	const score = getMatchScore(facts, last.revision);
	const liveStatus = score?.whole ?? null;
	const rollback = offerRollbackOfFailure(facts);
	const isTargetServing = getMatchScore(facts, to)?.whole === 'yes';
	const best = isTargetServing ? 'upgrade' : rollback?.risk === 'high' ? null : 'rollback';
	return reportState(facts, {
		rule: 'wrong-rollback-target',
		symptoms: ['failed-but-serving'],
		confidence: liveStatus === null || liveStatus === 'unknown' ? 'cannot-tell' : 'likely',
		summary:
			`Revision ${last.revision} failed, and a plain rollback would pick revision ${previous.revision}, ` +
			`which ${previous.status === 'failed' ? 'also failed' : 'did not complete'}`,
		meaning: describeRollbackChoice(
			last.revision,
			to,
			liveStatus === 'yes' ? 'newest' : isTargetServing ? 'older' : 'neither',
		),
		evidence: [
			buildStatusEvidence(last),
			...passedOver.map(({revision, why}) =>
				createRecordEvidence(getRevisionByNumber(history, revision), `skipped as a rollback target: ${why}`),
			),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(last),
			...buildUnreadyEvidence(facts),
			...buildMatchEvidence(facts),
			noteIfNotLive(facts, `whether revision ${last.revision} is applied and ready`),
		],
		fixes: [rollback, offerRetry(facts, 'A failed revision does not block upgrades.')],
		recommended: liveStatus === 'no' ? best : null,
		avoid: [implicitTargetWarning, historyPruningWarning],
	});
};

export const detectWrongRollbackTarget = detectFirst(checkMissingTarget, checkFailedDefaultTarget, checkPrunedTarget);

export const detectRollbackNoEffect: Detector = facts => {
	const {history} = facts;
	const last = getLastRevision(history);
	const target = last?.status === 'deployed' ? getRollbackTarget(last) : null;
	// Do not skip undecodable records here, because one of them may be the revision that was rolled back.
	const before = last === null ? null : toDecodedRevision(history.revisions[history.revisions.indexOf(last) + 1]);
	const after = toDecodedRevision(last);
	if (last === null || target === null || before === null || after === null) {
		return [];
	}

	const {created, changed, dropped} = compareReleaseManifests(before.release, after.release);
	// Naming the current revision is the usual way to recreate deleted resources.
	if (created.length + changed.length + dropped.length > 0 || target === before.revision.revision) {
		return [];
	}

	const listRollbackHooks = ({hooks}: Release): string =>
		JSON.stringify(
			hooks.filter(({events}) => events.some(event => event.endsWith('-rollback'))).map(({manifest}) => manifest),
		);
	if (listRollbackHooks(before.release) !== listRollbackHooks(after.release)) {
		return [];
	}

	// Repeating a rollback that did not finish completes it. After a failed hook, only the status had to be restored.
	if (
		before.revision.completed !== true &&
		(getRollbackTarget(before.revision) === target || parseRevisionError(before.revision)?.row === 'hook-failed')
	) {
		return [];
	}

	const {revision: to} = recommendRevision(history, facts.apis);
	const source = getRevisionByNumber(history, target);
	return reportState(facts, {
		rule: 'rollback-no-effect',
		confidence: 'likely',
		summary: `Rollback to revision ${target} changed nothing: revision ${before.revision.revision} had the same manifest`,
		meaning: 'Any problem that remains was not caused by a difference between these two manifests.',
		evidence: [
			buildStatusEvidence(last),
			createRecordEvidence(before.revision, 'the revision before the rollback has an identical manifest'),
			source === null ? null : createRecordEvidence(source, `rollback target: ${summarizeDescription(source)}`),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(last),
			createUncheckedEvidence(
				'manually edited custom resources, fields added outside Helm, and external configuration and data',
			),
		],
		fixes: [
			offerLastGoodRevision(
				facts,
				`Revision ${to} is the last successful one with a different manifest. It may have the same problem.`,
			),
		],
		avoid: [
			'Do not repeat the rollback: it applies the same manifest again.',
			"Do not rely on Helm's success message: it appears even if nothing changed.",
		],
	});
};
