import {objectAt, textAt} from '../../object/api-value.ts';
import {objectsAt, specOf, statusOf, textListAt} from '../read.ts';
import {progressing, ready, unknown} from '../words.ts';
import type {Judge} from './judge.ts';

/**
 * A Service is ready unless it is a LoadBalancer with neither an address nor `externalIPs`. Helm 3.22.0 waits for the
 * address; Helm 4.3.1 does not.
 */
export const judgeService: Judge = object => {
	const spec = specOf(object);
	if (textAt(spec, 'type') !== 'LoadBalancer' || textListAt(spec, 'externalIPs').length > 0) {
		return ready();
	}

	if ((textAt(spec, 'clusterIP') ?? '') === '') {
		return progressing('no cluster IP has been assigned yet');
	}

	if (!Object.hasOwn(object, 'status')) {
		return unknown('it has no status, so its load balancer address is unknown');
	}

	const addresses = objectsAt(objectAt(statusOf(object), 'loadBalancer'), 'ingress').map(entry => textAt(entry, 'ip') ?? textAt(entry, 'hostname')).filter(address => address !== null);
	return addresses.length === 0 ? progressing('waiting for a load balancer address') : ready(`its address is ${addresses.join(', ')}`);
};
