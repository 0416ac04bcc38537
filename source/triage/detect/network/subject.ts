import type {Subject} from '../../causes/types.ts';
import {detectMissingTargets} from './missing-targets.ts';
import {detectMonitorsWithoutTargets} from './monitors.ts';
import {detectExpiredCertificates} from './certificates.ts';
import {detectUnreachableLocalServices} from './local-traffic.ts';
import {detectHiddenPeers} from './peers.ts';
import {detectPolicyProblems} from './policies.ts';
import {detectBrokenRoutes} from './routes.ts';
import {detectBrokenServices, detectPendingLoadBalancers} from './services.ts';
import {detectOldWebhookCertificates} from './webhook-certificates.ts';

export const network: Subject = {
	detectors: [
		detectBrokenServices,
		detectPendingLoadBalancers,
		detectMissingTargets,
		detectBrokenRoutes,
		detectHiddenPeers,
		detectUnreachableLocalServices,
		detectExpiredCertificates,
		detectOldWebhookCertificates,
		detectPolicyProblems,
		detectMonitorsWithoutTargets,
	],
};
