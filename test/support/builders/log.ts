/** Log facts for rows and triage: what `explain` reads out of a text, as if somebody had given it along. */
import {explainLog} from '../../../source/explain/explain-log.ts';
import {toKnown} from '../../../source/shared/result.ts';
import type {Facts} from '../../../source/triage/types.ts';

/** The facts of a log with this text. */
export const buildLog = (text: string): Pick<Facts, 'log'> => ({
	log: toKnown({name: 'upgrade.log', faults: explainLog(text)}),
});
