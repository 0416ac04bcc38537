import {explainLog} from '../../../source/explain/explain-log.ts';
import {toKnown} from '../../../source/shared/result.ts';
import type {Facts} from '../../../source/triage/types.ts';

/** Builds the facts that `explain` extracts from a log. */
export const buildLog = (text: string): Pick<Facts, 'log'> => ({
	log: toKnown({name: 'upgrade.log', findings: explainLog(text)}),
});
