import {getContainers, getPodTemplate, listAt, textAt} from '../kubernetes/fields.ts';
import type {ApiObject} from '../shared/json.ts';
import type {EdgeProblem} from './types.ts';

export const getTargetPort = (port: ApiObject): string => textAt(port, 'targetPort') ?? textAt(port, 'port') ?? '';
export const getProtocol = (port: ApiObject): string => textAt(port, 'protocol') ?? 'TCP';
export const isNumeric = (port: string): boolean => /^\d+$/u.test(port);
export const isHeadless = (service: ApiObject | null): boolean => textAt(service, 'spec.clusterIP') === 'None';

export const listContainerPorts = (pod: ApiObject): readonly ApiObject[] =>
	getContainers(pod).flatMap(container => listAt(container, 'ports'));

const isTargetOf = (port: ApiObject, declared: ApiObject): boolean =>
	[textAt(declared, 'name'), textAt(declared, 'containerPort')].includes(getTargetPort(port));

/** Finds the container port that a port of a Service sends to. */
export const findContainerPort = (pod: ApiObject, port: ApiObject): ApiObject | undefined =>
	listContainerPorts(pod).find(declared => getProtocol(declared) === getProtocol(port) && isTargetOf(port, declared));

/** A container may listen on a number that it does not declare, so a pod that declares no port passes. */
export function checkTargetPort(port: ApiObject, targets: readonly ApiObject[]): EdgeProblem | null {
	const declared = targets.flatMap(target => listContainerPorts(getPodTemplate(target)));
	const matching = declared.filter(item => isTargetOf(port, item));
	if (matching.length > 0) {
		return matching.some(item => getProtocol(item) === getProtocol(port)) ? null : 'protocol';
	}

	return declared.length === 0 && isNumeric(getTargetPort(port)) ? null : 'port';
}

/** Whether a Service has a port with this name or number. An ExternalName Service accepts any. */
export const hasPort = (service: ApiObject, port: string | null = null): boolean =>
	port === null ||
	textAt(service, 'spec.type') === 'ExternalName' ||
	listAt(service, 'spec.ports').some(item => [textAt(item, 'name'), textAt(item, 'port')].includes(port));
