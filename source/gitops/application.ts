/** Argo CD renders charts and applies the result, so its applications have workloads but no Helm records. */
import {getAnnotations, getLabels, getName, getNamespace, listAt, textAt, timeAt} from '../kubernetes/fields.ts';
import {compact} from '../shared/compact.ts';
import {normalizeStatusMessage} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';

export const applicationKind = {
	apiVersion: 'argoproj.io/v1alpha1',
	kind: 'Application',
	plural: 'applications',
	namespaced: true,
} as const;

export const defaultArgoNamespace = 'argocd';

export const instanceLabel = 'app.kubernetes.io/instance';

/** The namespace is null for an Application in Argo CD's own. */
export type ApplicationName = {readonly namespace: string | null; readonly name: string};

function findTrackingName(resource: ApiObject): string | undefined {
	// Example: `shop:apps/Deployment:store/web`. Argo CD ignores an ID that was copied from another resource.
	const id = getAnnotations(resource)['argocd.argoproj.io/tracking-id'];
	if (id !== undefined) {
		return id.endsWith(`:${getNamespace(resource)}/${getName(resource)}`) ? id.split(':', 1)[0] : undefined;
	}

	// Most charts set the instance label too, so it counts only together with Argo CD's field manager.
	const labels = getLabels(resource);
	const isApplied = listAt(resource, 'metadata.managedFields').some(
		entry => textAt(entry, 'manager')?.startsWith('argocd-') === true,
	);
	return labels['argocd.argoproj.io/instance'] ?? (isApplied ? labels[instanceLabel] : undefined);
}

/** Resources name their Application as `NAME` or `NAMESPACE_NAME`. */
export function findTrackingApplication(resource: ApiObject): ApplicationName | null {
	const [name, namespace = null] = findTrackingName(resource)?.split('_').toReversed() ?? [];
	return name === undefined ? null : {namespace, name};
}

export type ApplicationSummary = {
	readonly namespace: string;
	readonly name: string;
	/** Changes with the reported status, but not with every reconciliation. */
	readonly version: string;
	readonly destinationNamespace: string | null;
	/** A cluster can also be registered under another address, so false does not prove that it is another one. */
	readonly isInCluster: boolean;
	readonly health: string;
	readonly sync: string;
	/** Why Argo CD cannot render, compare or apply the desired state. */
	readonly errors: readonly string[];
	readonly syncedAt: number | null;
};

export function parseApplication(live: ApiObject): ApplicationSummary {
	const errors = compact([
		...listAt(live, 'status.conditions')
			.filter(condition => textAt(condition, 'type')?.endsWith('Error') === true)
			.map(condition => `${textAt(condition, 'type')}: ${textAt(condition, 'message') ?? ''}`),
		['Failed', 'Error'].includes(textAt(live, 'status.operationState.phase') ?? '') &&
			`the last sync failed: ${textAt(live, 'status.operationState.message') ?? ''}`,
	]);
	const status = {
		health: textAt(live, 'status.health.status') ?? 'Unknown',
		sync: textAt(live, 'status.sync.status') ?? 'Unknown',
		errors: errors.map(message => normalizeStatusMessage(message)),
		syncedAt: timeAt(listAt(live, 'status.history').at(-1), 'deployedAt'),
	};
	return {
		...status,
		namespace: getNamespace(live) ?? defaultArgoNamespace,
		name: getName(live),
		version: JSON.stringify(status),
		destinationNamespace: textAt(live, 'spec.destination.namespace'),
		isInCluster:
			textAt(live, 'spec.destination.server') === 'https://kubernetes.default.svc' ||
			textAt(live, 'spec.destination.name') === 'in-cluster',
	};
}

/** Where an Application is listed if it has no workloads in this cluster. */
export const getListedNamespace = ({isInCluster, destinationNamespace, namespace}: ApplicationSummary): string =>
	(isInCluster ? destinationNamespace : null) ?? namespace;

/** Chooses the Application that a workload in `namespace` refers to. */
export function selectApplication<T extends ApplicationSummary>(
	candidates: readonly T[],
	tracking: ApplicationName,
	namespace: string | null,
): T | undefined {
	const matches = candidates.filter(
		item => item.name === tracking.name && [null, item.namespace].includes(tracking.namespace),
	);
	return matches.length === 1 ? matches[0] : matches.find(item => item.destinationNamespace === namespace);
}

/** Example: `Degraded, OutOfSync`. */
export function formatApplicationStatus(application: ApplicationSummary | null): string {
	if (application === null) {
		return 'Application not read';
	}

	return (['health', 'sync'] as const)
		.map(part => (application[part] === 'Unknown' ? `${part} unknown` : application[part]))
		.join(', ');
}

export const findApplicationProblem = ({errors, health}: ApplicationSummary): string | undefined =>
	errors[0] ?? (['Degraded', 'Missing'].includes(health) ? `its health is ${health}` : undefined);
