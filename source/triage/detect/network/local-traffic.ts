import {buildChartFix, createCause, formatResource, suspect} from '../../causes/cause.ts';
import type {Detector} from '../../causes/types.ts';
import {listCalls, referTo} from '../../evidence/calls.ts';
import {findNodeWithoutEndpoint} from '../../evidence/settings/connections.ts';
import {getWorkloads} from '../../facts/workloads.ts';

/** The node drops such connections, so the server logs nothing and its Service has ready endpoints. */
export const detectUnreachableLocalServices: Detector = facts =>
	getWorkloads(facts).flatMap(workload =>
		listCalls(facts, workload).flatMap(call => {
			const node = findNodeWithoutEndpoint(workload, call);
			const service = referTo(call.service);
			if (node === undefined) {
				return [];
			}

			return createCause({
				code: 'service-not-on-node',
				rule: 'traffic-blocked',
				setting: 'call',
				resource: service,
				summary: `${formatResource(service)} has internalTrafficPolicy Local, and no ready pod on node ${node}, where ${formatResource(workload)} runs`,
				impact: {level: 'degraded', summary: 'Connections from that node to the Service are dropped.'},
				suspects: [suspect(service, /internalTrafficPolicy/u)],
				fixes: [buildChartFix(`Set internalTrafficPolicy of ${formatResource(service)} to Cluster`)],
				explains: [workload],
			});
		}),
	);
