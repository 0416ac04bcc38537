import type {EvaluatedResource} from '../../core/health/judge-object.ts';
import {toPodSummaries} from '../../core/health/pods.ts';
import {isApiObject, getObjectField, getStringField, type ApiObject} from '../../core/object/api-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';

/** `managedFields` is usually the largest part of a resource and contains no secrets. */
const stripManagedFields = (object: ApiObject): ApiObject => {
	const {managedFields: _managedFields, ...metadata} = getObjectField(object, 'metadata');
	return {...object, metadata};
};

/** Pods with the same owner share a template. A standalone pod is keyed by its name. */
const getPodTemplateKey = (pod: ApiObject): string => JSON.stringify(getObjectField(pod, 'metadata')['ownerReferences'] ?? getObjectField(pod, 'metadata')['name'] ?? null);

/**
 * Creates a function that registers a resource, its unhealthy pods and its events with the redactor. Their names are
 * exempt from redaction.
 *
 * Conditions, termination messages and events can echo configured values, including passwords. Replicas share a spec,
 * so it is scanned only once per owner.
 */
export const createHealthSecretScanner = (redactor: Session['redactor'], pods: readonly ApiObject[]): ((live: JsonValue, evaluated: EvaluatedResource) => void) => {
	const podsByName = new Map(pods.map(pod => [getStringField(getObjectField(pod, 'metadata'), 'name') ?? '', pod]));
	const scannedTemplates = new Set<string>();

	function scanPod(pod: ApiObject): void {
		const {spec, ...rest} = stripManagedFields(pod);
		const isNew = scannedTemplates.size !== scannedTemplates.add(getPodTemplateKey(pod)).size;
		const fieldsToScan: ApiObject = isNew ? {...rest, spec} : rest;
		redactor.learnJson(fieldsToScan as JsonValue);
	}

	return (live, evaluated) => {
		if (isApiObject(live)) {
			// Pass the same object that the drift check registered, so the redactor does not scan it again.
			redactor.learnJson(live);
		}

		for (const {name, reason} of toPodSummaries(evaluated.pods ?? [])) {
			redactor.keep(name);
			const pod = reason === null ? undefined : podsByName.get(name);
			if (pod !== undefined) {
				scanPod(pod);
			}
		}

		for (const {object, message} of evaluated.events) {
			redactor.keep(object.split('/').at(-1)!);
			redactor.learnJson({message});
		}
	};
};
