import type {Subject} from '../types.ts';
import {detectStorageProblems} from './storage.ts';

export const storage: Subject = {detectors: [detectStorageProblems]};
