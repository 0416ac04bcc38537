import type {ObjectName} from '../../core/manifest/address.ts';
import type {JsonValue} from '../../core/record/types.ts';

export type HealthTarget = ObjectName & {
	readonly address: string;
	/** The complete live resource, or null if it could not be read. */
	readonly live: JsonValue;
};
