import type {MaybeKnown} from '../../problem/known.ts';
import type {JsonValue} from '../../record/types.ts';

/** A field conflict reported by the API server. */
export type DryRunConflict = {readonly manager: string; readonly subresource: string | null; readonly path: string};

/**
 * The result of a server-side dry run for one resource.
 * `applied`: `value` is the resulting resource, with any conflicts forced. `refused`: the API server rejected it.
 * `not-tried`: the dry run was skipped, and `why` gives the reason.
 */
export type DryRunResult =
	| {readonly kind: 'applied'; readonly value: JsonValue; readonly conflicts: readonly DryRunConflict[]}
	| {readonly kind: 'refused'; readonly code: 'dry-run-forbidden' | 'invalid' | 'forbidden' | 'not-found' | 'other'; readonly message: string; readonly verb: string | null}
	| {readonly kind: 'not-tried'; readonly why: string};

/** A live hook resource and the result of a dry-run apply over it, which is null if no dry run was made. */
export type LiveHookResource = {readonly live: MaybeKnown<JsonValue>; readonly dryRunResult: DryRunResult | null};
