import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ApiObject} from '../../shared/json.ts';
import type {Workload} from '../types.ts';
import {getCommandLine} from './addresses.ts';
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

const serviceNamePattern = String.raw`(?<name>[a-z][\da-z\-]{0,62})`;

/** A short name is a host only where a well-known client takes one. */
const hostPatterns: readonly RegExp[] = [
	new RegExp(String.raw`(?<=[\s"'\/=@])${serviceNamePattern}\.(?<namespace>[\da-z\-]{1,63})\.svc\b`, 'gu'),
	new RegExp(
		String.raw`(?:\bnc (?:-\w+ (?:\d+ )?){1,4}|\bnslookup |\b(?:pg_isready|psql|mysql\w*|mariadb\S*|redis-cli|mongo\w*) [^;\n]{0,60}?(?:-h ?|--host[ =])|wait-for\S* (?=\S+:\d)|(?<!s3|gs|file|unix)://(?:[^\s\/@]+@)?|/dev/tcp/)"?${serviceNamePattern}(?=[\s"';\/]|:\d|$)`,
		'gu',
	),
];

/** Lists the Services that a workload's running init container connects to. */
export function listAwaitedServices(workload: Workload): readonly ObjectName[] {
	const line = getCommandLine(findRunningInitContainer(workload) ?? {});
	const aliases = new Set(listAt(workload.pods?.[0], 'spec.hostAliases').flatMap(({hostnames}) => hostnames));
	return hostPatterns
		.flatMap(pattern => [...line.matchAll(pattern)])
		.map(({groups}) => ({
			apiVersion: 'v1',
			kind: 'Service',
			namespace: groups!['namespace'] ?? workload.namespace,
			name: groups!['name']!,
		}))
		.filter(({name}) => name !== 'localhost' && !aliases.has(name));
}
