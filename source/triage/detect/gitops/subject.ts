import {formatApplicationStatus} from '../../../gitops/application.ts';
import {isRemoteApplication} from '../../../gitops/argo.ts';
import {collectGitOpsFacts} from '../../../gitops/collect.ts';
import {compact} from '../../../shared/compact.ts';
import type {Subject} from '../../causes/types.ts';
import {traceApplication} from './argo.ts';
import {detectHelmReleaseState} from './helm-release.ts';
import {traceRemediation} from './remediation.ts';

export const gitops: Subject = {
	collect: collectGitOpsFacts,
	detectors: [detectHelmReleaseState],
	trace: (facts, causes, search) => [...traceRemediation(facts, causes, search), ...traceApplication(facts, causes)],
	listChecked: ({gitops: facts}) =>
		compact([
			facts?.flux?.helmRelease.state === 'ready' && 'HelmRelease ready',
			facts?.argo?.application && `Argo CD reports ${formatApplicationStatus(facts.argo.application)}`,
		]),
	listUnchecked({gitops: facts}) {
		const {argo = null, notChecked = []} = facts ?? {};
		if (argo === null || notChecked.length > 0) {
			return notChecked;
		}

		if (argo.application === null) {
			return [{what: `sync status and commits: Application ${argo.name} is not in this cluster`, verb: null}];
		}

		return isRemoteApplication(argo)
			? [{what: 'its resources: the destination is not in-cluster', verb: null}]
			: [];
	},
};
