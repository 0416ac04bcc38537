import type {CauseEntries} from '../types.ts';

export const valueCauses: CauseEntries = {
	'value-ignored': {
		label: 'ignored values',
		title: 'No template reads a supplied key, because it is misspelled, at the wrong level or lacks its subchart prefix',
		fix: 'Set the intended key with helm-triage upgrade --set',
	},
	'value-no-longer-read': {
		label: 'ignored values',
		title: 'A value that worked in the previous revision is ignored now, and a field changed as a result',
		fix: 'Set the key that the new chart reads, or roll back',
	},
	'stale-defaults': {
		label: 'stale defaults',
		title: '--reuse-values kept the defaults of an older chart, such as its image tag',
		fix: 'Upgrade with the chart again, and use --reset-then-reuse-values',
	},
	'value-wrong-type': {
		label: 'wrong value type',
		title: 'A value has the wrong type, such as a number for a string or "false" for a boolean',
		fix: 'Correct its quotes, or use --set-string',
	},
	'list-replaced': {
		label: 'list replaced',
		title: "A supplied list replaced the chart's instead of changing or extending it",
		fix: 'Supply the whole list',
	},
};
