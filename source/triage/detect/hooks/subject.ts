import type {Subject} from '../types.ts';
import {adviseOnHooks} from './advice.ts';
import {detectHookFailed, detectHookLeftover} from './failures.ts';

export const hooks: Subject = {detectors: [detectHookLeftover, detectHookFailed], advise: adviseOnHooks};
