import type {Revision} from '../../../../release/history/types.ts';
import {getDisplayWidth} from '../../../../shared/text-layout.ts';
import {formatDuration} from '../../../../shared/time.ts';
import {keyTable, type KeyCommand} from '../../../keys/table.ts';
import type {LoadedRelease} from '../../../state/effect.ts';
import {withTone, type TonedText} from '../../../state/model.ts';
import {inferReleaseTransitions} from '../../../state/state-machine.ts';
import {getSelectedRevision, type ReleaseState} from '../state.ts';
import {findSuggestedAction} from '../triage/lines.ts';

/** The part of the state machine that concerns one revision: its path, and the actions from the current state. */

type Exit = {readonly verb: KeyCommand; readonly label: string; readonly result: string};

/** The number of rows that the exits take, whether or not there are that many. */
const maxExits = 3;

function listExits(state: ReleaseState, {triage, history}: LoadedRelease): readonly Exit[] {
	const status = history.revisions[0]?.status ?? null;
	const next = `revision ${(history.revisions[0]?.revision ?? 0) + 1}`;
	const target = state.history.cursor === 0 ? triage.target.revision : (getSelectedRevision(state)?.revision ?? null);
	if (triage.verdict === 'held' || triage.verdict === 'cannot-tell') {
		return [{verb: 'client-dead', label: 'client has stopped', result: 'stale lock'}];
	}

	// Helm cannot write the next revision while a record that it cannot read has that number.
	if (history.revisions[0]?.record.decoded?.release === null && findSuggestedAction(state, 'unlock') !== null) {
		return [{verb: 'unlock', label: 'delete the record', result: 'previous revision'}];
	}

	const canUpgrade = history.revisions[0]?.decodeError === null && (status === 'deployed' || status === 'failed');
	const exits: ReadonlyArray<Exit | false> = [
		target !== null && {verb: 'rollback', label: 'roll back', result: `${next}, as ${target}`},
		findSuggestedAction(state, 'unlock') !== null && {
			verb: 'unlock',
			label: 'unlock',
			result: 'no pending revision',
		},
		canUpgrade && {verb: 'upgrade', label: 'upgrade', result: next},
		{verb: 'uninstall', label: 'uninstall', result: 'removed'},
	];
	return exits.filter(exit => exit !== false).slice(0, maxExits);
}

export function drawRevisionPath(
	state: ReleaseState,
	release: LoadedRelease,
	revision: Revision,
	columns: number,
): ReadonlyArray<readonly TonedText[]> {
	const {steps} = inferReleaseTransitions({...release.history, revisions: [revision]}).paths[0]!;
	const path = steps.flatMap((step, index) => [
		withTone(
			index === 0
				? ''
				: ` ─${index === 2 && revision.took !== null ? `${formatDuration(revision.took)}─` : ''}▸ `,
			'quiet',
		),
		index === steps.length - 1 ? withTone(`[${step}]`, 'accent') : withTone(step),
	]);
	const exits = listExits(state, release);
	const width = Math.max(...exits.map(({label}) => label.length));
	// The longest exit takes about 38 columns.
	const indent = Math.min(
		getDisplayWidth(
			path
				.slice(0, -1)
				.map(({text}) => text)
				.join(''),
		) + 1,
		Math.max(columns - 40, 0),
	);
	return [
		path,
		...Array.from({length: maxExits}, (_, index) => {
			const exit = exits[index];
			return exit === undefined
				? []
				: [
						withTone(`${' '.repeat(indent)}${index === exits.length - 1 ? '└' : '├'}─ `, 'quiet'),
						withTone(keyTable[exit.verb].keys[0], 'accent'),
						withTone(` ${exit.label} `),
						withTone(`${'─'.repeat(width - exit.label.length + 1)}▸ `, 'quiet'),
						withTone(exit.result),
					];
		}),
	];
}
