import {fromRule} from '../from-rule.ts';
import type {Subject} from '../types.ts';
import {adviseOnHooks} from './advice.ts';
import {hookFailedRule} from './hook-failed.ts';
import {hookLeftoverRule} from './hook-leftover.ts';

export const hooks: Subject = {
	detectors: [fromRule(hookLeftoverRule), fromRule(hookFailedRule)],
	advise: adviseOnHooks,
};
