import type {CommandRegistry} from './command.ts';
import {versionCommand} from './version.ts';

/** Every command that does not come from the action registry, which imports most of the program. */
export const commandTable: CommandRegistry = {
	list: async () => import('./commands/list.ts').then(module => module.listCommand),
	history: async () => import('./commands/history.ts').then(module => module.historyCommand),
	show: async () => import('./commands/show.ts').then(module => module.showCommand),
	values: async () => import('./commands/values.ts').then(module => module.valuesCommand),
	diff: async () => import('./commands/diff.ts').then(module => module.diffCommand),
	drift: async () => import('./commands/drift.ts').then(module => module.driftCommand),
	sequence: async () => import('./commands/sequence.ts').then(module => module.sequenceCommand),
	triage: async () => import('./commands/triage.ts').then(module => module.triage),
	report: async () => import('./commands/report.ts').then(module => module.reportCommand),
	scan: async () => import('./commands/scan.ts').then(module => module.scanCommand),
	changes: async () => import('./commands/changes.ts').then(module => module.changesCommand),
	watch: async () => import('./commands/watch.ts').then(module => module.watchCommand),
	snapshot: async () => import('./commands/snapshot.ts').then(module => module.snapshotCommand),
	explain: async () => import('./commands/explain.ts').then(module => module.explainCommand),
	decode: async () => import('./commands/decode.ts').then(module => module.decodeCommand),
	runbook: async () => import('./commands/runbook.ts').then(module => module.runbookCommand),
	status: async () => import('./commands/triage.ts').then(module => module.status),
	get: async () => import('./commands/show.ts').then(module => module.getCommand),
	completion: async () => import('./commands/completion.ts').then(module => module.completion),
	version: async () => versionCommand,
};
