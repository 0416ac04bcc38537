import type {Subject} from '../../causes/types.ts';
import {detectStorageProblems} from './storage.ts';

export const storage: Subject = {detectors: [detectStorageProblems]};
