import type {History} from '../../core/ledger/types.ts';
import {formatResourceAddress, type ObjectName} from '../../core/manifest/address.ts';
import {resolveResourceArgument} from '../../core/plan/adopt/parse-object.ts';
import {matchController, getControllerKeywords, type ControllerSearchResult} from '../../core/plan/repair/finalizer/controller.ts';
import {findStoredHookJobs} from '../../core/plan/repair/hook-jobs/stored-jobs.ts';
import type {RepairTarget, RepairOptions, RepairFacts} from '../../core/plan/repair/types.ts';
import {listThirdPartyFinalizers} from '../../core/plan/uninstall/finalizers.ts';
import type {Cluster, ServedKind} from '../../ports/cluster.ts';
import type {Session} from '../../ports/session.ts';
import {commonChartKinds} from '../drift/read-neighbours.ts';
import {readJobLogs} from './read-job-logs.ts';

/** The cluster state needed to repair live resources. Empty for repairs that edit only release records. */
type RepairTargetFacts = Pick<RepairFacts, 'live' | 'readErrors' | 'controller'>;

const emptyRepairTargetFacts: RepairTargetFacts = {live: [], readErrors: [], controller: null};

/**
 * Resolves the resources that the user specified. The `hook-jobs` repair defaults to all of the release's hook Jobs.
 */
const resolveRepairTargets = ({history, choice: {fix, objects}, location: defaultNamespace}: RepairTargetQuery, kinds: readonly ServedKind[] | null): readonly ObjectName[] => {
	const requested = objects.flatMap(text => resolveResourceArgument(text, kinds ?? commonChartKinds, defaultNamespace));
	if (fix === 'finalizer') {
		return requested;
	}

	const stored = findStoredHookJobs(history);
	return objects.length === 0 ? stored.values().toArray() : requested.filter(name => stored.has(formatResourceAddress(name)));
};

const controllerWorkloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet'] as const;

/** Searches workloads in all namespaces for the controller likely to handle a finalizer. */
export const findFinalizerController = async (cluster: Cluster, {live}: Pick<RepairTarget, 'live'>, finalizer: string, signal: AbortSignal): Promise<ControllerSearchResult> => {
	const writer = listThirdPartyFinalizers(live).find(({name}) => name === finalizer)?.writer ?? null;
	const tokens = getControllerKeywords(finalizer, writer);
	const lists = await Promise.all(controllerWorkloadKinds.map(async kind => cluster.list({
		apiVersion: 'apps/v1', kind, namespace: null, labelSelector: null, fieldSelector: null, limit: null,
	}, signal)));
	return {
		found: lists.flatMap(list => list.ok ? list.value.map(workload => matchController(workload, tokens)).filter(found => found !== null) : []),
		isUnreadable: tokens.length === 0 || lists.some(list => !list.ok),
	};
};

/** A single line is enough to know whether there is a log. */
const logProbeLimits = {lines: 1, bytes: 1024};

const checkJobLogAvailability = async (cluster: Cluster, name: ObjectName, signal: AbortSignal): Promise<RepairTarget['logs']> => {
	const {logs, isUnreadable: unread} = await readJobLogs(cluster, name, logProbeLimits, signal);
	return unread ? 'unreadable' : (logs.length === 0 ? 'none' : 'there');
};

type RepairReadSession = Pick<Session, 'redactor' | 'cluster'>;

/** Includes the default namespace for resources specified without one. */
type RepairTargetQuery = {readonly history: History; readonly choice: RepairOptions; readonly location: string};

/**
 * Reads the resources to repair and registers their secrets with the redactor. Also checks whether a Job has logs to
 * back up and whether a finalizer's controller is running.
 */
export const readRepairTargets = async ({cluster, redactor}: RepairReadSession, {history, choice, location: defaultNamespace}: RepairTargetQuery, signal: AbortSignal): Promise<RepairTargetFacts> => {
	if (cluster === null || (choice.fix !== 'hook-jobs' && choice.fix !== 'finalizer')) {
		return emptyRepairTargetFacts;
	}

	const discovery = await cluster.discover(signal);
	const names = resolveRepairTargets({history, choice, location: defaultNamespace}, discovery.ok ? discovery.value.kinds : null);
	const responses = await cluster.read(names, signal);
	const live: RepairTarget[] = [];
	const unread: string[] = [];
	for (const [index, name] of names.entries()) {
		const response = responses[index]!;
		if (!response.ok) {
			unread.push(`${formatResourceAddress(name)} could not be read: ${response.problem.message}`);
		} else if (response.value.found === 'here') {
			redactor.learnJson(response.value.value);
			live.push({
				address: formatResourceAddress(name),
				name,
				live: response.value.value,
				logs: choice.fix === 'hook-jobs' ? await checkJobLogAvailability(cluster, name, signal) : null,
			});
		}
	}

	const [first] = live;
	const controller = choice.finalizer === null || first === undefined ? null : await findFinalizerController(cluster, first, choice.finalizer, signal);
	return {live, readErrors: unread, controller};
};
