import {limitItems} from '../../diff/condense.ts';
import {getName, isPodReady, isTerminating} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {
	findRolloutObstacle,
	formatWorkload,
	getDesiredPods,
	isBelowPartition,
	waitsForUnreadyPods,
} from '../../kubernetes/workloads.ts';
import {formatCount} from '../../shared/format.ts';
import type {Mapping} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {Blocker} from '../plan/blocker.ts';
import {
	createPodDeletionStep,
	createRestartStep,
	describeRollout,
	listRolloutWarnings,
	mergePodChanges,
	suggestManualRollout,
	type PodChanges,
} from '../plan/pod-steps.ts';

export type LiveWorkload = {readonly live: Mapping; readonly pods: readonly Mapping[]};

const kindAliases: Readonly<Record<string, string>> = {
	Deployment: 'deploy',
	StatefulSet: 'sts',
	DaemonSet: 'ds',
	Pod: 'po',
};

/** Accepts `NAME`, `KIND/NAME` and `KIND/NAMESPACE/NAME`, with the kind spelled in any of kubectl's ways. */
const matchesArgument = (object: Mapping, argument: string): boolean => {
	const {kind, namespace, name} = getLiveObjectName(object);
	const kinds = [kind, `${kind}s`, kindAliases[kind] ?? kind].flatMap(alias => [alias, `${alias}.apps`]);
	return [name, ...kinds.flatMap(alias => [`${alias}/${name}`, `${alias}/${namespace ?? ''}/${name}`])].some(
		spelling => spelling.toLowerCase() === argument.toLowerCase(),
	);
};

const selectByName = (
	objects: readonly Mapping[],
	names: readonly string[],
	noun: string,
): Result<ReadonlySet<Mapping>> => {
	const selected = new Set<Mapping>();
	for (const name of names) {
		const [match, ...others] = objects.filter(object => matchesArgument(object, name));
		if (match === undefined) {
			const choices = limitItems(
				objects.map(object => formatWorkload(object)),
				10,
			).join(', ');
			return fail(
				'not-found',
				`The release has no ${noun} "${name}".`,
				choices === ''
					? 'Only Deployments, StatefulSets, DaemonSets and their pods are supported.'
					: `Choose from: ${choices}.`,
			);
		}

		if (others.length > 0) {
			return fail('usage', `"${name}" matches more than one ${noun}.`, 'Use KIND/NAME or KIND/NAMESPACE/NAME.');
		}

		selected.add(match);
	}

	return ok(selected);
};

const planWorkloadDeletions = ({live, pods}: LiveWorkload, selected: readonly Mapping[]): PodChanges => {
	const workload = formatWorkload(live);
	const ready = pods.filter(pod => isPodReady(pod)).length;
	const lost = selected.filter(pod => isPodReady(pod)).length;
	const blockers = selected
		.filter(pod => isTerminating(pod))
		.map((pod): Blocker => ({
			code: 'object-leaving',
			message: 'The pod is already terminating. If it stays, check its finalizers and its node.',
			object: formatWorkload(pod),
		}));
	if (lost > 1 || (lost === 1 && ready < getDesiredPods(live))) {
		blockers.push({
			code: 'reduces-availability',
			message:
				`This leaves ${ready - lost} of ${formatCount(getDesiredPods(live), 'pod')} ready. ` +
				'Delete one ready pod at a time, while all others are ready.',
			object: workload,
		});
	}

	return {
		steps: selected.map(pod => createPodDeletionStep(pod, live)),
		blockers,
		warnings: [
			...(lost > 0 && lost === ready ? [`${workload} will be down until a new pod is ready.`] : []),
			...selected
				.filter(pod => isBelowPartition(pod, live))
				.map(pod => `Pod ${getName(pod)} is below the partition, so it is recreated from the old template.`),
		],
		rollouts: [{workload: getLiveObjectName(live), pods: selected.length, strategy: 'delete'}],
	};
};

export const planPodDeletions = (workloads: readonly LiveWorkload[], names: readonly string[]): Result<PodChanges> => {
	const selected = selectByName(
		workloads.flatMap(({pods}) => pods),
		names,
		'pod',
	);
	if (!selected.ok) {
		return selected;
	}

	const changes = workloads.map(workload => {
		const pods = workload.pods.filter(pod => selected.value.has(pod));
		return pods.length === 0 ? {} : planWorkloadDeletions(workload, pods);
	});
	return ok(mergePodChanges(changes));
};

const findRestartObstacle = ({live, pods}: LiveWorkload): string | null => {
	const unready = waitsForUnreadyPods(live) ? pods.find(pod => !isPodReady(pod)) : undefined;
	return (
		findRolloutObstacle(live) ?? (unready === undefined ? null : `is waiting for unready pod ${getName(unready)}`)
	);
};

export const planRestarts = (
	workloads: readonly LiveWorkload[],
	names: readonly string[],
	now: number,
): Result<PodChanges> => {
	const selected = selectByName(
		workloads.map(({live}) => live),
		names,
		'workload',
	);
	if (!selected.ok) {
		return selected;
	}

	const changes = workloads
		.filter(({live}) => selected.value.has(live))
		.map((workload): PodChanges => {
			const {live} = workload;
			const obstacle = findRestartObstacle(workload);
			const object = formatWorkload(live);
			return {
				steps: [createRestartStep(live, now)],
				blockers:
					obstacle === null
						? []
						: [
								{
									code: 'pods-not-replaced',
									message: `${object} ${obstacle}, so a restart would replace no pods. ${suggestManualRollout(live)}`,
									object,
								},
							],
				warnings: listRolloutWarnings(live),
				rollouts: [describeRollout(live)],
			};
		});
	return ok(mergePodChanges(changes));
};
