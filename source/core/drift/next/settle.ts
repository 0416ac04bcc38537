import {simulateServerSideApply} from './settle-server-side.ts';
import {simulateThreeWayMerge} from './settle-three-way.ts';
import {simulateTwoWayMerge} from './settle-two-manifests.ts';
import type {ApplySimulator, RevisionApply, ApplyContext, HelmApplyMethod} from './types.ts';

/** Selects the merge strategy that Helm uses for an apply method and kind (verified on Helm 3.22.0 and 4.3.1). */
export const createApplySimulator = (method: HelmApplyMethod, write: RevisionApply, context: ApplyContext): ApplySimulator => method === 'ssa'
	? simulateServerSideApply(write, context)
	: (context.typed ? simulateThreeWayMerge(write, context) : simulateTwoWayMerge(write, context));
