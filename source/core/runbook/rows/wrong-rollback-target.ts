import {deployedRevision, lastRevision, readByHelm, revisionByNumber} from '../../ledger/believed.ts';
import {listNumbers} from '../../ledger/words.ts';
import {deployedNow, described, inRecord, notSeen, writtenBy} from '../evidence.ts';
import {hookNames, startedHooks} from '../hooks.ts';
import {reasonsNotReady, scoreEvidence} from '../live-evidence.ts';
import {scoreOf} from '../live-whole.ts';
import {rollbackOption, upgradeOption} from '../options.ts';
import {recommendRevision} from '../recommend.ts';
import {refusalEvidence, refusalOf, type Refusal} from '../refusal.ts';
import {rollbackTarget} from '../rollback-target.ts';
import type {Facts, Finding, Option, Row} from '../types.ts';

const never = 'Do not run helm rollback without a revision: it picks the previous one, even if that failed.';
const keep = 'Do not roll back without --history-max=0: by default Helm prunes to ten revisions, which can delete the target.';

const numbers = (facts: Facts): readonly number[] => readByHelm(facts.history).flatMap(({revision}) => revision === null ? [] : [revision]);

/** Reports a rollback whose history pruning deleted its own target. */
const pruned = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = lastRevision(history);
	const target = last?.status === 'deployed' ? rollbackTarget(last) : null;
	const oldest = Math.min(...numbers(facts));
	if (last === null || target === null || target >= oldest) {
		return null;
	}

	return {
		row: 'wrong-rollback-target',
		severity: 'warning',
		confidence: 'certain',
		title: `Rollback to revision ${target} pruned that revision from the history.`,
		meaning: `Revision ${last.revision} is deployed with the same content. Another rollback to revision ${target} fails with "release has no ${target} version", and everything before revision ${oldest} was deleted.`,
		evidence: [
			inRecord(last, `deployed: ${described(last)}`),
			inRecord(null, `remaining revisions: ${listNumbers(numbers(facts))}`),
			...writtenBy(last),
			notSeen('backups of the pruned records', 'check your backups'),
		],
		options: [],
		recommended: null,
		avoid: [keep, never],
	};
};

/** Reports a rollback that failed because its target revision was not found. */
const asked = (facts: Facts, refusal: Refusal): Finding => {
	const {history} = facts;
	const wanted = /release has no (?<number>\d{1,9}) version/v.exec(refusal.said.text)?.groups?.['number'] ?? null;
	const isGone = wanted !== null && revisionByNumber(history, Number(wanted)) === null;
	const {revision: to, why} = recommendRevision(history, facts.apis);
	return {
		row: 'wrong-rollback-target',
		severity: 'warning',
		confidence: isGone && numbers(facts).length > 0 ? 'certain' : (wanted === null ? 'likely' : 'cannot-tell'),
		title: wanted === null ? 'Rollback failed: Helm rejected the target revision.' : (isGone ? `Rollback failed: revision ${wanted} does not exist.` : `Rollback could not find revision ${wanted}, but that revision exists here.`),
		meaning: isGone ? 'The revision was pruned, deleted or never existed. The failed rollback changed nothing.' : 'The log is from another release or cluster, or the record has since been restored.',
		evidence: [
			...refusalEvidence(facts, refusal),
			inRecord(null, numbers(facts).length === 0 ? 'Helm finds no readable record of this release' : `remaining revisions: ${listNumbers(numbers(facts))}`),
			notSeen('backups of the missing records', 'check your backups'),
		],
		options: to === null ? [] : [rollbackOption(facts, {to, risk: 'medium', warning: `Why this revision: ${why}.`})],
		recommended: isGone && to !== null && lastRevision(history)?.status === 'failed' ? 'rollback' : null,
		avoid: [never, keep],
	};
};

