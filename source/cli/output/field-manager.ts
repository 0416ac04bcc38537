import type {FieldOwner} from '../../drift/types.ts';
import type {Output, SafeJson} from './output.ts';

const unknownFieldManager: FieldOwner = {manager: null, operation: null, subresource: null, time: null, label: null};

/** Describes a field's manager, using the same keys in every JSON output. */
export const serializeFieldManager = (blame: FieldOwner | null, output: Output): Readonly<Record<string, SafeJson>> => {
	const {manager, operation, subresource, time, label} = blame ?? unknownFieldManager;
	return {
		manager: output.text(manager),
		operation: output.text(operation),
		subresource: output.text(subresource),
		time: output.text(time),
		writer: output.text(label),
	};
};
