import type {Subject} from '../../causes/types.ts';
import {detectObjectsDeletedByUpgrade} from './deleted-resources.ts';
import {detectSingleChange} from './single-change.ts';

export const changes: Subject = {detectors: [detectObjectsDeletedByUpgrade, detectSingleChange]};
