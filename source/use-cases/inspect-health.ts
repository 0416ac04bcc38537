import {createHealthEvaluator, type EvaluatedResource, type NamespaceHealthInputs} from '../core/health/judge-object.ts';
import {toPodSummaries} from '../core/health/pods.ts';
import type {Health} from '../core/health/types.ts';
import {getNonEmptyStringField, isApiObject, getObjectField} from '../core/object/api-value.ts';
import {fail, ok} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {buildHealthQueries} from './health/neighbour-queries.ts';
import {readLogs} from './health/read-logs.ts';
import {readHealthRelatedResources, type RelatedResourcesResult} from './health/read-neighbours.ts';
import type {HealthTarget} from './health/target.ts';
import {createHealthSecretScanner} from './health/teach.ts';
import {forwardProgress} from './progress.ts';
import type {ReadFailure} from './unread.ts';

/** Health by resource address, and the data that could not be read. */
export type HealthInspection = {
	readonly health: ReadonlyMap<string, Health>;
	readonly readErrors: readonly ReadFailure[];
};

type HealthSession = Pick<Session, 'cluster' | 'clock' | 'redactor'>;

const emptyRelatedResources: Omit<NamespaceHealthInputs, 'now'> = {pods: null, between: [], warnings: [], classes: null};

/** The live resource's own namespace takes precedence over the one used to look it up. */
const getHealthTargetNamespace = ({namespace, live}: HealthTarget): string | null => isApiObject(live) ? getNonEmptyStringField(getObjectField(live, 'metadata'), 'namespace') ?? namespace : namespace;

type EvaluatedHealthTarget = {readonly target: HealthTarget; readonly evaluated: EvaluatedResource};

const evaluateHealthTargets = async (redactor: Session['redactor'], objects: readonly HealthTarget[], {of: getRelated}: Pick<RelatedResourcesResult, 'of'>, signal: AbortSignal): Promise<readonly EvaluatedHealthTarget[]> => {
	const results: EvaluatedHealthTarget[] = [];
	for (const [namespace, targets] of Map.groupBy(objects, object => getHealthTargetNamespace(object))) {
		const related = getRelated(namespace);
		const evaluate = createHealthEvaluator(related);
		const registerSecrets = createHealthSecretScanner(redactor, related.pods ?? []);
		for (const target of targets) {
			const health = evaluate(target.live);
			registerSecrets(target.live, health);
			results.push({target, evaluated: health});
		}

		if (signal.aborted) {
			break;
		}
	}

	return results;
};

/**
 * Evaluates the health of each live resource, with its pods, warning events and log tails from the least healthy
 * containers.
 * Pods, ReplicaSets, Jobs and events are listed at most once per namespace. If they are unavailable, that is reported
 * and health is based on the resource alone. Text is returned unredacted, with its secrets registered with the
 * redactor. Errors: `interrupted`.
 */
export async function * inspectHealth({cluster, clock, redactor}: HealthSession, objects: readonly HealthTarget[], signal: AbortSignal): AsyncTask<HealthInspection> {
	const now = clock.now();
	const read = cluster === null ? null : yield * forwardProgress(readHealthRelatedResources(cluster, buildHealthQueries(objects, getHealthTargetNamespace), now, signal));
	if (read?.ok === false) {
		return read;
	}

	const related = read?.value ?? {of: () => ({...emptyRelatedResources, now}), readErrors: [{what: 'pods, events and logs: no cluster connection', verb: null}]};
	const results = await evaluateHealthTargets(redactor, objects, related, signal);
	const candidates = results
		.filter(({evaluated: {status, pods}}) => status !== 'ready' || pods?.[0]?.status === 'ready')
		.map(({target: {address}, evaluated: {pods}}) => ({address, pods: pods ?? []}));
	yield {kind: 'progress', what: 'reading logs', done: 0, total: null};
	const {logs, readErrors} = cluster === null ? {logs: [], readErrors: []} : await readLogs({cluster, redactor}, candidates, signal);
	if (signal.aborted) {
		return fail('interrupted', 'The health check was interrupted.');
	}

	return ok({
		health: new Map(results.map(({target: {address}, evaluated: {status, reason, pods, events}}) => {
			const log = logs.find(other => other.address === address) ?? null;
			return [address, {status, reason, pods: toPodSummaries(pods ?? []), podCount: pods?.length ?? null, events, log: log?.lines ?? [], logOf: log?.source ?? null}] as const;
		})),
		readErrors: [...related.readErrors, ...readErrors],
	});
}
