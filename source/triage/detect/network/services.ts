import {selects} from '../../../graph/graph.ts';
import {isHeadless} from '../../../graph/ports.ts';
import {listSelectedPods} from '../../../graph/queries.ts';
import type {Detector} from '../../causes/types.ts';
import {hasLoadBalancerAddress, isTerminating, textAt} from '../../../kubernetes/fields.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {isPastGracePeriod, listReleaseResources, listWarnings} from '../../resources/lookup.ts';
import {createCause, formatResource, quoteEvent, suspect} from '../../causes/cause.ts';
import {detectNetworkPolicyBlock, detectWrongTargetPort} from './service-ports.ts';
import {detectEmptySelector, detectOverbroadSelector} from './service-selectors.ts';
import {listServingWorkloads} from './service.ts';

export const detectBrokenServices: Detector = facts => {
	const graph = getLiveGraph(facts);
	return listReleaseResources(facts, 'Service').flatMap(resource => {
		const {live} = resource;
		const pods = listSelectedPods(graph, live);
		if (pods === null) {
			return [];
		}

		const service = {
			...resource,
			pods,
			workloads: listServingWorkloads(facts, resource).filter(workload =>
				workload.pods?.some(pod => selects(live, pod)),
			),
			routes: graph.edgesTo(resource, 'backend'),
		};
		if (pods.length === 0) {
			return detectEmptySelector(facts, service) ?? [];
		}

		// Clients of a headless Service connect to pods directly, so its ports are often placeholders.
		return isHeadless(live)
			? []
			: (detectWrongTargetPort(facts, service) ??
					detectOverbroadSelector(service) ??
					detectNetworkPolicyBlock(facts, service) ??
					[]);
	});
};

export const detectPendingLoadBalancers: Detector = facts =>
	listReleaseResources(facts, 'Service').flatMap(service => {
		const {live, health} = service;
		if (
			textAt(live, 'spec.type') !== 'LoadBalancer' ||
			hasLoadBalancerAddress(live) ||
			health?.status !== 'progressing' ||
			isTerminating(live)
		) {
			return [];
		}

		const event = listWarnings(facts, service).find(({reason}) => !reason.includes('Endpoint'));
		if (event === undefined && !isPastGracePeriod(facts, live)) {
			return [];
		}

		return createCause({
			code: 'load-balancer-pending',
			rule: 'not-ready',
			resource: service,
			reason: event?.reason ?? null,
			summary: `${formatResource(service)} has no load balancer address${event === undefined ? '' : ` (${event.reason})`}`,
			impact: {
				level: 'degraded',
				summary: 'It is unreachable through a load balancer, and Helm 3 times out waiting for the address.',
			},
			evidence: [event && quoteEvent(event)],
			suspects: [suspect(service, /^(?:spec\.(?:type|loadBalancer|ports)|metadata\.annotations)/u)],
			explains: [service],
		});
	});
