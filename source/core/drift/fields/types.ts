import type {FieldPath} from '../path.ts';

/** An entry of `metadata.managedFields`, with methods for querying its `fieldsV1` set. */
export type ManagedFieldsEntry = {
	readonly manager: string;
	/** `Apply` or `Update`, as reported by the server. */
	readonly operation: string;
	readonly subresource: string | null;
	/** An RFC 3339 timestamp. Entries for the `scale` subresource have none (verified on Kubernetes 1.37.2). */
	readonly time: string | null;
	readonly apiVersion: string | null;
	/** Whether the manager owns this field or an atomic parent. List indexes are resolved against the live resource. */
	readonly owns: (path: FieldPath) => boolean;
	/** Whether the manager owns any descendant of this field. */
	readonly ownsBelow: (path: FieldPath) => boolean;
	/** Lists every field that the manager owns. */
	readonly paths: () => readonly FieldPath[];
};
