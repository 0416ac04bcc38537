import {getName, listAt, objectAt, textAt} from '../../kubernetes/fields.ts';
import {toReadFailure, type ReadFailure} from '../../session/read-errors.ts';
import type {Session} from '../../session/types.ts';
import type {ApiObject} from '../../shared/json.ts';

type SecretReference = {readonly namespace: string | null; readonly name: string; readonly mayBeAbsent: boolean};

/** The Secrets that a pod's containers can read, through variables or volumes. */
function listSecretReferences(pod: ApiObject): readonly SecretReference[] {
	const containers = ['containers', 'initContainers', 'ephemeralContainers'].flatMap(key =>
		listAt(pod, `spec.${key}`),
	);
	const volumes = listAt(pod, 'spec.volumes').flatMap(volume => [volume, ...listAt(volume, 'projected.sources')]);
	return [
		...containers
			.flatMap(container => listAt(container, 'env'))
			.map(item => objectAt(item, 'valueFrom.secretKeyRef')),
		...containers.flatMap(container => listAt(container, 'envFrom')).map(item => objectAt(item, 'secretRef')),
		...volumes.map(volume => objectAt(volume, 'secret')),
	].flatMap(source => {
		const name = textAt(source, 'name') ?? textAt(source, 'secretName');
		return name === null
			? []
			: {
					namespace: textAt(pod, 'metadata.namespace'),
					name,
					mayBeAbsent: source['optional'] === true || textAt(pod, 'status.phase') === 'Pending',
				};
	});
}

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

	const references = new Map(
		pods.flatMap(pod => listSecretReferences(pod)).map(item => [`${item.namespace}/${item.name}`, item]),
	);
	const failures = await Promise.all(
		references.values().map(async ({namespace, name, mayBeAbsent}) => {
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
			return isAbsent && mayBeAbsent
				? []
				: {what: `${subject}: it ${isAbsent ? 'does not exist' : 'is not in the input'}`, verb: null};
		}),
	);
	return failures.flat();
}
