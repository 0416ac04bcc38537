import {getCommandLine} from '../../graph/addresses.ts';
import {isBatchKind} from '../../health/owned-pods.ts';
import {
	getAllContainers,
	getContainerStatuses,
	getName,
	getPodTemplate,
	textAt,
	isPodReady,
} from '../../kubernetes/fields.ts';
import type {ApiObject} from '../../shared/json.ts';
import {formatResource} from '../causes/cause.ts';
import type {Cause} from '../causes/types.ts';
import {getStoredGraph} from '../resources/graphs.ts';
import {missingSchemaPattern, migrationPattern} from '../facts/failure-kinds.ts';
import {findStartedHooks} from '../facts/hook-runs.ts';
import {getWorkloads, isSameResource} from '../facts/workloads.ts';
import type {DecodedRevision} from '../revisions.ts';
import type {Facts, Workload} from '../types.ts';

const warning = 'may have migrated data, which a rollback does not undo.';

const migrationLogPattern =
	/(?:applying|applied|executing|running) (?:[1-9]\d* |database |db )?migration|migrating (?:schema|database)|Running upgrade \w* ->|Applying \w+\.\d{4}_/iu;

/** Whether a container has logged a migration, or is meant to run one and has finished. */
function hasMigrated({logs = []}: Workload, pod: ApiObject, container: ApiObject): boolean {
	const name = textAt(container, 'name') ?? '';
	const hasCompleted = getContainerStatuses(pod).some(
		status => status['name'] === name && textAt(status, 'state.terminated.exitCode') === '0',
	);
	return (
		(hasCompleted && migrationPattern.test(`${name} ${getCommandLine(container)}`) && !/wait|check/u.test(name)) ||
		logs.some(
			({source, lines}) =>
				source.pod === getName(pod) &&
				source.container === name &&
				lines.some(line => migrationLogPattern.test(line)),
		)
	);
}

const runsMigration = (workload: Workload, oldImages: ReadonlySet<unknown>): boolean =>
	(workload.pods ?? []).some(pod =>
		getAllContainers(pod).some(
			container => !oldImages.has(container['image']) && hasMigrated(workload, pod, container),
		),
	);

const listImages = ({release}: DecodedRevision): ReadonlySet<unknown> =>
	new Set(
		getStoredGraph(release)
			.objects.flatMap(object => getAllContainers(getPodTemplate(object)))
			.map(({image}) => image),
	);

/** Whether a stuck rollout has left only the old version serving, so that a rollback starts nothing that is not running. */
export function servesOnlyOldVersion(
	facts: Facts,
	{impact, error, resource}: Cause,
	baseline: DecodedRevision,
): boolean {
	const oldImages = listImages(baseline);
	const workloads = getWorkloads(facts).filter(({kind, isHook}) => !isHook && !isBatchKind(kind));
	const isOld = ({live}: Workload, pod: ApiObject): boolean => {
		// Injected sidecars are in no manifest.
		const names = new Set(getAllContainers(getPodTemplate(live)).map(({name}) => name));
		return getAllContainers(pod).every(({name, image}) => !names.has(name) || oldImages.has(image));
	};

	return (
		impact.level === 'blocked' &&
		error?.isApplication !== true &&
		workloads.some(workload => isSameResource(workload, resource)) &&
		workloads.every(workload => {
			const ready = workload.pods?.filter(pod => isPodReady(pod)) ?? [];
			return ready.length > 0 && ready.every(pod => isOld(workload, pod));
		})
	);
}

/** Finds a failed Job whose migration did not finish: the new version complains that its schema is missing. */
export function findUnfinishedMigration(facts: Facts, baseline: DecodedRevision): Workload | undefined {
	const oldImages = listImages(baseline);
	const workloads = getWorkloads(facts).filter(({isHook}) => !isHook);
	const lacksSchema = ({kind, pods, logs = []}: Workload): boolean =>
		!isBatchKind(kind) &&
		logs.some(({source, lines}) => {
			const containers = getAllContainers(pods?.find(pod => getName(pod) === source.pod) ?? {});
			const isNew = containers.some(({name, image}) => name === source.container && !oldImages.has(image));
			return isNew && lines.some(line => missingSchemaPattern.test(line));
		});
	const job = workloads.find(
		item => item.kind === 'Job' && item.health.status === 'failed' && runsMigration(item, oldImages),
	);
	return job && workloads.some(workload => lacksSchema(workload)) ? job : undefined;
}

/** Warns of a hook or workload that may have migrated data in `revisions`, which came after `baseline`. */
export function findMigration(
	facts: Facts,
	baseline: DecodedRevision,
	revisions: readonly DecodedRevision[],
): string | null {
	const hook = revisions
		.flatMap(({revision}) => findStartedHooks(facts.history, revision, ['pre-upgrade', 'post-upgrade']))
		.find(
			({kind, name, manifest}) => ['Job', 'Pod'].includes(kind) && migrationPattern.test(`${name} ${manifest}`),
		);
	if (hook !== undefined) {
		return `Hook ${formatResource(hook)} ${warning}`;
	}

	const oldImages = listImages(baseline);
	const unfinished = findUnfinishedMigration(facts, baseline);
	const workload = getWorkloads(facts).find(item => item !== unfinished && runsMigration(item, oldImages));
	return workload === undefined ? null : `${formatResource(workload)} ${warning}`;
}
