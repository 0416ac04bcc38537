/** Which containers the log viewer merges. */
import type {ReleaseContainer} from '../../../health/release-pods.ts';

const logScopes = ['container', 'pod', 'workload'] as const;

export type LogScope = (typeof logScopes)[number];

/** Each container costs requests on every poll. */
export const maxMergedContainers = 12;

/** Lists the containers in a scope apart from the selected one. */
export function listOthers(
	scope: LogScope,
	selected: ReleaseContainer,
	all: readonly ReleaseContainer[],
): readonly ReleaseContainer[] {
	return all.filter(({namespace, owner, pod, container}) => {
		if (scope === 'container' || namespace !== selected.namespace) {
			return false;
		}

		return pod === selected.pod
			? container !== selected.container
			: scope === 'workload' && owner === selected.owner;
	});
}

/** The next scope that adds a container, or else the single container again. */
export function getNextScope(scope: LogScope, selected: ReleaseContainer, all: readonly ReleaseContainer[]): LogScope {
	const count = (candidate: LogScope): number => listOthers(candidate, selected, all).length;
	return logScopes.find(wider => count(wider) > count(scope)) ?? 'container';
}
