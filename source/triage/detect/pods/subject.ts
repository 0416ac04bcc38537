import type {Subject} from '../types.ts';
import {detectPodFailures} from './pods.ts';

export const pods: Subject = {detectors: [detectPodFailures]};
