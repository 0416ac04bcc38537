/** Argo CD renders charts and applies the result, so its applications have workloads but no Helm records. */
import {getAnnotations, getLabels, getName, listAt, textAt} from '../kubernetes/fields.ts';
import {compact} from '../shared/compact.ts';
import {formatCount, normalizeStatusMessage} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {createReader, type GitOpsSession, type OptionalKindReader} from './reader.ts';
import type {ArgoApplication} from './types.ts';

const instanceLabel = 'app.kubernetes.io/instance';

const workloadTypes = [
	...['Deployment', 'StatefulSet', 'DaemonSet'].map(kind => ({apiVersion: 'apps/v1', kind})),
	{apiVersion: 'batch/v1', kind: 'CronJob'},
	{apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout'},
];

/**
 * Returns `NAME`, or `NAMESPACE_NAME` for an Application outside Argo CD's own namespace. Most charts set the instance
 * label too, so it counts only together with Argo CD's field manager.
 */
function findTrackingName(workload: ApiObject): string | undefined {
	const labels = getLabels(workload);
	const isApplied = listAt(workload, 'metadata.managedFields').some(
		entry => textAt(entry, 'manager')?.startsWith('argocd-') === true,
	);
	return (
		getAnnotations(workload)['argocd.argoproj.io/tracking-id']?.split(':', 1)[0] ??
		labels['argocd.argoproj.io/instance'] ??
		(isApplied ? labels[instanceLabel] : undefined)
	);
}

/** `name` matches the Application or the release name that its chart was rendered with. Null matches all. */
export async function readArgoApplications(
	reader: OptionalKindReader,
	namespace: string | null,
	name: string | null,
): Promise<readonly ArgoApplication[]> {
	const lists = await Promise.all(workloadTypes.map(async type => reader.list(type, [namespace])));
	const groups = Map.groupBy(
		lists.flat().filter(workload => findTrackingName(workload) !== undefined),
		workload => `${textAt(workload, 'metadata.namespace')}/${findTrackingName(workload)}`,
	);
	const found = [...groups.values()]
		.map(workloads => {
			const [application = '', home] = findTrackingName(workloads[0]!)!.split('_').toReversed();
			return {name: application, namespace: textAt(workloads[0], 'metadata.namespace') ?? '', home, workloads};
		})
		.filter(
			group =>
				name === null ||
				name === group.name ||
				group.workloads.some(workload => getLabels(workload)[instanceLabel] === name),
		);
	if (found[0] === undefined) {
		return [];
	}

	const applications = await reader.list(
		{apiVersion: 'argoproj.io/v1alpha1', kind: 'Application'},
		[null, found[0].home ?? 'argocd'],
		found.length === 1 ? found[0].name : undefined,
	);
	return found.map(({home, ...group}) => {
		const matches = applications.filter(
			live => getName(live) === group.name && [undefined, textAt(live, 'metadata.namespace')].includes(home),
		);
		const live =
			matches.length === 1
				? matches[0]
				: matches.find(match => textAt(match, 'spec.destination.namespace') === group.namespace);
		return {...group, live: live ?? null};
	});
}

export const findArgoApplications = async (
	session: GitOpsSession,
	namespace: string | null,
	signal: AbortSignal,
): Promise<readonly ArgoApplication[]> => readArgoApplications(await createReader(session, signal), namespace, null);

/** Example: `Degraded, OutOfSync`. */
export const formatApplicationStatus = ({live}: ArgoApplication): string =>
	live === null
		? 'status not readable'
		: ['health', 'sync'].map(part => textAt(live, `status.${part}.status`) ?? `${part} unknown`).join(', ');

export function listApplicationErrors({live}: ArgoApplication): readonly string[] {
	const health = textAt(live, 'status.health.status') ?? '';
	return compact([
		...listAt(live, 'status.conditions')
			.filter(condition => textAt(condition, 'type')?.endsWith('Error') === true)
			.map(condition => `${textAt(condition, 'type')}: ${textAt(condition, 'message') ?? ''}`),
		['Failed', 'Error'].includes(textAt(live, 'status.operationState.phase') ?? '') &&
			`the last sync failed: ${textAt(live, 'status.operationState.message') ?? ''}`,
		['Degraded', 'Missing'].includes(health) && (textAt(live, 'status.health.message') ?? `health is ${health}`),
	]).map(message => normalizeStatusMessage(message));
}

const maxNamedApplications = 5;

/** Explains an empty release list. */
export function describeArgoApplications(applications: readonly ArgoApplication[]): string {
	const names = applications
		.slice(0, maxNamedApplications)
		.map(item => `${item.namespace}/${item.name} (${formatApplicationStatus(item)})`);
	return (
		`Argo CD manages ${formatCount(applications.length, 'application')} here and writes no Helm records: ` +
		`${names.join(', ')}${applications.length > names.length ? ', …' : ''}.`
	);
}
