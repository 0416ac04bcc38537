import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';

/** Returns null for kinds that have no Pod spec. */
export const getPodSpecPath = (document: JsonValue): FieldPath | null => {
	const kind = isMapping(document) ? document['kind'] : null;
	switch (kind) {
		case 'Deployment':
		case 'StatefulSet':
		case 'DaemonSet':
		case 'ReplicaSet':
		case 'ReplicationController':
		case 'Job': {
			return ['spec', 'template', 'spec'];
		}

		case 'CronJob': {
			return ['spec', 'jobTemplate', 'spec', 'template', 'spec'];
		}

		case 'Pod': {
			return ['spec'];
		}

		default: {
			return null;
		}
	}
};

/** Returns the path of each list item that has a `name`. */
export const listNamedItemPaths = (document: JsonValue, list: FieldPath): readonly FieldPath[] => {
	const found = lookupField(document, list)?.value ?? null;
	return (Array.isArray(found) ? found as readonly JsonValue[] : [])
		.flatMap(item => isMapping(item) && typeof item['name'] === 'string' ? [[...list, {keys: [['name', item['name']] as const]}]] : []);
};
