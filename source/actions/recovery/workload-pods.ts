import {isControlledBy} from '../../graph/owners.ts';
import {getNamespace, mapAt} from '../../kubernetes/fields.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {isMapping, type ApiObject, type Mapping} from '../../shared/json.ts';
import {ok, type Result} from '../../shared/result.ts';

export async function listWorkloadPods(
	cluster: Cluster,
	workload: ApiObject,
	signal: AbortSignal,
	{usesSelector = true} = {},
): Promise<Result<readonly Mapping[]>> {
	const labels = Object.entries(mapAt(workload, 'spec.selector.matchLabels'));
	const labelSelector = labels.length === 0 || !usesSelector ? null : labels.map(label => label.join('=')).join(',');
	const pods = await cluster.list(buildListQuery('v1', 'Pod', getNamespace(workload), {labelSelector}), signal);
	return pods.ok ? ok(pods.value.filter(pod => isMapping(pod)).filter(pod => isControlledBy(pod, workload))) : pods;
}
