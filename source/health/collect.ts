import {objectAt, textAt} from '../kubernetes/fields.ts';
import {parseLogLine} from '../kubernetes/log-lines.ts';
import {findConditionWithStatus} from '../kubernetes/object-fields.ts';
import type {ObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster} from '../kubernetes/types.ts';
import type {ReadFailure} from '../session/read-errors.ts';
import type {Session} from '../session/types.ts';
import {isApiObject, type JsonValue} from '../shared/json.ts';
import {createProgressStep, type AsyncTask} from '../shared/progress.ts';
import {fail, ok} from '../shared/result.ts';
import {createHealthEvaluator, type EvaluatedResource, type NamespaceHealthInputs} from './evaluate.ts';
import {parseWarningEvents} from './events.ts';
import {readLogs, type LogScope} from './logs/collect.ts';
import {maxListedPods, toPodSummaries} from './owned-pods.ts';
import {listRelated, ownerTypes} from './related.ts';
import type {ContainerLog, Health} from './types.ts';

export type HealthTarget = ObjectName & {
	readonly address: string;
	/** The complete live resource, or null if it could not be read. */
	readonly live: JsonValue;
};

const healthInputs = ['classes', 'pods', ...ownerTypes, 'warnings', 'scaleUps'] as const;

/** Starts the lists that `inspectHealth` will need for these resources. Pass a cluster that caches its reads. */
export const prefetchHealthInputs = (cluster: Cluster, objects: readonly ObjectName[], signal: AbortSignal): void => {
	void listRelated(cluster, objects, healthInputs, signal);
};

/** Conditions, termination messages and events can echo configured values, including passwords. */
function registerSecrets(redactor: Session['redactor'], live: JsonValue, {pods, events}: EvaluatedResource): void {
	redactor.learnJson(live);
	for (const [index, pod] of (pods ?? []).slice(0, maxListedPods).entries()) {
		redactor.keep(pod.name);
		if (pod.reason !== null) {
			// Replicas share their spec.
			redactor.learnJson((index === 0 ? {...pod.live, metadata: {}} : objectAt(pod.live, 'status')) as JsonValue);
		}
	}

	for (const {object, message} of events) {
		redactor.keep(object.name);
		redactor.learnJson({message});
	}
}

const maxShownLogLines = 20;

/** Health by resource address, and the data that could not be read. */
export type HealthInspection = {
	readonly health: ReadonlyMap<string, Health>;
	/** The pods, pod owners and events that were read in a namespace. */
	readonly getRelated: (namespace: string | null) => NamespaceHealthInputs;
	readonly logs: ReadonlyMap<string, readonly ContainerLog[]>;
	readonly readErrors: readonly ReadFailure[];
};

type HealthSession = Pick<Session, 'cluster' | 'clock' | 'redactor'>;

/** The live resource's own namespace takes precedence over the one used to look it up. */
const withLiveNamespace = (target: HealthTarget): HealthTarget => ({
	...target,
	namespace: textAt(target.live, 'metadata.namespace') ?? target.namespace,
});

/**
 * Evaluates the health of each live resource, with its pods, warning events and log tails from the least healthy
 * containers.
 * Pods, their owners and events are listed at most once per namespace. If they are unavailable, that is reported
 * and health is based on the resource alone. Text is returned unredacted, with its secrets registered with the
 * redactor. Errors: `interrupted`.
 */
export async function* inspectHealth(
	{cluster, clock, redactor}: HealthSession,
	objects: readonly HealthTarget[],
	signal: AbortSignal,
	logScope: LogScope = 'failing',
): AsyncTask<HealthInspection> {
	const now = clock.now();
	const located = objects.map(withLiveNamespace);
	yield createProgressStep('reading pods and events');
	const related = await listRelated(cluster, located, cluster === null ? [] : healthInputs, signal);
	const getRelated = (namespace: string | null): NamespaceHealthInputs => ({
		pods: namespace === null ? [] : related.get('pods', namespace),
		between: related.getOwners(namespace),
		warnings: parseWarningEvents([
			...(related.get('warnings', namespace) ?? []),
			...(related.get('scaleUps', namespace) ?? []).filter(({type}) => type === 'Normal'),
		] as readonly JsonValue[]),
		classes: related.get('classes', null),
		now,
	});
	const results = [...Map.groupBy(located, ({namespace}) => namespace)].flatMap(([namespace, targets]) => {
		const evaluate = createHealthEvaluator(getRelated(namespace));
		return targets.map(({address, live}) => ({address, live, ...evaluate(live)}));
	});
	for (const result of results) {
		registerSecrets(redactor, result.live, result);
	}

	// The failed attempts of a completed Job explain nothing.
	const candidates = results
		.filter(({live}) => isApiObject(live) && findConditionWithStatus(live, 'Complete', 'True') === null)
		.map(({address, pods}) => ({address, pods: pods ?? []}));
	yield createProgressStep('reading logs');
	const {logs, readErrors} =
		cluster === null || logScope === 'none'
			? {logs: new Map<string, readonly ContainerLog[]>(), readErrors: []}
			: await readLogs({cluster, redactor, clock}, candidates, logScope, signal);
	if (signal.aborted) {
		return fail('interrupted', 'The health check was interrupted.');
	}

	return ok({
		health: new Map(
			results.map(({address, status, reason, headline, podRejection, pods, events}) => {
				const log = logs.get(address)?.find(({purpose, lines}) => purpose === 'failure' && lines.length > 0);
				return [
					address,
					{
						status,
						reason,
						headline,
						podRejection,
						pods: toPodSummaries(pods ?? []),
						podCount: pods?.length ?? null,
						events,
						log: log?.lines.slice(-maxShownLogLines).map(line => parseLogLine(line).text) ?? [],
						logOf: log?.source ?? null,
					},
				] as const;
			}),
		),
		getRelated,
		logs,
		readErrors:
			cluster === null
				? [{what: 'pods, events and logs: no cluster connection', verb: null}]
				: [...related.readErrors, ...readErrors],
	});
}
