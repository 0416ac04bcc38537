import type {DriftWarning} from '../../core/drift/types.ts';
import {fail, ok, type AppError, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ApplyConflict, Cluster} from '../../ports/cluster.ts';
import {mapConcurrently} from '../in-parallel.ts';
import type {ProgressStep} from '../progress.ts';

/** `live` is null if the resource is missing or unreadable, in which case the dry run is skipped. */
export type DriftDryRunTarget = {readonly address: string; readonly desired: JsonValue; readonly live: JsonValue};

export type DriftDryRunResult =
	| {readonly kind: 'applied'; readonly forced: JsonValue; readonly conflicts: readonly ApplyConflict[]}
	/** The dry run failed, so the resource is compared locally. The warning says why. */
	| {readonly kind: 'local'; readonly warning: DriftWarning};

const maxConcurrentDryRuns = 12;

const createLocalFallback = (code: string, message: string): DriftDryRunResult => ({kind: 'local', warning: {code, message}});

/** Runs an unforced dry run to find conflicts. If there are any, a forced dry run provides the resulting values. */
const dryRunResource = async (cluster: Cluster, desired: JsonValue, signal: AbortSignal): Promise<Result<DriftDryRunResult>> => {
	const unforced = await cluster.dryRunApply({object: desired, force: false, manager: 'helm'}, signal);
	const conflicts = unforced.ok && unforced.value.kind === 'conflict' ? unforced.value.conflicts : [];
	const forced = unforced.ok && unforced.value.kind === 'conflict' ? await cluster.dryRunApply({object: desired, force: true, manager: 'helm'}, signal) : unforced;
	if (!forced.ok) {
		return forced;
	}

	const response = forced.value;
	if (response.kind === 'applied') {
		return ok({kind: 'applied', forced: response.value, conflicts});
	}

	if (response.kind === 'refused' && response.code === 'forbidden' && response.verb !== null) {
		return fail('forbidden', `--server requires permission to ${response.verb}: ${response.message}`, 'Run without --server. The local comparison needs only the get permission.');
	}

	const isWebhook = response.kind === 'refused' && response.code === 'dry-run-forbidden';
	const fallback = isWebhook
		? createLocalFallback('no-dry-run', `A webhook does not allow dry runs of this resource, so it was compared locally: ${response.message}`)
		: createLocalFallback('not-applied', `The API server rejected the dry run, so this resource was compared locally: ${response.message}`);
	return ok(fallback);
};

/**
 * Runs a server-side apply dry run for each resource. Rejected resources fall back to a local comparison.
 *
 * Errors: `forbidden` without the patch permission, `usage` without an API server, and connection errors.
 */
export async function * runDriftDryRuns(cluster: Cluster, objects: readonly DriftDryRunTarget[], signal: AbortSignal): AsyncGenerator<ProgressStep, Result<ReadonlyMap<string, DriftDryRunResult>>, void> {
	const present = objects.filter(({live}) => live !== null);
	const dryRuns = mapConcurrently(present, maxConcurrentDryRuns, async ({desired}) => dryRunResource(cluster, desired, signal), result => !result.ok);
	for (;;) {
		const step = await dryRuns.next();
		if (!step.done) {
			yield {kind: 'progress', what: 'running server-side dry runs', done: step.value, total: present.length};
			continue;
		}

		const responses = step.value;
		const failure = responses.find((response): response is {readonly ok: false; readonly problem: AppError} => response?.ok === false);
		return failure ?? ok(new Map(present.flatMap(({address}, index) => {
			const response = responses[index];
			return response?.ok === true ? [[address, response.value] as const] : [];
		})));
	}
}
