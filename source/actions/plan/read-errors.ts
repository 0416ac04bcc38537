/** Planning tolerates reads that fail, so a plan can differ from an earlier one although the cluster has not changed. */
import type {Session} from '../../session/types.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type AppError, type Result} from '../../shared/result.ts';
import type {Plan} from './types.ts';

/** A denial or a missing resource is a fact about the cluster. These may not occur again. */
const transientCodes: ReadonlySet<AppError['code']> = new Set([
	'unreachable',
	'timed-out',
	'server-error',
	'unauthorized',
]);

/** Plans, and sets `readError` to the first request that failed for a passing reason. */
export async function* planAndRecordReadErrors(
	session: Session,
	plan: (session: Session) => AsyncTask<Plan>,
): AsyncTask<Plan> {
	const {cluster, store} = session;
	const errors: AppError[] = [];
	const record = <T extends Result<unknown>>(result: T): T => {
		if (!result.ok && transientCodes.has(result.problem.code)) {
			errors.push(result.problem);
		}

		return result;
	};

	const planned = yield* plan({
		...session,
		store: {...store, read: async (...input) => record(await store.read(...input))},
		cluster: cluster && {
			...cluster,
			discover: async signal => record(await cluster.discover(signal)),
			list: async (query, signal) => record(await cluster.list(query, signal)),
			dryRunApply: async (query, signal) => record(await cluster.dryRunApply(query, signal)),
			async read(targets, signal) {
				const results = await cluster.read(targets, signal);
				return results.map(result => record(result));
			},
		},
	});
	const [readError] = errors;
	return planned.ok && readError !== undefined ? ok({...planned.value, readError}) : planned;
}

export const failUnverifiedPlan = ({code, message}: AppError): ReturnType<typeof fail> =>
	fail(code, `The plan could not be verified, because a request failed. ${message}`, 'Nothing was run. Try again.');
