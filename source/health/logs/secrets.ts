import {listEdges} from '../../graph/graph.ts';
import type {Edge} from '../../graph/types.ts';
import {getName, listAt, objectAt, textAt} from '../../kubernetes/fields.ts';
import {toReadFailure, type ReadFailure} from '../../session/read-errors.ts';
import type {Session} from '../../session/types.ts';
import type {ApiObject} from '../../shared/json.ts';

const mayBeAbsent = ({from, to}: Edge): boolean => to.isOptional === true || textAt(from, 'status.phase') === 'Pending';

/**
 * Registers the environment and Secrets of pods with the redactor. Call it before showing what a pod has written.
 * @returns The Secrets that could not be read, and whose values may therefore be shown.
 */
export async function learnPodSecrets(
	{cluster, redactor}: Pick<Session, 'cluster' | 'redactor'>,
	pods: readonly ApiObject[],
	signal: AbortSignal,
): Promise<readonly ReadFailure[]> {
	// Replicas share their spec.
	const getTemplateKey = (pod: ApiObject): string =>
		JSON.stringify([
			textAt(pod, 'metadata.namespace'),
			listAt(pod, 'spec.containers').map(({env, args, command}) => [env, args, command]),
		]);
	for (const [pod] of Map.groupBy(pods, getTemplateKey).values()) {
		redactor.learnJson({...pod, metadata: {...objectAt(pod, 'metadata'), managedFields: null}});
	}

	for (const pod of pods) {
		redactor.keep(getName(pod));
	}

	const references = Map.groupBy(
		pods.flatMap(pod => listEdges(pod, 'config', 'debug-secret')).filter(({to}) => to.kind === 'Secret'),
		({to}) => `${to.namespace}/${to.name}`,
	);
	const failures = await Promise.all(
		references.values().map(async edges => {
			const {namespace, name} = edges[0]!.to;
			// A batch would be served by listing every Secret in the namespace, including release records.
			const [result] = (await cluster?.read([{apiVersion: 'v1', kind: 'Secret', namespace, name}], signal)) ?? [];
			const subject = `logs may show values of Secret/${name}`;
			if (result?.ok === false) {
				return toReadFailure(subject, 'get secrets', result.problem);
			}

			if (result?.value.found === 'here') {
				redactor.learnJson(result.value.value);
				return [];
			}

			const isAbsent = result?.value.found === 'absent';
			return isAbsent && edges.every(edge => mayBeAbsent(edge))
				? []
				: {what: `${subject}: it ${isAbsent ? 'does not exist' : 'is not in the input'}`, verb: null};
		}),
	);
	return failures.flat();
}
