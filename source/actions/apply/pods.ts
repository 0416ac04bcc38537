import {listOwnedPods} from '../../consequences/lookup.ts';
import {limitItems} from '../../diff/condense.ts';
import {evaluatePod} from '../../health/pods.ts';
import {getName, getUid, isPodReady, isTerminating} from '../../kubernetes/fields.ts';
import {
	findRolloutObstacle,
	formatWorkload,
	getDesiredPods,
	getPartition,
	getStrategyType,
	isBelowPartition,
	isPodOutdated,
	isRolloutKind,
	waitsForUnreadyPods,
} from '../../kubernetes/workloads.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {asMapping, isMapping, type ApiObject, type Mapping} from '../../shared/json.ts';
import {
	createPodDeletionStep,
	createRestartStep,
	describeRollout,
	listRolloutWarnings,
	mergePodChanges,
	suggestManualRollout,
	type PodChanges,
} from '../plan/pod-steps.ts';
import {changesPodTemplate, predictRollout} from '../plan/rollout.ts';
import type {PlannedObject, PlannedRollout} from '../plan/types.ts';
import type {ApplyFacts} from '../preflight/apply-facts.ts';
import {keepsPods, listMistakenPods, predictRecreatedRollout} from '../writes/recreated-pods.ts';
import {
	findChangedConfig,
	keepStaleConfig,
	planHookConfig,
	predatesNextRevision,
	type ConfigReference,
} from './config-readers.ts';

/** A pod that is ready between two crashes counts too, so that the plan is the same throughout the cycle. */
export const isPodStuck = (pod: ApiObject, {now}: Pick<ApplyFacts, 'now'>): boolean =>
	!isPodReady(pod) || evaluatePod(pod, [], now).isFailing;

const formatPods = (pods: readonly ApiObject[]): string =>
	limitItems(
		pods.map(pod => getName(pod)),
		3,
	).join(', ');

const canWrite = ({request: {keepPods}, writeBlockers = []}: ApplyFacts, {steps = []}: Partial<PodChanges>): boolean =>
	keepPods !== true && steps.every(({patch}) => writeBlockers.every(({object}) => object !== patch!.object));

const planStuckPods = (facts: ApplyFacts, workload: Mapping, pods: readonly Mapping[]): Partial<PodChanges> => {
	const problem = `${formatWorkload(workload)} does not replace unready pods (${formatPods(pods)})`;
	const steps = pods.map(pod =>
		createPodDeletionStep(pod, workload, ' once the template is updated, if it is still stuck'),
	);
	if (canWrite(facts, {steps})) {
		return {steps, warnings: [`${problem}, so this plan deletes them.`]};
	}

	const message = `${problem}. They must be deleted once the template is updated, or the rollout never finishes.`;
	if (facts.request.keepPods === true) {
		return {warnings: [message]};
	}

	const rejection = facts.writeBlockers?.find(
		({code, object}) => code !== 'may-not-write' && steps.some(({patch}) => patch!.object === object),
	);
	const denial = `${message} ${rejection?.message ?? 'You lack permission to get or delete pods.'}`;
	// The rollback itself fails only if Helm waits for these pods.
	return facts.policy.wait.value === 'hookOnly' || getStrategyType(workload) === 'OnDelete'
		? {warnings: [denial]}
		: {blockers: [{code: 'pod-stuck', subcode: 'permission', message: denial, object: formatWorkload(workload)}]};
};

const planTemplateRollout = (
	workload: Mapping,
	pods: readonly Mapping[],
	rollout: PlannedRollout,
): Partial<PodChanges> => {
	const obstacle = findRolloutObstacle(workload);
	if (obstacle === null) {
		return {rollouts: [rollout], warnings: rollout.pods === 0 ? [] : listRolloutWarnings(workload)};
	}

	const names = pods.length === 0 ? '' : ` (${formatPods(pods)})`;
	const nextStep =
		getPartition(workload) > 0 ? 'Lower the partition to update them.' : suggestManualRollout(workload);
	return {
		warnings: [
			`${formatWorkload(workload)} ${obstacle}, so its running pods${names} are not replaced. ${nextStep}`,
		],
		// A partition holds pods back on purpose.
		skippedRestarts: getPartition(workload) > 0 ? [] : [{workload: formatWorkload(workload), stale: 'template'}],
	};
};

