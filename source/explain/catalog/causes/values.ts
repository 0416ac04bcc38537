import type {CauseEntries} from '../types.ts';

export const valueCauses: CauseEntries = {
	'value-ignored': {
		title: "A supplied key differs from the chart's only in case, -, _ or a plural, and no template reads it",
		fix: 'Run helm-triage upgrade --set',
	},
};
