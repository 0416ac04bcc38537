import type {Subject} from '../types.ts';

export const gitops: Subject = {detectors: []};
