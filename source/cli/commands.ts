import {listActions} from '../actions/registry.ts';
import {history} from './commands/history.ts';
import {list} from './commands/list.ts';
import {show} from './commands/show.ts';
import type {Registry} from './registry.ts';

/** One command for each registered action, and `group`. */
export const actionCommands = (): Registry => ({
	...Object.fromEntries(listActions().map(action => [action.name, async () => {
		const {actionCommand} = await import('./commands/action.ts');
		return actionCommand(action);
	}])),
	async group() {
		const {groupCommand} = await import('./commands/group.ts');
		return groupCommand();
	},
});

/**
 * The commands in help order. Small, frequently used ones are imported eagerly; the rest load on demand to keep startup
 * fast.
 */
export const commands: Registry = {
	async list() {
		return list;
	},
	async history() {
		return history;
	},
	async show() {
		return show;
	},
	async diff() {
		const {diff} = await import('./commands/diff.ts');
		return diff;
	},
	async drift() {
		const {drift} = await import('./commands/drift.ts');
		return drift;
	},
	async triage() {
		const {triage} = await import('./commands/triage.ts');
		return triage;
	},
	...actionCommands(),
	async report() {
		const {report} = await import('./commands/report.ts');
		return report;
	},
	async explain() {
		const {explain} = await import('./commands/explain.ts');
		return explain;
	},
	async decode() {
		const {decode} = await import('./commands/decode.ts');
		return decode;
	},
	async runbook() {
		const {runbook} = await import('./commands/runbook.ts');
		return runbook;
	},
};
