import {getName} from '../../kubernetes/fields.ts';
import {getSpec} from '../../kubernetes/object-fields.ts';
import type {ObjectPatch, PinnedResource} from '../../kubernetes/object-patch.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatWorkload, getDesiredPods, getPartition, getStrategyType} from '../../kubernetes/workloads.ts';
import type {PlannedPatch} from '../../release/storage/types.ts';
import {compact} from '../../shared/compact.ts';
import type {ApiObject, Mapping} from '../../shared/json.ts';
import type {Blocker} from './blocker.ts';
import {restartAnnotation} from './build.ts';
import type {PlannedRollout, PlanStep, SkippedRestart} from './types.ts';
import {buildFieldChange, buildResourceDeletion, buildResourcePatch, createWriteStep, toWriteTarget} from './writes.ts';

export const isPodDeletion = (patch: PlannedPatch | null): patch is ObjectPatch & {readonly operation: 'delete'} =>
	patch?.subject === 'object' && patch.operation === 'delete' && patch.target.kind === 'Pod';

const pin = (live: Mapping): PinnedResource => toWriteTarget(getLiveObjectName(live), live);

/** `condition` continues the title. */
export const createPodDeletionStep = (pod: Mapping, workload: ApiObject, condition = ''): PlanStep =>
	createWriteStep(buildResourceDeletion(pin(pod), 'Background'), {
		title: `delete pod ${getName(pod)}${condition}`,
		effect: `${formatWorkload(workload)} replaces it; its logs are lost`,
		precondition: 'the pod still has the planned UID',
		reverse: 'none; the controller creates a new pod',
	});

export const createRestartStep = (workload: Mapping, now: number): PlanStep => {
	const change = buildFieldChange(
		workload,
		['spec', 'template', 'metadata', 'annotations', restartAnnotation],
		new Date(now).toISOString(),
	);
	return createWriteStep(buildResourcePatch(pin(workload), change === null ? [] : [change]), {
		title: `restart ${formatWorkload(workload)}`,
		effect: 'replaces its pods like kubectl rollout restart; they read the current ConfigMaps and Secrets',
		precondition: 'the workload still has the planned UID',
		reverse: 'none; replaced pods cannot be brought back',
	});
};

export const describeRollout = (workload: ApiObject): PlannedRollout => ({
	workload: getLiveObjectName(workload),
	pods: Math.max(getDesiredPods(workload) - getPartition(workload), 0),
	strategy: getStrategyType(workload) === 'Recreate' ? 'recreate' : 'rolling',
});

/** Warns about a rollout that causes downtime or reaches only some pods. */
export const listRolloutWarnings = (workload: ApiObject): readonly string[] =>
	compact([
		getStrategyType(workload) === 'Recreate' &&
			`${formatWorkload(workload)} uses the Recreate strategy: all pods stop before new ones start.`,
		getPartition(workload) > 0 &&
			`${formatWorkload(workload)} has partition ${getPartition(workload)}: pods with a lower ordinal are not replaced.`,
	]);

export type PodChanges = {
	readonly steps: readonly PlanStep[];
	readonly blockers: readonly Blocker[];
	readonly warnings: readonly string[];
	readonly rollouts: readonly PlannedRollout[];
	readonly skippedRestarts?: readonly SkippedRestart[];
};

export const mergePodChanges = (changes: ReadonlyArray<Partial<PodChanges>>): Required<PodChanges> => ({
	steps: changes.flatMap(({steps = []}) => steps),
	blockers: changes.flatMap(({blockers = []}) => blockers),
	warnings: changes.flatMap(({warnings = []}) => warnings),
	rollouts: changes.flatMap(({rollouts = []}) => rollouts),
	skippedRestarts: changes.flatMap(({skippedRestarts = []}) => skippedRestarts),
});

/** The next step for a workload that has a rollout obstacle. */
export const suggestManualRollout = (workload: Mapping): string =>
	getSpec(workload)['paused'] === true
		? 'Resume it with kubectl rollout resume.'
		: 'Replace them one at a time with the delete-pod action.';
