import type {TriedWrite} from '../../core/plan/rehearsal/tried.ts';
import type {PlannedObject} from '../../core/plan/types.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {ApplyAnswer, Cluster} from '../../ports/cluster.ts';
import {inParallel} from '../in-parallel.ts';
import type {Progress} from '../progress.ts';

const limit = 12;

/** A resource to dry-run, including the metadata that Helm adds. */
type Attempt = Pick<PlannedObject, 'address' | 'wanted'>;

const answerOf = (answer: Result<ApplyAnswer>, conflicts: Extract<TriedWrite, {kind: 'applied'}>['conflicts']): TriedWrite => {
	if (!answer.ok) {
		return {kind: 'not-tried', why: answer.problem.message};
	}

	const said = answer.value;
	switch (said.kind) {
		case 'applied': {
			return {kind: 'applied', value: said.value, conflicts};
		}

		case 'conflict': {
			// A forced apply should never conflict, so this response is inconclusive.
			return {kind: 'not-tried', why: said.message};
		}

		case 'refused': {
			return said.code === 'dry-run-forbidden' ? {kind: 'not-tried', why: `an admission webhook does not support dry runs: ${said.message}`} : said;
		}
	}
};

/**
 * Applies without force to find conflicts. If there are any, retries with force to get the merged result and see
 * whether the server accepts it.
 */
const tryOne = async (cluster: Cluster, {wanted}: Attempt, signal: AbortSignal): Promise<TriedWrite> => {
	const plain = await cluster.dryRunApply({object: wanted, force: false, manager: 'helm'}, signal);
	return plain.ok && plain.value.kind === 'conflict'
		? answerOf(await cluster.dryRunApply({object: wanted, force: true, manager: 'helm'}, signal), plain.value.conflicts)
		: answerOf(plain, []);
};

/** Runs a server-side dry run for each resource. Without an API server, as in a dump, every result is `not-tried`. */
export async function * tryWrites(cluster: Cluster, attempts: readonly Attempt[], signal: AbortSignal): AsyncGenerator<Progress, ReadonlyMap<string, TriedWrite>, void> {
	const work = inParallel(attempts, limit, async attempt => tryOne(cluster, attempt, signal), () => signal.aborted);
	for (;;) {
		const step = await work.next();
		if (!step.done) {
			yield {kind: 'progress', what: 'running server-side dry runs', done: step.value, total: attempts.length};
			continue;
		}

		return new Map(attempts.flatMap(({address}, index) => {
			const answer = step.value[index];
			return answer === null || answer === undefined ? [] : [[address, answer] as const];
		}));
	}
}
