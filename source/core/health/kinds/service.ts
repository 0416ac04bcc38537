import {getObjectField, getStringField} from '../../object/api-value.ts';
import {getObjectList, getSpec, getResourceStatus, getStringList} from '../read.ts';
import {reportProgressing, reportReady, reportUnknown} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/**
 * A Service is ready unless it is a LoadBalancer with neither an address nor `externalIPs`. Helm 3.22.0 waits for the
 * address; Helm 4.3.1 does not.
 */
export const evaluateService: KindEvaluator = object => {
	const spec = getSpec(object);
	if (getStringField(spec, 'type') !== 'LoadBalancer' || getStringList(spec, 'externalIPs').length > 0) {
		return reportReady();
	}

	if ((getStringField(spec, 'clusterIP') ?? '') === '') {
		return reportProgressing('no cluster IP has been assigned yet');
	}

	if (!Object.hasOwn(object, 'status')) {
		return reportUnknown('it has no status, so its load balancer address is unknown');
	}

	const addresses = getObjectList(getObjectField(getResourceStatus(object), 'loadBalancer'), 'ingress').map(entry => getStringField(entry, 'ip') ?? getStringField(entry, 'hostname')).filter(address => address !== null);
	return addresses.length === 0 ? reportProgressing('waiting for a load balancer address') : reportReady(`its address is ${addresses.join(', ')}`);
};