const planConfigRestart = (
	facts: ApplyFacts,
	workload: Mapping,
	config: readonly ConfigReference[],
	isRecreated: boolean,
): Partial<PodChanges> => {
	const label = formatWorkload(workload);
	const sources = joinWithAnd([...new Set(config.map(({kind, name}) => `${kind}/${name}`))]);
	if (config.every(({isRefreshed}) => isRefreshed)) {
		return {warnings: [`${label} is not restarted. Restart it unless it reloads the files from ${sources}.`]};
	}

	const steps = [createRestartStep(workload, facts.now ?? 0)];
	return findRolloutObstacle(workload) === null && !isRecreated && canWrite(facts, {steps})
		? {
				steps,
				rollouts: [describeRollout(workload)],
				warnings: [
					`${label} reads ${sources} only at startup, so this plan restarts it.`,
					...listRolloutWarnings(workload),
				],
			}
		: keepStaleConfig(label, sources);
};

function describeMistakenPods({related}: ApplyFacts, {change, live}: PlannedObject): Partial<PodChanges> {
	const workload = asMapping(live);
	const pods = change === 'recreate' ? listMistakenPods(related, workload) : [];
	const label = formatWorkload(workload);
	const warning = `The new ${label} takes its pods (${formatPods(pods)}) for up to date, so they keep the old template. Restart it afterward.`;
	const podUids = pods.flatMap(pod => getUid(pod) ?? []);
	return pods.length === 0
		? {}
		: {warnings: [warning], skippedRestarts: [{workload: label, stale: 'template', podUids}]};
}

const planWorkloadPods = (
	facts: ApplyFacts,
	object: PlannedObject,
	objects: readonly PlannedObject[],
): ReadonlyArray<Partial<PodChanges>> => {
	const {live, predicted: workload} = object;
	if (!isMapping(live) || workload === undefined || getDesiredPods(workload) === 0) {
		return [];
	}

	const isRecreated = object.change === 'recreate';
	if (isRecreated && !keepsPods(facts.related, live, workload)) {
		return [{rollouts: [predictRecreatedRollout(facts.related, {live, predicted: workload})!]}];
	}

	const listed = listOwnedPods(facts.related, workload) as readonly Mapping[] | null;
	const pods = (listed ?? []).filter(pod => !isTerminating(pod));
	const isChanged = changesPodTemplate(live, workload);
	const rollout = isRecreated
		? predictRecreatedRollout(facts.related, {live, predicted: workload})!
		: predictRollout(facts.related, live, workload);
	// A pod that keeps running also keeps the configuration that it has read.
	const config = isChanged && rollout.keptPods === undefined ? [] : findChangedConfig(workload, objects);
	const isStale =
		config.length > 0 && pods.some(pod => !predatesNextRevision(pod, facts) && (!isChanged || isPodReady(pod)));
	const canGetStuck =
		waitsForUnreadyPods(workload) || (object.kind === 'StatefulSet' && getStrategyType(workload) === 'OnDelete');
	const changes: Array<Partial<PodChanges>> = [];
	const restart = isStale ? planConfigRestart(facts, workload, config, isRecreated) : {};
	if (isChanged && restart.rollouts === undefined) {
		changes.push(
			planTemplateRollout(
				workload,
				pods.filter(pod => isPodReady(pod)),
				rollout,
			),
			describeMistakenPods(facts, object),
		);
	}

	changes.push(restart);
	const isRestarted = changes.some(({steps = []}) => steps.length > 0);
	const replacesPods = isChanged || isRestarted;
	changes.push(replacesPods ? {} : planHookConfig(facts, workload, pods));
	const stuck = pods.filter(
		pod =>
			canGetStuck &&
			isPodStuck(pod, facts) &&
			!isBelowPartition(pod, workload) &&
			(replacesPods || isPodOutdated(pod, workload)),
	);
	if (stuck.length > 0) {
		const deletions = planStuckPods(facts, workload, stuck);
		const isListed = deletions.steps === undefined || changes.some(({rollouts}) => rollouts !== undefined);
		changes.push(
			deletions,
			isListed ? {} : {rollouts: [{...describeRollout(workload), pods: stuck.length, strategy: 'delete'}]},
		);
	}

	if (listed === null && (canGetStuck || config.length > 0)) {
		changes.push({
			warnings: [
				`Not checked: whether pods of ${formatWorkload(workload)} are stuck or need a restart. They could not be listed.`,
			],
		});
	}

	return changes;
};

/** Predicts which pods a rollback replaces, and adds the deletions and restarts that Kubernetes will not do itself. */
export const planRollbackPods = (facts: ApplyFacts, objects: readonly PlannedObject[]): Required<PodChanges> =>
	mergePodChanges(
		objects
			.filter(object => isRolloutKind(object) && object.wanted !== null && object.refusal === null)
			.flatMap(object => planWorkloadPods(facts, object, objects)),
	);
