import type {Subject} from '../types.ts';

export const dependencies: Subject = {detectors: []};
