import {readGitOps} from '../../../gitops/collect.ts';
import type {Subject} from '../types.ts';
import {adviseForOwners} from './advise.ts';
import {detectArgoApplications} from './argo.ts';
import {detectHelmReleaseState} from './helm-release.ts';
import {traceRemediation} from './remediation.ts';

export const gitops: Subject = {
	async collect(session, history, signal) {
		const facts = await readGitOps(session, history, signal);
		// A fact would turn an unknown name into a release.
		return history.revisions.length === 0 && facts.flux === null && facts.argo.length === 0 ? {} : {gitops: facts};
	},
	detectors: [detectHelmReleaseState, detectArgoApplications],
	trace: traceRemediation,
	advise: adviseForOwners,
	listChecked: ({gitops: facts}) => (facts?.flux?.helmRelease.state === 'ready' ? ['HelmRelease ready'] : []),
	listUnchecked: ({gitops: facts}) => facts?.notChecked ?? [],
};
