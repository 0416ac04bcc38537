import type {Subject} from '../../causes/types.ts';
import {detectStorageProblems} from './storage.ts';
import {detectUnmountedClaims} from './unmounted-claims.ts';

export const storage: Subject = {detectors: [detectStorageProblems, detectUnmountedClaims]};
