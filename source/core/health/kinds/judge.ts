import type {ApiObject} from '../../object/api-value.ts';
import type {EventRecord} from '../events.ts';
import type {HealthResult} from '../types.ts';

/**
 * `now` is in milliseconds since the epoch; null treats all grace periods as expired. `warnings` are the resource's
 * events, newest first.
 */
export type HealthContext = {readonly now: number | null; readonly warnings: readonly EventRecord[]};

export type KindEvaluator = (object: ApiObject, context: HealthContext) => HealthResult;
