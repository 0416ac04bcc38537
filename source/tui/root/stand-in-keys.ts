/** Argo CD applications and other workloads without a release record are read-only, and have only Triage and Live. */
import {findAction} from '../../actions/registry.ts';
import type {Binding, KeyCommand} from '../keys/table.ts';
import type {ScreenState} from '../screens/registry.ts';

const recordCommands: ReadonlySet<KeyCommand> = new Set([
	'tab-history',
	'tab-drift',
	'tab-record',
	'part-manifest',
	'part-hooks',
	'part-metadata',
	'part-order',
	'diff',
	'yaml',
	'evidence',
	'report',
	'actions',
	'mark',
]);

function needsRecord(screen: ScreenState, verb: KeyCommand): boolean {
	// The list's other actions apply to the cluster or to the marked releases.
	const isAction =
		screen.kind === 'releases' ? verb === 'rollback' && screen.marked.size === 0 : findAction(verb) !== null;
	return isAction || recordCommands.has(verb);
}

export const disableRecordKeys = (screen: ScreenState, bindings: readonly Binding[]): readonly Binding[] =>
	bindings.map(binding =>
		needsRecord(screen, binding.verb) ? {...binding, unavailable: 'this needs a Helm release record'} : binding,
	);
