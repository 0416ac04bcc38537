import type {Subject} from '../../causes/types.ts';
import {detectClusterBlockers} from './blockers.ts';
import {detectUnreadyNodes, traceToNodes} from './nodes.ts';
import {detectMissingPermissions} from './permissions.ts';
import {detectDeniedWorkloads} from './service-accounts.ts';

export const cluster: Subject = {
	detectors: [detectClusterBlockers, detectMissingPermissions, detectUnreadyNodes, detectDeniedWorkloads],
	trace: (facts, causes) => causes.flatMap(cause => traceToNodes(facts, cause) ?? []),
};
