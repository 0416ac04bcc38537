import {fromRule} from '../from-rule.ts';
import type {Subject} from '../types.ts';
import {driftRule} from './drift.ts';
import {mixedWritersRule} from './mixed-writers.ts';
import {ownershipRefusedRule} from './ownership-refused.ts';
import {stolenObjectRule} from './stolen-object.ts';

export const ownership: Subject = {
	detectors: [
		fromRule(stolenObjectRule),
		fromRule(ownershipRefusedRule),
		fromRule(driftRule),
		fromRule(mixedWritersRule),
	],
};
