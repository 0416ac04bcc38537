import {selectRecordsToPrune} from '../../core/plan/rehearsal/prunes.ts';
import type {SimulatedRelease} from './release-records.ts';

/** Selects the records that Helm deletes to stay within `--history-max` before it writes a new one. */
export const selectReleasesToPrune = (history: readonly SimulatedRelease[], historyMax: number): readonly SimulatedRelease[] => selectRecordsToPrune(history, historyMax, ({object}) => object.labels['status'] === 'deployed');
