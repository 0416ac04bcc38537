import {oldestBeyond} from '../../core/plan/rehearsal/prunes.ts';
import type {HeldRelease} from './release-records.ts';

/** Selects the records that Helm deletes to stay within `--history-max` before it writes a new one. */
export const prune = (history: readonly HeldRelease[], maximum: number): readonly HeldRelease[] => oldestBeyond(history, maximum, ({object}) => object.labels['status'] === 'deployed');