const rollbacks = (facts: Facts, to: number): readonly Option[] => {
	const last = lastRevision(facts.history)!;
	const hooks = startedHooks(facts.history, last, ['pre-upgrade', 'pre-rollback']);
	return [rollbackOption(facts, {
		to,
		risk: hooks.length > 0 ? 'high' : 'medium',
		warning: hooks.length === 0 ? null : `${hookNames(hooks)} may have run: a rollback does not undo the effects of hooks.`,
	})];
};

const meaningOf = (newest: number | null, to: number, whole: 'newest' | 'older' | 'neither'): string => ({
	newest: `Revision ${newest} is now fully applied and ready, so no action is needed. If you must roll back, use revision ${to}, the last successful one.`,
	older: `Revision ${to}, the last successful one, is running and ready, so no rollback is needed. Fix the cause and upgrade.`,
	neither: `Revision ${to} is the last successful one. Check what is not ready, then roll back to it or fix revision ${newest}.`,
}[whole]);

/** Warns if the latest revision failed and the previous one, Helm's default rollback target, did not succeed either. */
const trap = (facts: Facts): Finding | null => {
	const {history} = facts;
	const [last, below] = readByHelm(history);
	const {revision: to, passedOver} = recommendRevision(history, facts.apis);
	if (last?.status !== 'failed' || below?.completed !== false || to === null || below.revision === to) {
		return null;
	}

	const score = scoreOf(facts, last.revision);
	const whole = score?.whole ?? null;
	const options = rollbacks(facts, to);
	const isRisky = options.some(({risk}) => risk === 'high');
	const serves = scoreOf(facts, to)?.whole === 'yes';
	const best = serves ? 'upgrade' : (isRisky ? null : 'rollback');
	return {
		row: 'wrong-rollback-target',
		severity: 'warning',
		confidence: whole === null || whole === 'unknown' ? 'cannot-tell' : 'likely',
		title: `Revision ${last.revision} failed, and a plain rollback would pick revision ${below.revision}, which ${below.status === 'failed' ? 'also failed' : 'did not complete'}.`,
		meaning: meaningOf(last.revision, to, whole === 'yes' ? 'newest' : (serves ? 'older' : 'neither')),
		evidence: [
			inRecord(last, `failed: ${described(last)}`),
			...passedOver.map(({revision, why}) => inRecord(revisionByNumber(history, revision), `skipped as a rollback target: ${why}`)),
			deployedNow(deployedRevision(history)),
			...writtenBy(last),
			...reasonsNotReady(facts),
			...scoreEvidence(facts),
			...(facts.drift.known ? [] : [notSeen(`whether revision ${last.revision} is applied and ready`, 'not read')]),
		],
		options: [...options, upgradeOption('Fix the resources that are not ready, then retry: a failed revision does not block upgrades.')],
		recommended: whole === 'no' ? best : null,
		avoid: [never, keep],
	};
};

const judge = (facts: Facts): Finding | null => {
	const refusal = refusalOf(facts, 'wrong-rollback-target');
	return refusal === null ? trap(facts) ?? pruned(facts) : asked(facts, refusal);
};

export const wrongRollbackTarget: Row = {
	id: 'wrong-rollback-target',
	title: 'Wrong rollback target',
	severity: 'warning',
	words: {
		meaning: 'Without a revision, helm rollback picks the previous one regardless of its status. After two failures in a row, that is a failed revision. By default Helm also prunes the history to ten revisions, which can delete the target.',
		impact: 'The release returns to a state that never worked, or the intended revision is missing: "release has no 2 version".',
		evidence: 'Check each revision\'s outcome and chart, and how closely the live resources match it. See which revisions remain and what the rollback reported.',
		safe: 'Always specify the last successful revision, and pass --history-max=0 so that nothing is pruned. If the failed revision has since become fully applied and ready, do nothing.',
		dangerous: 'Running helm rollback without a revision after a failure.',
		sources: ['helm/helm issues 11712 and 1796', 'kubermatic/kubermatic issue 13301', 'pkg/action/rollback.go and pkg/storage/storage.go of Helm 3 and 4', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
