import {getLastRevision} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {isBlocking} from '../../sequence/evaluate.ts';
import {describeBatch, describeCause, describeWaiting, summarizeSequence} from '../../sequence/format.ts';
import {formatCondition} from '../../sequence/readiness.ts';
import {createEvidence, createRecordEvidence} from '../detect/evidence.ts';
import {buildRollbackOption, buildUpgradeOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const maxListedResources = 3;

const evaluateSequenceStuck = (facts: Facts): Finding | null => {
	const last = getLastRevision(facts.history);
	const sequence = facts.drift.known ? facts.drift.value.report.sequence : undefined;
	const batch = sequence?.batches.find(({current, type}) => current && type !== 'hook');
	if (!last || !sequence || !batch || sequence.progress === 'complete' || sequence.operation === 'delete') {
		return null;
	}

	// While the revision is pending, the lock rules decide what is safe.
	const isLocked = sequence.progress === 'pending';
	const waiting = describeWaiting(sequence);
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	return {
		row: 'sequence-stuck',
		severity: facts.lock?.verdict === 'held' ? 'info' : 'warning',
		confidence: 'likely',
		title: `${summarizeSequence(sequence)}.`,
		meaning: `${describeCause(batch)}. Later batches are not applied until this one is ready.`,
		evidence: [
			createRecordEvidence(last, `${last.status}, deployed in batches (HIP-0025)`),
			...(waiting === null
				? []
				: [createEvidence(`waiting for batch ${batch.number}: ${waiting}`, 'stored manifest')]),
			...batch.objects
				.filter(object => isBlocking(object))
				.slice(0, maxListedResources)
				.flatMap(({label, address, state, conditions}) => [
					createEvidence(`${label} in batch ${batch.number}: ${state}`, address),
					...conditions.map(condition => createEvidence(formatCondition(condition), address)),
				]),
		],
		options: isLocked
			? []
			: [
					buildUpgradeOption(
						`Fix ${describeBatch(batch, sequence)}, then upgrade with --wait=ordered to apply the rest.`,
					),
					...(to === null ? [] : [buildRollbackOption(facts, {to, risk: 'medium', warning: null})]),
				],
		recommended: isLocked ? null : 'upgrade',
		avoid: [
			'Do not create the waiting resources manually: they depend on this batch.',
			'Do not use a released Helm here: pass the build that supports --wait=ordered with --helm PATH.',
		],
	};
};

export const sequenceStuckRule: Rule = {
	id: 'sequence-stuck',
	title: 'A batch of a sequenced release is stuck',
	severity: 'warning',
	page: {
		meaning:
			'The release is deployed in ordered batches (HIP-0025), and one of them did not become ready. ' +
			'No released Helm implements this proposal.',
		impact: 'Later batches were not applied. Their resources do not exist yet or still run the previous revision.',
		evidence:
			'helm-triage sequence shows the batch, its readiness conditions with live values, and what waits on it.',
		safe: 'Fix the resource or its readiness condition, then upgrade with a Helm that supports --wait=ordered.',
		dangerous:
			'Creating the waiting resources manually. Upgrading or rolling back with a released Helm, which ignores ' +
			'the order and sends an annotation that the API server rejects.',
		sources: ['HIP-0025', 'helm/helm pull request 32314'],
	},
	evaluate: evaluateSequenceStuck,
};
