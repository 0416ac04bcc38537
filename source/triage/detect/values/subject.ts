import {collectRenderedValues} from '../../collect/values.ts';
import type {Subject} from '../../causes/types.ts';
import {getValuesSubject} from '../../edits/value-corrections.ts';
import {traceIgnoredValues} from './ignored-values.ts';
import {detectRejectedTypes, traceValueMistakes} from './mistakes.ts';
import {detectStaleDefaults} from './stale-defaults.ts';
import {detectValuesLost} from './values-lost.ts';

export const values: Subject = {
	refine: collectRenderedValues,
	detectors: [detectValuesLost, detectStaleDefaults, detectRejectedTypes],
	trace: (facts, causes) => [...traceIgnoredValues(facts, causes), ...traceValueMistakes(facts, causes)],
	listUnchecked(facts) {
		const hasSuspects = (getValuesSubject(facts)?.suspects.length ?? 0) > 0;
		const items =
			facts.values?.notChecked ?? (hasSuspects ? ['ignored values were not confirmed by rendering'] : []);
		return items.map(what => ({what, verb: null}));
	},
};
