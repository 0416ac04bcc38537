import {isResourceIgnored} from './ignore/ignore-fold.ts';
import type {ObjectDrift} from './types.ts';

const driftedStates: ReadonlySet<ObjectDrift['state']> = new Set(['differs', 'missing', 'foreign', 'unlisted']);

/** Whether a resource deviates from the manifest and is not covered by an ignore rule. */
export const hasDrifted = (object: Pick<ObjectDrift, 'state' | 'folded'>): boolean => driftedStates.has(object.state) && !isResourceIgnored(object);
