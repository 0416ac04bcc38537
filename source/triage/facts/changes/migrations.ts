import {getCommandLine} from '../../../graph/addresses.ts';
import {getAllContainers, getContainerStatuses, getName, getPodTemplate, textAt} from '../../../kubernetes/fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatResource} from '../../causes/cause.ts';
import {getStoredGraph} from '../../resources/graphs.ts';
import {findStartedHooks} from '../hook-runs.ts';
import {getWorkloads} from '../workloads.ts';
import type {DecodedRevision} from '../../revisions.ts';
import type {Facts, Workload} from '../../types.ts';

const migrationPattern = /migrat|schema|flyway|liquibase|alembic|\bdb[ :\-]upgrade|upgrade[ \-]?db|alter table/iu;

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

	const oldImages = new Set(
		getStoredGraph(baseline.release)
			.objects.flatMap(object => getAllContainers(getPodTemplate(object)))
			.map(({image}) => image),
	);
	const workload = getWorkloads(facts).find(item =>
		item.pods?.some(pod =>
			getAllContainers(pod).some(
				container => !oldImages.has(container['image']) && hasMigrated(item, pod, container),
			),
		),
	);
	return workload === undefined ? null : `${formatResource(workload)} ${warning}`;
}
