/** Joins Argo CD Applications with the workloads that name them. Either side may be missing. */
import {getListedNamespace, selectApplication, type ApplicationSummary} from '../../gitops/application.ts';
import type {WorkloadSummary} from './summaries.ts';

/** An application in one namespace. */
export type ListedApplication = {
	readonly namespace: string | null;
	readonly name: string;
	/** Null if the Application is unreadable or in another cluster. */
	readonly status: ApplicationSummary | null;
	readonly workloads: readonly WorkloadSummary[];
};

/** Differs from the key of a Helm release with the same name. */
export const getApplicationKey = (namespace: string | null, name: string): string => `application/${namespace}/${name}`;

/** `scope` is the namespace that the workloads were read from, or null for all. */
export function joinApplications(
	allWorkloads: readonly WorkloadSummary[],
	statuses: readonly ApplicationSummary[],
	scope: string | null,
): readonly ListedApplication[] {
	const byName = Map.groupBy(statuses, ({name}) => name);
	const groups = Map.groupBy(
		allWorkloads.filter(({application}) => application !== null),
		({namespace, application}) => getApplicationKey(namespace, application!.name),
	);
	const running = Array.from(groups.values(), workloads => {
		const {namespace, application} = workloads[0]!;
		const {name} = application!;
		return {
			namespace,
			name,
			workloads,
			status: selectApplication(byName.get(name) ?? [], application!, namespace) ?? null,
		};
	});
	const joined = new Set(running.map(({status}) => status));
	const others = statuses
		.filter(status => !joined.has(status))
		.map(status => ({namespace: getListedNamespace(status), name: status.name, status, workloads: []}))
		.filter(
			({namespace, name}) => [null, namespace].includes(scope) && !groups.has(getApplicationKey(namespace, name)),
		);
	return [...running, ...others];
}
