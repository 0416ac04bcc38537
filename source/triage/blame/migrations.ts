import {getAllContainers, getContainerStatuses, getPodTemplate, textAt} from '../../kubernetes/fields.ts';
import type {ApiObject} from '../../shared/json.ts';
import {formatResource} from '../detect/cause.ts';
import {findStartedHooks} from '../detect/hooks/hook-runs.ts';
import {getWorkloads} from '../detect/pods/workloads.ts';
import {getCommandLine} from '../resources/addresses.ts';
import type {DecodedRevision} from '../revisions.ts';
import type {Facts} from '../types.ts';
import {listStoredResources} from './scope.ts';

const migrationPattern = /migrat|schema|flyway|liquibase|alembic|\bdb[ :\-]upgrade|upgrade[ \-]?db|alter table/iv;

const warning = 'may have migrated data, which a rollback does not undo.';

const hasCompleted = (pod: ApiObject, {name}: ApiObject): boolean =>
	getContainerStatuses(pod).some(
		status => status['name'] === name && textAt(status, 'state.terminated.exitCode') === '0',
	);

/** Warns of a hook, Job or init container that may have migrated data in `revisions`, which came after `baseline`. */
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
		listStoredResources(baseline.release)
			.flatMap(({value}) => getAllContainers(getPodTemplate(value)))
			.map(({image}) => image),
	);
	const workload = getWorkloads(facts).find(({pods}) =>
		pods?.some(pod =>
			getAllContainers(pod).some(
				container =>
					!oldImages.has(container['image']) &&
					hasCompleted(pod, container) &&
					migrationPattern.test(`${textAt(container, 'name')} ${getCommandLine(container)}`) &&
					!/wait|check/v.test(textAt(container, 'name') ?? ''),
			),
		),
	);
	return workload === undefined ? null : `${formatResource(workload)} ${warning}`;
}
