import {objectAt, textAt} from '../../object/api-value.ts';
import {objectsAt, statusOf} from '../read.ts';
import {ready} from '../words.ts';
import type {Judge} from './judge.ts';

/** As in kstatus, an Ingress is always ready, because many controllers never publish an address. */
export const judgeIngress: Judge = object => {
	const addresses = objectsAt(objectAt(statusOf(object), 'loadBalancer'), 'ingress').map(entry => textAt(entry, 'ip') ?? textAt(entry, 'hostname')).filter(address => address !== null);
	return ready(addresses.length === 0 ? 'no ingress controller has published an address' : `its address is ${addresses.join(', ')}`);
};
