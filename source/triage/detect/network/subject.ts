import type {Subject} from '../../causes/types.ts';
import {detectMonitorsWithoutTargets} from './monitors.ts';
import {detectPolicyProblems} from './policies.ts';
import {detectBrokenRoutes} from './routes.ts';
import {detectBrokenServices, detectPendingLoadBalancers} from './services.ts';

export const network: Subject = {
	detectors: [
		detectBrokenServices,
		detectPendingLoadBalancers,
		detectBrokenRoutes,
		detectPolicyProblems,
		detectMonitorsWithoutTargets,
	],
};
