import {listWorkloadImages, type RunningImages} from '../../core/plan/rehearsal/images.ts';
import {toKnown, toUnknown, type MaybeKnown} from '../../core/problem/known.ts';
import type {Cluster} from '../../ports/cluster.ts';

/** Enough for any release, while bounding the response in very large namespaces. */
const maxImageScanResources = 500;

/** Lists the images of a namespace's pods and ReplicaSets. The result is unknown if either list fails. */
export const readRunningImages = async (cluster: Cluster, namespace: string, signal: AbortSignal): Promise<MaybeKnown<RunningImages>> => {
	const list = async (apiVersion: string, kind: string): ReturnType<Cluster['list']> => cluster.list({
		apiVersion,
		kind,
		namespace,
		labelSelector: null,
		fieldSelector: null,
		limit: maxImageScanResources,
	}, signal);
	const [pods, replicaSets] = await Promise.all([list('v1', 'Pod'), list('apps/v1', 'ReplicaSet')]);
	if (!pods.ok) {
		return toUnknown(pods.problem);
	}

	return replicaSets.ok
		? toKnown({
			pods: new Set(pods.value.flatMap(pod => listWorkloadImages(pod))),
			replicaSets: new Set(replicaSets.value.flatMap(set => listWorkloadImages(set))),
			whole: pods.value.length < maxImageScanResources && replicaSets.value.length < maxImageScanResources,
		})
		: toUnknown(replicaSets.problem);
};
