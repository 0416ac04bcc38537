import type {JudgedObject} from '../../core/health/judge-object.ts';
import {toldPods} from '../../core/health/pods.ts';
import {isApiObject, objectAt, textAt, type ApiObject} from '../../core/object/api-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';

/** `managedFields` is usually the largest part of a resource and contains no secrets. */
const withoutWriters = (object: ApiObject): ApiObject => {
	const {managedFields: _writers, ...metadata} = objectAt(object, 'metadata');
	return {...object, metadata};
};

/** Pods with the same owner share a template. A standalone pod is keyed by its name. */
const templateOf = (pod: ApiObject): string => JSON.stringify(objectAt(pod, 'metadata')['ownerReferences'] ?? objectAt(pod, 'metadata')['name'] ?? null);

/**
 * Creates a function that registers a resource, its unhealthy pods and its events with the redactor. Their names are
 * exempt from redaction.
 *
 * Conditions, termination messages and events can echo configured values, including passwords. Replicas share a spec,
 * so it is scanned only once per owner.
 */
export const createTeacher = (redactor: Session['redactor'], pods: readonly ApiObject[]): ((live: JsonValue, judged: JudgedObject) => void) => {
	const byName = new Map(pods.map(pod => [textAt(objectAt(pod, 'metadata'), 'name') ?? '', pod]));
	const taught = new Set<string>();

	function teachPod(pod: ApiObject): void {
		const {spec, ...rest} = withoutWriters(pod);
		const isNew = taught.size !== taught.add(templateOf(pod)).size;
		const part: ApiObject = isNew ? {...rest, spec} : rest;
		redactor.learnJson(part as JsonValue);
	}

	return (live, judged) => {
		if (isApiObject(live)) {
			// Pass the same object that the drift check registered, so the redactor does not scan it again.
			redactor.learnJson(live);
		}

		for (const {name, reason} of toldPods(judged.pods ?? [])) {
			redactor.keep(name);
			const pod = reason === null ? undefined : byName.get(name);
			if (pod !== undefined) {
				teachPod(pod);
			}
		}

		for (const {object, message} of judged.events) {
			redactor.keep(object.split('/').at(-1)!);
			redactor.learnJson({message});
		}
	};
};
