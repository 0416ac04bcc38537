import {isRemoteApplication} from '../../gitops/argo.ts';
import {listSyncs, type Sync} from '../../gitops/syncs.ts';
import type {GitOpsFacts} from '../../gitops/types.ts';

export type GitOpsSubjectFacts = {readonly gitops?: GitOpsFacts};

export const getSyncs = ({gitops}: GitOpsSubjectFacts): readonly Sync[] =>
	listSyncs(gitops?.argo?.application?.live ?? {});

/** Labels what keeps an Argo CD application with ready resources from being called working. */
export function findApplicationDoubt({gitops}: GitOpsSubjectFacts): string | null {
	if (!gitops?.argo?.application) {
		return 'sync not read';
	}

	const {application} = gitops.argo;
	if (isRemoteApplication(gitops.argo)) {
		return 'remote cluster';
	}

	if (application.health === 'Unknown' || application.sync === 'Unknown') {
		return 'status unknown';
	}

	if (application.health !== 'Healthy') {
		return application.health.toLowerCase();
	}

	return gitops.notChecked.length === 0 ? null : 'not fully read';
}
