import type {Subject} from '../types.ts';
import {detectClusterBlockers} from './blockers.ts';
import {detectMissingPermissions} from './permissions.ts';

export const cluster: Subject = {detectors: [detectClusterBlockers, detectMissingPermissions]};
