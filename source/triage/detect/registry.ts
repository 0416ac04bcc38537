import {getLastRevision} from '../../release/history/revisions.ts';
import {isUninstallStatus} from '../../release/history/status.ts';
import type {Facts} from '../types.ts';
import {changes} from './changes/subject.ts';
import {getTerminatingNamespace} from './cluster/conditions.ts';
import {cluster} from './cluster/subject.ts';
import {dependencies} from './dependencies/subject.ts';
import {gitops} from './gitops/subject.ts';
import {hooks} from './hooks/subject.ts';
import {locks} from './locks/subject.ts';
import {network} from './network/subject.ts';
import {operations} from './operations/subject.ts';
import {ownership} from './ownership/subject.ts';
import {pods} from './pods/subject.ts';
import {records} from './records/subject.ts';
import {rollouts} from './rollouts/subject.ts';
import {storage} from './storage/subject.ts';
import type {Cause, Subject, ChangeSearch} from '../causes/types.ts';
import {values} from './values/subject.ts';

/** Causes with the same impact are reported in this order. */
export const subjects: readonly Subject[] = [
	locks,
	records,
	operations,
	cluster,
	hooks,
	ownership,
	gitops,
	dependencies,
	storage,
	rollouts,
	network,
	values,
	changes,
	pods,
];

const recordSubjects: ReadonlySet<Subject> = new Set([locks, records, hooks, ownership, values, changes]);

export function detectCauses(facts: Facts, search: ChangeSearch): readonly Cause[] {
	const isUninstall = isUninstallStatus(getLastRevision(facts.history)?.status);
	// Resources are expected to fail or disappear while their release or namespace is being removed.
	const isBeingRemoved = isUninstall || getTerminatingNamespace(facts) !== null;
	const applicable = subjects.filter(subject => facts.release.standIn === undefined || !recordSubjects.has(subject));
	const detected = applicable.flatMap(({detectors}) => detectors.flatMap(detect => detect(facts, search)));
	const resourceCauses = detected.filter(({isReleaseState}) => !isReleaseState);
	return [...applicable.flatMap(({trace}) => trace?.(facts, resourceCauses, search) ?? []), ...detected].filter(
		({isReleaseState = false, rule}) =>
			!isBeingRemoved || isReleaseState || (rule === 'hook-failed' && isUninstall) || rule === 'gitops-failed',
	);
}
