import {
	getDeployedRevision,
	getLastRevision,
	getRevisionByNumber,
	getRevisionsVisibleToHelm,
	getRollbackTarget,
} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {formatNumberRanges} from '../../shared/format.ts';
import {buildFailureEvidence, findOperationFailure, type OperationFailure} from '../detect/operations/failure.ts';
import {findStartedHooks, formatHookNames} from '../detect/hooks/hook-runs.ts';
import {buildMatchEvidence, buildUnreadyEvidence, getMatchScore} from '../detect/live-state.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../detect/evidence.ts';
import {buildRollbackOption} from '../recommend/options.ts';
import type {Facts, Finding, Option, Rule} from '../types.ts';
import {offerRetry} from '../recommend/upgrade-options.ts';

const implicitTargetWarning =
	'Do not run helm rollback without a revision: it picks the previous one, even if that failed.';
const historyPruningWarning =
	'Do not roll back without --history-max=0: by default Helm prunes to ten revisions, which can delete the target.';

const listRevisionNumbers = (facts: Facts): readonly number[] =>
	getRevisionsVisibleToHelm(facts.history).flatMap(({revision}) => (revision === null ? [] : [revision]));

/** Reports a rollback whose history pruning deleted its own target. */
const checkPrunedTarget = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = getLastRevision(history);
	const target = last?.status === 'deployed' ? getRollbackTarget(last) : null;
	const oldest = Math.min(...listRevisionNumbers(facts));
	if (last === null || target === null || target >= oldest) {
		return null;
	}

	return {
		row: 'wrong-rollback-target',
		severity: 'warning',
		confidence: 'certain',
		title: `Rollback to revision ${target} pruned that revision from the history.`,
		meaning:
			`Revision ${last.revision} is deployed with the same content. ` +
			`Another rollback to revision ${target} fails with "release has no ${target} version", and everything ` +
			`before revision ${oldest} was deleted.`,
		evidence: [
			createRecordEvidence(last, `deployed: ${summarizeDescription(last)}`),
			createRecordEvidence(null, `remaining revisions: ${formatNumberRanges(listRevisionNumbers(facts))}`),
			...buildWriterEvidence(last),
			createUncheckedEvidence('backups of the pruned records', 'check your backups'),
		],
		options: [],
		recommended: null,
		avoid: [historyPruningWarning, implicitTargetWarning],
	};
};

/** Reports a rollback that failed because its target revision was not found. */
const buildMissingTargetFinding = (facts: Facts, failure: OperationFailure): Finding => {
	const {history} = facts;
	const requestedRevision =
		/release has no (?<number>\d{1,9}) version/v.exec(failure.parsed.text)?.groups?.['number'] ?? null;
	const isMissing = requestedRevision !== null && getRevisionByNumber(history, Number(requestedRevision)) === null;
	const {revision: to, why} = recommendRevision(history, facts.apis);
	return {
		row: 'wrong-rollback-target',
		severity: 'warning',
		confidence:
			isMissing && listRevisionNumbers(facts).length > 0
				? 'certain'
				: requestedRevision === null
					? 'likely'
					: 'cannot-tell',
		title:
			requestedRevision === null
				? 'Rollback failed: Helm rejected the target revision.'
				: isMissing
					? `Rollback failed: revision ${requestedRevision} does not exist.`
					: `Rollback could not find revision ${requestedRevision}, but that revision exists here.`,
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
		options:
			to === null
				? []
				: [buildRollbackOption(facts, {to, risk: 'medium', warning: `Why this revision: ${why}.`})],
		recommended: isMissing && to !== null && getLastRevision(history)?.status === 'failed' ? 'rollback' : null,
		avoid: [implicitTargetWarning, historyPruningWarning],
	};
};

