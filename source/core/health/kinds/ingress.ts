import {getObjectField, getStringField} from '../../object/api-value.ts';
import {getObjectList, getResourceStatus} from '../read.ts';
import {reportReady} from '../words.ts';
import type {KindEvaluator} from './judge.ts';

/** As in kstatus, an Ingress is always ready, because many controllers never publish an address. */
export const evaluateIngress: KindEvaluator = object => {
	const addresses = getObjectList(getObjectField(getResourceStatus(object), 'loadBalancer'), 'ingress').map(entry => getStringField(entry, 'ip') ?? getStringField(entry, 'hostname')).filter(address => address !== null);
	return reportReady(addresses.length === 0 ? 'no ingress controller has published an address' : `its address is ${addresses.join(', ')}`);
};
