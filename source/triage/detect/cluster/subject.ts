import type {Subject} from '../../causes/types.ts';
import {detectClusterBlockers} from './blockers.ts';
import {detectMissingPermissions} from './permissions.ts';

export const cluster: Subject = {detectors: [detectClusterBlockers, detectMissingPermissions]};
