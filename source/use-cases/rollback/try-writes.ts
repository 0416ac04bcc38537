import type {DryRunResult} from '../../core/plan/rehearsal/tried.ts';
import type {PlannedObject} from '../../core/plan/types.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {DryRunApplyResult, Cluster} from '../../ports/cluster.ts';
import {mapConcurrently} from '../in-parallel.ts';
import type {ProgressStep} from '../progress.ts';

const maxConcurrentDryRuns = 12;

/** A resource to dry-run, including the metadata that Helm adds. */
type DryRunTarget = Pick<PlannedObject, 'address' | 'wanted'>;

const toDryRunResult = (result: Result<DryRunApplyResult>, conflicts: Extract<DryRunResult, {kind: 'applied'}>['conflicts']): DryRunResult => {
	if (!result.ok) {
		return {kind: 'not-tried', why: result.problem.message};
	}

	const response = result.value;
	switch (response.kind) {
		case 'applied': {
			return {kind: 'applied', value: response.value, conflicts};
		}

		case 'conflict': {
			// A forced apply should never conflict, so this response is inconclusive.
			return {kind: 'not-tried', why: response.message};
		}

		case 'refused': {
			return response.code === 'dry-run-forbidden' ? {kind: 'not-tried', why: `an admission webhook does not support dry runs: ${response.message}`} : response;
		}
	}
};

/**
 * Applies without force to find conflicts. If there are any, retries with force to get the merged result and see
 * whether the server accepts it.
 */
const dryRunResource = async (cluster: Cluster, {wanted: desired}: DryRunTarget, signal: AbortSignal): Promise<DryRunResult> => {
	const unforced = await cluster.dryRunApply({object: desired, force: false, manager: 'helm'}, signal);
	return unforced.ok && unforced.value.kind === 'conflict'
		? toDryRunResult(await cluster.dryRunApply({object: desired, force: true, manager: 'helm'}, signal), unforced.value.conflicts)
		: toDryRunResult(unforced, []);
};

/** Runs a server-side dry run for each resource. Without an API server, as in a dump, every result is `not-tried`. */
export async function * dryRunResources(cluster: Cluster, targets: readonly DryRunTarget[], signal: AbortSignal): AsyncGenerator<ProgressStep, ReadonlyMap<string, DryRunResult>, void> {
	const dryRuns = mapConcurrently(targets, maxConcurrentDryRuns, async target => dryRunResource(cluster, target, signal), () => signal.aborted);
	for (;;) {
		const step = await dryRuns.next();
		if (!step.done) {
			yield {kind: 'progress', what: 'running server-side dry runs', done: step.value, total: targets.length};
			continue;
		}

		return new Map(targets.flatMap(({address}, index) => {
			const result = step.value[index];
			return result === null || result === undefined ? [] : [[address, result] as const];
		}));
	}
}
