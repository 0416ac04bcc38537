import type {ApiObject} from '../../shared/json.ts';
import {getWorkloads} from '../facts/workloads.ts';
import {getContainers, getLabels, listAt, mapAt, textAt} from '../../kubernetes/fields.ts';
import {type ReleaseResource} from './lookup.ts';
import {type Reference} from './references.ts';
import type {Facts, Workload} from '../types.ts';

/** `pods` and `workloads` are those that the Service selects, and `routes` are the references to it. */
export type Service = ReleaseResource & {
	readonly pods: readonly ApiObject[];
	readonly workloads: readonly Workload[];
	readonly routes: readonly Reference[];
};

export function selects(service: ApiObject | null, pod: ApiObject): boolean {
	const selector = Object.entries(mapAt(service, 'spec.selector'));
	const labels = getLabels(pod);
	return selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
}

export const isHeadless = ({live}: ReleaseResource): boolean => textAt(live, 'spec.clusterIP') === 'None';
export const getTargetPort = (port: ApiObject): string => textAt(port, 'targetPort') ?? textAt(port, 'port') ?? '';
export const getProtocol = (port: ApiObject): string => textAt(port, 'protocol') ?? 'TCP';
export const isNumeric = (port: string): boolean => /^\d+$/u.test(port);
export const listContainerPorts = (pod: ApiObject): readonly ApiObject[] =>
	getContainers(pod).flatMap(container => listAt(container, 'ports'));

export const findContainerPort = (pod: ApiObject, port: ApiObject): ApiObject | undefined =>
	listContainerPorts(pod).find(
		declared =>
			getProtocol(declared) === getProtocol(port) &&
			[textAt(declared, 'name'), textAt(declared, 'containerPort')].includes(getTargetPort(port)),
	);

export const exposesAnyPort = (pod: ApiObject, {live}: ReleaseResource): boolean =>
	listAt(live, 'spec.ports').some(port => findContainerPort(pod, port) !== undefined);

export const listServingWorkloads = (facts: Facts, {namespace}: ReleaseResource): readonly Workload[] =>
	getWorkloads(facts).filter(
		workload => workload.namespace === namespace && !workload.isHook && !workload.kind.endsWith('Job'),
	);