const buildExplicitRollbackOptions = (facts: Facts, to: number): readonly Option[] => {
	const last = getLastRevision(facts.history)!;
	const hooks = findStartedHooks(facts.history, last, ['pre-upgrade', 'pre-rollback']);
	return [
		buildRollbackOption(facts, {
			to,
			risk: hooks.length > 0 ? 'high' : 'medium',
			warning:
				hooks.length === 0
					? null
					: `${formatHookNames(hooks)} may have run: a rollback does not undo the effects of hooks.`,
		}),
	];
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
const checkFailedDefaultTarget = (facts: Facts): Finding | null => {
	const {history} = facts;
	const [last, previous] = getRevisionsVisibleToHelm(history);
	const {revision: to, passedOver} = recommendRevision(history, facts.apis);
	if (last?.status !== 'failed' || previous?.completed !== false || to === null || previous.revision === to) {
		return null;
	}

	const score = getMatchScore(facts, last.revision);
	const liveStatus = score?.whole ?? null;
	const options = buildExplicitRollbackOptions(facts, to);
	const isRisky = options.some(({risk}) => risk === 'high');
	const isTargetServing = getMatchScore(facts, to)?.whole === 'yes';
	const best = isTargetServing ? 'upgrade' : isRisky ? null : 'rollback';
	return {
		row: 'wrong-rollback-target',
		severity: 'warning',
		confidence: liveStatus === null || liveStatus === 'unknown' ? 'cannot-tell' : 'likely',
		title:
			`Revision ${last.revision} failed, and a plain rollback would pick revision ${previous.revision}, ` +
			`which ${previous.status === 'failed' ? 'also failed' : 'did not complete'}.`,
		meaning: describeRollbackChoice(
			last.revision,
			to,
			liveStatus === 'yes' ? 'newest' : isTargetServing ? 'older' : 'neither',
		),
		evidence: [
			createRecordEvidence(last, `failed: ${summarizeDescription(last)}`),
			...passedOver.map(({revision, why}) =>
				createRecordEvidence(getRevisionByNumber(history, revision), `skipped as a rollback target: ${why}`),
			),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(last),
			...buildUnreadyEvidence(facts),
			...buildMatchEvidence(facts),
			...(facts.drift.known
				? []
				: [createUncheckedEvidence(`whether revision ${last.revision} is applied and ready`, 'not read')]),
		],
		options: [
			...options,
			offerRetry(
				facts,
				'Fix the resources that are not ready, then retry: a failed revision does not block upgrades.',
			),
		],
		recommended: liveStatus === 'no' ? best : null,
		avoid: [implicitTargetWarning, historyPruningWarning],
	};
};

const evaluateWrongRollbackTarget = (facts: Facts): Finding | null => {
	const failure = findOperationFailure(facts, 'wrong-rollback-target');
	return failure === null
		? (checkFailedDefaultTarget(facts) ?? checkPrunedTarget(facts))
		: buildMissingTargetFinding(facts, failure);
};

export const wrongRollbackTargetRule: Rule = {
	id: 'wrong-rollback-target',
	title: 'Wrong rollback target',
	severity: 'warning',
	page: {
		meaning:
			'Without a revision, helm rollback picks the previous one regardless of its status. ' +
			'After two failures in a row, that is a failed revision. ' +
			'By default Helm also prunes the history to ten revisions, which can delete the target.',
		impact: 'The release returns to a state that never worked, or the intended revision is missing: "release has no 2 version".',
		evidence:
			"Check each revision's outcome and chart, and how closely the live resources match it. " +
			'See which revisions remain and what the rollback reported.',
		safe:
			'Always specify the last successful revision, and pass --history-max=0 so that nothing is pruned. ' +
			'If the failed revision has since become fully applied and ready, do nothing.',
		dangerous: 'Running helm rollback without a revision after a failure.',
		sources: [
			'helm/helm issues 11712 and 1796',
			'kubermatic/kubermatic issue 13301',
			'pkg/action/rollback.go and pkg/storage/storage.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateWrongRollbackTarget,
};
