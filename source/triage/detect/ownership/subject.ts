import type {Subject} from '../../causes/types.ts';
import {detectDrift} from './drift.ts';
import {detectMixedWriters} from './mixed-writers.ts';
import {detectOwnershipConflict} from './ownership-refused.ts';
import {detectStolenResources} from './stolen-object.ts';

export const ownership: Subject = {
	detectors: [detectStolenResources, detectOwnershipConflict, detectDrift, detectMixedWriters],
};
