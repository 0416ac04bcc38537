import type {DriftWarning} from '../../core/drift/types.ts';
import {fail, ok, type Problem, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {ApplyConflict, Cluster} from '../../ports/cluster.ts';
import {inParallel} from '../in-parallel.ts';
import type {Progress} from '../progress.ts';

/** `live` is null if the resource is missing or unreadable, in which case the dry run is skipped. */
export type Tried = {readonly address: string; readonly desired: JsonValue; readonly live: JsonValue};

export type ServerAnswer =
	| {readonly kind: 'applied'; readonly forced: JsonValue; readonly conflicts: readonly ApplyConflict[]}
	/** The dry run failed, so the resource is compared locally. The warning says why. */
	| {readonly kind: 'local'; readonly warning: DriftWarning};

const limit = 12;

const local = (code: string, message: string): ServerAnswer => ({kind: 'local', warning: {code, message}});

/** Runs an unforced dry run to find conflicts. If there are any, a forced dry run provides the resulting values. */
const tryOne = async (cluster: Cluster, desired: JsonValue, signal: AbortSignal): Promise<Result<ServerAnswer>> => {
	const plain = await cluster.dryRunApply({object: desired, force: false, manager: 'helm'}, signal);
	const conflicts = plain.ok && plain.value.kind === 'conflict' ? plain.value.conflicts : [];
	const forced = plain.ok && plain.value.kind === 'conflict' ? await cluster.dryRunApply({object: desired, force: true, manager: 'helm'}, signal) : plain;
	if (!forced.ok) {
		return forced;
	}

	const answer = forced.value;
	if (answer.kind === 'applied') {
		return ok({kind: 'applied', forced: answer.value, conflicts});
	}

	if (answer.kind === 'refused' && answer.code === 'forbidden' && answer.verb !== null) {
		return fail('forbidden', `--server requires permission to ${answer.verb}: ${answer.message}`, 'Run without --server. The local comparison needs only the get permission.');
	}

	const isWebhook = answer.kind === 'refused' && answer.code === 'dry-run-forbidden';
	const answered = isWebhook
		? local('no-dry-run', `A webhook does not allow dry runs of this resource, so it was compared locally: ${answer.message}`)
		: local('not-applied', `The API server rejected the dry run, so this resource was compared locally: ${answer.message}`);
	return ok(answered);
};

/**
 * Runs a server-side apply dry run for each resource. Rejected resources fall back to a local comparison.
 *
 * Errors: `forbidden` without the patch permission, `usage` without an API server, and connection errors.
 */
export async function * askServer(cluster: Cluster, objects: readonly Tried[], signal: AbortSignal): AsyncGenerator<Progress, Result<ReadonlyMap<string, ServerAnswer>>, void> {
	const present = objects.filter(({live}) => live !== null);
	const work = inParallel(present, limit, async ({desired}) => tryOne(cluster, desired, signal), result => !result.ok);
	for (;;) {
		const step = await work.next();
		if (!step.done) {
			yield {kind: 'progress', what: 'running server-side dry runs', done: step.value, total: present.length};
			continue;
		}

		const answers = step.value;
		const problem = answers.find((answer): answer is {readonly ok: false; readonly problem: Problem} => answer?.ok === false);
		return problem ?? ok(new Map(present.flatMap(({address}, index) => {
			const answer = answers[index];
			return answer?.ok === true ? [[address, answer.value] as const] : [];
		})));
	}
}
