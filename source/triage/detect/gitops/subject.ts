import {collectGitOpsFacts} from '../../../gitops/collect.ts';
import type {Subject} from '../../causes/types.ts';
import {detectArgoApplications} from './argo.ts';
import {detectHelmReleaseState} from './helm-release.ts';
import {traceRemediation} from './remediation.ts';

export const gitops: Subject = {
	collect: collectGitOpsFacts,
	detectors: [detectHelmReleaseState, detectArgoApplications],
	trace: traceRemediation,
	listChecked: ({gitops: facts}) => (facts?.flux?.helmRelease.state === 'ready' ? ['HelmRelease ready'] : []),
	listUnchecked: ({gitops: facts}) => facts?.notChecked ?? [],
};
