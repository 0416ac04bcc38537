import type {Edge} from '../../../graph/types.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import type {ReleaseResource} from '../../resources/lookup.ts';
import type {Workload, Facts} from '../../types.ts';

/** `pods` and `workloads` are those that the Service selects, and `routes` are the references to it. */
export type Service = ReleaseResource & {
	readonly pods: readonly ApiObject[];
	readonly workloads: readonly Workload[];
	readonly routes: readonly Edge[];
};

export const listServingWorkloads = (facts: Facts, {namespace}: ReleaseResource): readonly Workload[] =>
	getWorkloads(facts).filter(
		workload => workload.namespace === namespace && !workload.isHook && !workload.kind.endsWith('Job'),
	);
