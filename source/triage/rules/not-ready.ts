import type {Health} from '../../health/types.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {getAgeSeconds} from '../../release/history/timeout.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {
	buildMatchEvidence,
	buildUnreadyEvidence,
	findUnreadyResources,
	formatKindAndName,
} from '../detect/live-state.ts';
import {createRecordEvidence} from '../detect/evidence.ts';
import {buildRollbackOption, buildUpgradeOption} from '../recommend/options.ts';
import {getPendingDeletion} from '../ownership/owner.ts';
import type {Facts, Finding, Rule} from '../types.ts';

/** A rollout counts as stuck after a Deployment's default `progressDeadlineSeconds`. */
const rolloutDeadlineSeconds = 600;

/** Drifted resources are reported by the `drift` rule instead. */
const hasDrifted = (address: string, {drift}: Facts): boolean =>
	drift.known && drift.value.report.objects.some(object => object.address === address && object.state !== 'equal');

/** A terminating resource and its pods look unchanged until its finalizers are removed. */
const isTerminating = (address: string, {drift}: Facts): boolean =>
	drift.known &&
	drift.value.report.objects.some(object => object.address === address && getPendingDeletion(object.live) !== null);

/** A progressing workload whose pods are all ready will either finish by itself or exceed its own deadline. */
const isSettling = ({status, pods}: Health): boolean =>
	status === 'progressing' && pods.length > 0 && pods.every(pod => pod.status === 'ready');

const evaluateNotReady = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = getLastRevision(history);
	const objects = findUnreadyResources(facts).filter(
		({address, health}) => !hasDrifted(address, facts) && (!isSettling(health) || isTerminating(address, facts)),
	);
	const [worst] = objects;
	if (last?.status !== 'deployed' || worst === undefined) {
		return null;
	}

	const age = getAgeSeconds(parseTimestamp(last.record.object.createdAt), facts.now);
	const isStuck =
		objects.some(({health}) => health.status === 'failed') || (age !== null && age >= rolloutDeadlineSeconds);
	const {revision: to} = recommendRevision(history, facts.apis);
	const subject = objects.length === 1 ? `${formatKindAndName(worst)} is` : `${objects.length} resources are`;
	const title = `Revision ${last.revision} is deployed, but ${subject} not ready.`;
	return {
		row: 'not-ready',
		severity: isStuck ? 'warning' : 'info',
		confidence: 'likely',
		title: title.length < 100 ? title : `Revision ${last.revision} is deployed, but a resource is not ready.`,
		meaning: isStuck
			? 'Helm reports success because it does not monitor resources after a deploy.'
			: 'The rollout may still be in progress.',
		evidence: [
			...buildUnreadyEvidence(facts),
			createRecordEvidence(last, 'deployed according to Helm'),
			...buildMatchEvidence(facts),
		],
		options: [
			buildUpgradeOption(
				`Fix the problem that ${formatKindAndName(worst)} reports. If it is in the chart or values, upgrade with the fix.`,
			),
			...(to === null
				? []
				: [
						buildRollbackOption(facts, {
							to,
							risk: 'medium',
							warning: `This helps only if revision ${last.revision} caused the problem.`,
						}),
					]),
		],
		recommended: isStuck ? 'upgrade' : null,
		avoid: ['Do not roll back until you know the cause: a rollback cannot fix a problem outside the release.'],
	};
};

export const notReadyRule: Rule = {
	id: 'not-ready',
	title: 'Deployed, but not ready',
	severity: 'warning',
	page: {
		meaning:
			'The latest revision is deployed, but some of its resources are not ready. ' +
			'Without --wait, Helm exits as soon as everything is applied, and it never checks again.',
		impact: 'The service may be down or degraded while helm list shows deployed.',
		evidence:
			'For each resource that is not ready, check the status, events and recent logs of its least healthy pod.',
		safe: 'Fix the problem that the pod reports. If the latest revision caused it, roll back to a revision with a different manifest.',
		dangerous: 'Rolling back for a cause outside the release, such as a node, quota, PVC or database.',
		sources: [
			'kstatus in kubernetes-sigs/cli-utils',
			'verified on Helm 3.22.0 and 4.3.1: an upgrade without --wait reports deployed',
		],
	},
	evaluate: evaluateNotReady,
};
