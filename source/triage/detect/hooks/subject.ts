import type {Subject} from '../../causes/types.ts';
import {detectHookFailed, detectHookLeftover} from './failures.ts';

export const hooks: Subject = {detectors: [detectHookLeftover, detectHookFailed]};
