import {getCommandLine, listAddresses} from '../../graph/addresses.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ApiObject} from '../../shared/json.ts';
import type {Workload} from '../types.ts';
import {isPodActive, listAt, objectAt} from '../../kubernetes/fields.ts';

/** Finds an init container that is still running. Sidecars are meant to. */
export const findRunningInitContainer = ({pods}: Workload): ApiObject | undefined =>
	pods
		?.filter(pod => isPodActive(pod))
		.flatMap(pod =>
			listAt(pod, 'spec.initContainers').filter(
				({name, restartPolicy}) =>
					restartPolicy !== 'Always' &&
					listAt(pod, 'status.initContainerStatuses').some(
						status => status['name'] === name && 'running' in objectAt(status, 'state'),
					),
			),
		)[0];

/** Lists the Services that a workload's running init container connects to. */
export function listAwaitedServices(workload: Workload): readonly ObjectName[] {
	const line = getCommandLine(findRunningInitContainer(workload) ?? {});
	const aliases = new Set(listAt(workload.pods?.[0], 'spec.hostAliases').flatMap(({hostnames}) => hostnames));
	return listAddresses(line, workload.namespace).flatMap(({host, service}) =>
		service === null || aliases.has(host) ? [] : {apiVersion: 'v1', kind: 'Service', ...service},
	);
}
