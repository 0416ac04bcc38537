import {isDeepStrictEqual} from 'node:util';
import {listClaimNames} from '../../../graph/claims.ts';
import {
	getAllContainers,
	getAnnotations,
	getContainerStatuses,
	getLabels,
	getName,
	getPodTemplate,
	isPodActive,
	isPodReady,
	mapAt,
	objectAt,
	textAt,
} from '../../../kubernetes/fields.ts';
import {getIntegerField, getResourceStatus, getSpec} from '../../../kubernetes/object-fields.ts';
import {getOrdinal, getPartition, isBelowPartition} from '../../../kubernetes/workloads.ts';
import {formatCount} from '../../../shared/format.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {buildKubectlCommand, buildTriageCommand} from '../../options/options.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import {
	findStored,
	findWorkload,
	isPastGracePeriod,
	listReleaseResources,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import type {Evidence, Facts, Option, Workload} from '../../types.ts';
import {
	buildFix,
	buildPatchFix,
	createCause,
	formatKubectlTarget,
	formatLabels,
	formatNames,
	formatResource,
	observe,
	suspect,
} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';

/** `pods` are the active pods, highest ordinal first. */
type Rollout = ReleaseResource & Pick<Workload, 'health'> & {readonly pods: readonly ApiObject[]};

const getCount = ({live}: Rollout, key: string): number => getIntegerField(getResourceStatus(live), key) ?? 0;
const getRevisionHash = (pod: ApiObject): string | undefined => getLabels(pod)['controller-revision-hash'];

function listImageDifferences({live}: Rollout, pod: ApiObject): readonly string[] {
	return getAllContainers(getPodTemplate(live)).flatMap(container => {
		const wanted = textAt(container, 'image');
		const running = textAt(
			getAllContainers(pod).find(({name}) => name === container['name']),
			'image',
		);
		return running === null || running === wanted ? [] : [`${running} instead of ${wanted}`];
	});
}

function listOutdatedPods(rollout: Rollout): readonly ApiObject[] {
	const {kind, live, pods} = rollout;
	if (kind === 'StatefulSet') {
		const wanted = textAt(live, 'status.updateRevision');
		return pods.filter(pod => wanted !== null && (getRevisionHash(pod) ?? wanted) !== wanted);
	}

	const updated = getCount(rollout, 'updatedNumberScheduled');
	if (kind !== 'DaemonSet' || updated >= pods.length) {
		return [];
	}

	// A DaemonSet does not publish its current hash. After a rollback, no pod has the current generation either.
	const generation = getAnnotations(live)['deprecated.daemonset.template.generation'];
	const current = pods.find(pod => getLabels(pod)['pod-template-generation'] === generation);
	return pods.filter(
		pod =>
			updated === 0 ||
			(current === undefined
				? listImageDifferences(rollout, pod).length > 0
				: getRevisionHash(pod) !== getRevisionHash(current)),
	);
}

const describeOutdatedPods = (rollout: Rollout, pods: readonly ApiObject[]): readonly Evidence[] =>
	pods
		.slice(0, 3)
		.map(pod =>
			observe(
				rollout,
				`pod ${getName(pod)} has ${listImageDifferences(rollout, pod).join(', ') || 'an outdated pod template'}`,
			),
		);

export const buildDeletePodFix = (facts: Facts, pod: ApiObject, remaining: number): Option => ({
	...buildFix(
		`Delete pod ${getName(pod)}`,
		buildTriageCommand(facts, {action: 'delete-pod', pod: getName(pod)}),
		'The controller recreates the pod from the current template and keeps its PVCs.' +
			(remaining === 0 ? '' : ` Once it is ready, repeat for the other ${formatCount(remaining, 'pod')}.`),
		'A deleted pod cannot be restored, and its emptyDir volumes are lost.',
	),
	id: 'delete-pod',
});

/** Whether a replacement would fail for the same reason, because the template does not change what fails. */
function wouldFailAgain(facts: Facts, rollout: Rollout, pod: ApiObject): boolean {
	const cannotPull = getContainerStatuses(pod).some(status =>
		textAt(status, 'state.waiting.reason')?.includes('Image'),
	);
	const wanted = getSpec(getPodTemplate(rollout.live));
	const hasSamePullSettings =
		listImageDifferences(rollout, pod).length === 0 &&
		['imagePullSecrets', 'serviceAccountName'].every(
			key => wanted[key] === undefined || isDeepStrictEqual(wanted[key], getSpec(pod)[key]),
		);
	const waitsForClaim = (facts.related?.claims ?? []).some(
		claim =>
			listClaimNames(pod).includes(getName(claim)) &&
			textAt(claim, 'status.phase') !== 'Bound' &&
			JSON.stringify(getResourceStatus(pod)).includes('PersistentVolumeClaim'),
	);
	return waitsForClaim || (cannotPull && hasSamePullSettings);
}

/** See "Forced rollback" in the StatefulSet documentation. */
function detectStuckPod(facts: Facts, rollout: Rollout): Cause | null {
	const {kind, pods, health, live} = rollout;
	const outdated = listOutdatedPods(rollout);
	const getHealth = (pod: ApiObject) => health.pods.find(({name}) => name === getName(pod));
	const stuck = outdated.filter(
		pod =>
			!isPodReady(pod) &&
			!isBelowPartition(pod, rollout.live) &&
			!wouldFailAgain(facts, rollout, pod) &&
			(getHealth(pod)?.status === 'failed' || isPastGracePeriod(facts, pod)),
	);
	const [pod] = stuck;
	const isReplaced = kind !== 'StatefulSet' && textAt(live, 'spec.updateStrategy.type') !== 'OnDelete';
	if (pod === undefined || isReplaced || pods.some(other => !outdated.includes(other) && !isPodReady(other))) {
		return null;
	}

	const ready = pods.filter(other => isPodReady(other)).length;
	const reason =
		getContainerStatuses(pod)
			.flatMap(status => textAt(status, 'state.waiting.reason') ?? [])
			.find(text => text !== 'PodInitializing') ?? null;
	return createCause({
		code: 'pod-stuck-on-old-revision',
		rule: 'rollout-stalled',
		resource: rollout,
		reason,
		summary: `${formatResource(rollout)} is stuck on pod ${getName(pod)}, left from an earlier revision (${reason ?? 'not ready'})`,
		impact: {
			level: ready === 0 ? 'outage' : 'degraded',
			summary: `${ready} of ${formatCount(pods.length, 'pod')} ready. The ${kind} controller will not replace this pod by itself.`,
		},
		evidence: describeOutdatedPods(rollout, stuck),
		fixes: [buildDeletePodFix(facts, pod, stuck.length - 1)],
		prefersFix: true,
		explains: [rollout],
		symptoms: [
			'wait-timed-out',
			'failed-but-serving',
			'no-deployed-release',
			'rollback-no-effect',
			'wrong-rollback-target',
		],
		avoid: ['Do not roll back or upgrade again to fix this: neither replaces the pod.'],
	});
}

function detectHeldPods(facts: Facts, rollout: Rollout): Cause | null {
	const isOnDelete = textAt(rollout.live, 'spec.updateStrategy.type') === 'OnDelete';
	const held = listOutdatedPods(rollout).filter(pod => isOnDelete || isBelowPartition(pod, rollout.live));
	// Never suggest spreading a template whose pods are not ready.
	if (held.length === 0 || rollout.health.status !== 'ready') {
		return null;
	}

	const setting = isOnDelete ? 'the OnDelete update strategy' : `partition ${getPartition(rollout.live)}`;
	const isCanary = !isOnDelete && held.length < rollout.pods.length;
	return createCause({
		code: isOnDelete ? 'on-delete-pods-outdated' : 'partition-holds-pods',
		rule: 'rollout-stalled',
		resource: rollout,
		summary: `${formatResource(rollout)} has not updated ${formatNames(held.map(pod => getName(pod)))} because of ${setting}`,
		impact: {
			level: isCanary ? 'info' : 'blocked',
			summary:
				`The latest pod template has not reached ${held.length} of ` +
				`${formatCount(rollout.pods.length, 'pod')}.${isCanary ? ' This may be a deliberate canary.' : ''}`,
		},
		evidence: describeOutdatedPods(rollout, held),
		fixes: [
			isOnDelete
				? buildDeletePodFix(facts, held[0]!, held.length - 1)
				: buildPatchFix(facts, 'Set the partition to 0', rollout, [
						['spec', 'updateStrategy', 'rollingUpdate', 'partition'],
						0,
					]),
			!isOnDelete &&
				offerValueEdit(facts, rollout.name, {
					key: /partition$/iu,
					from: String(getPartition(rollout.live)),
					to: 0,
				}),
		],
		...(isOnDelete && {caution: 'Follow the upgrade order of the application, usually standbys first.'}),
		avoid: isOnDelete ? ['Do not delete all pods at once.'] : [],
	});
}

function detectPausedRollout(facts: Facts, rollout: Rollout): Cause | null {
	const {live, pods, namespace} = rollout;
	const wanted = getIntegerField(getSpec(live), 'replicas') ?? 1;
	const updated = getCount(rollout, 'updatedReplicas');
	if (getSpec(live)['paused'] !== true || updated >= wanted || (updated > 0 && !pods.every(pod => isPodReady(pod)))) {
		return null;
	}

	return createCause({
		code: 'deployment-paused',
		rule: 'rollout-stalled',
		resource: rollout,
		reason: 'DeploymentPaused',
		summary: `${formatResource(rollout)} is paused with ${updated} of ${formatCount(wanted, 'replica')} updated`,
		impact: {
			level: getCount(rollout, 'readyReplicas') === 0 ? 'outage' : 'blocked',
			summary: 'Upgrades and rollbacks do not reach its pods until it is resumed.',
		},
		evidence: describeOutdatedPods(
			rollout,
			pods.filter(pod => listImageDifferences(rollout, pod).length > 0),
		),
		suspects: [suspect(rollout, /^spec\.paused/u)],
		fixes: [
			buildFix(
				`Resume ${formatResource(rollout)}`,
				buildKubectlCommand(facts, ['rollout', 'resume', formatKubectlTarget(rollout)], namespace),
				'Rolls out the current pod template.',
				'Run kubectl rollout pause.',
			),
		],
		prefersFix: true,
		explains: [rollout],
	});
}

/** Charts ship DaemonSets for node types that a cluster may lack, so only changed constraints are reported. */
function detectNoEligibleNodes(facts: Facts, rollout: Rollout): Cause | null {
	if (rollout.kind !== 'DaemonSet' || getCount(rollout, 'desiredNumberScheduled') > 0) {
		return null;
	}

	const before = objectAt(findStored(facts, rollout) ?? rollout.desired, 'spec.template.spec');
	const after = objectAt(rollout.desired, 'spec.template.spec');
	const changed = ['nodeSelector', 'affinity', 'tolerations'].filter(
		key => !isDeepStrictEqual(before[key], after[key]),
	);
	return changed.length === 0
		? null
		: createCause({
				code: 'daemonset-no-nodes',
				rule: 'rollout-stalled',
				resource: rollout,
				confidence: 'likely',
				summary: `${formatResource(rollout)} matches no nodes after a change to its ${formatNames(changed)}`,
				impact: {level: 'degraded', summary: 'It runs no pods, although Helm considers it ready.'},
				evidence: [
					observe(
						rollout,
						`desiredNumberScheduled is 0; nodeSelector: ${formatLabels(mapAt(after, 'nodeSelector')) || 'none'}`,
					),
				],
				suspects: [suspect(rollout, /\.(?:nodeSelector|affinity|tolerations)/u)],
			});
}

export const detectStalledRollouts: Detector = facts =>
	listReleaseResources(facts, 'Deployment', 'StatefulSet', 'DaemonSet').flatMap(resource => {
		const workload = findWorkload(facts, resource);
		if (
			workload === undefined ||
			textAt(resource.live, 'status.observedGeneration') !== textAt(resource.live, 'metadata.generation')
		) {
			return [];
		}

		const pods = (workload.pods ?? [])
			.filter(pod => isPodActive(pod))
			.toSorted((a, b) => getOrdinal(b) - getOrdinal(a));
		const rollout = {...resource, health: workload.health, pods};
		return (
			detectStuckPod(facts, rollout) ??
			detectHeldPods(facts, rollout) ??
			detectPausedRollout(facts, rollout) ??
			detectNoEligibleNodes(facts, rollout) ??
			[]
		);
	});
