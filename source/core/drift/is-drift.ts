import {isIgnoredWhole} from './ignore/ignore-fold.ts';
import type {ObjectDrift} from './types.ts';

const states: ReadonlySet<ObjectDrift['state']> = new Set(['differs', 'missing', 'foreign', 'unlisted']);

/** Whether a resource deviates from the manifest and is not covered by an ignore rule. */
export const isDrift = (object: Pick<ObjectDrift, 'state' | 'folded'>): boolean => states.has(object.state) && !isIgnoredWhole(object);
