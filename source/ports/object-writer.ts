import type {PropagationPolicy} from '../core/plan/types.ts';
import type {ResourcePatchContent} from '../core/plan/writes/object-patch.ts';
import type {Result} from '../core/problem/problem.ts';
import type {JsonValue} from '../core/record/types.ts';

/**
 * Writes a live resource only if it is unchanged since it was read. `live` is the full resource as `Cluster` returns
 * it.
 * Writes are atomic and cannot be canceled. If a response is lost, the resource is read again to determine the outcome,
 * and an error is returned if that fails too.
 * Errors: `moved` if another client changed, deleted or recreated the resource (nothing is written), `forbidden`,
 * `server-error` if the API server or a webhook rejects the write, and connection errors.
 */
export type ResourceWriter = {
	/** Sends a JSON patch and returns the updated resource. Requires the `patch` permission. */
	readonly patch: (live: JsonValue, content: ResourcePatchContent) => Promise<Result<JsonValue>>;
	/** Deletes a resource without waiting for its finalizers. Requires the `delete` permission. */
	readonly remove: (live: JsonValue, propagation: PropagationPolicy) => Promise<Result<null>>;
};
