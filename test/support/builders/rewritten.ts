import type {JsonValue} from '../../../source/shared/json.ts';

/** `time` is in RFC 3339 format. */
type Write = {readonly manager: string; readonly operation: 'Apply' | 'Update'; readonly time: string};

/** Returns the resource with a new resourceVersion and the writer as its only field manager. */
export const simulateWrite = (value: JsonValue, {manager, operation, time}: Write): JsonValue => {
	const object = value as {readonly metadata: Readonly<Record<string, JsonValue>>};
	return {
		...object,
		metadata: {
			...object.metadata,
			resourceVersion: '999999',
			managedFields: [{manager, operation, apiVersion: 'v1', time, fieldsType: 'FieldsV1', fieldsV1: {}}],
		},
	};
};
