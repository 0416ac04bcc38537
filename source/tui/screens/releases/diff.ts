import type {ScreenContext} from '../../state/environment.ts';
import {flash} from '../../state/intent.ts';
import {nextState, withIntents} from '../../state/screen.ts';
import {handleTriageCommand} from '../release/triage/update.ts';
import {toReleaseScreen} from './preview.ts';
import {getSelectedRow} from './rows.ts';
import {findDiagnosis, type ListUpdate, type ReleasesState} from './state.ts';

/** Opens the same diff as the Triage tab, as soon as the selected release has been read. */
export function openQueuedDiff(state: ReleasesState, context: ScreenContext): ListUpdate {
	const row = getSelectedRow(state);
	if (!state.isDiffQueued || row === null) {
		return nextState(state);
	}

	const settled = {...state, isDiffQueued: false};
	const screen = toReleaseScreen(state, row);
	if (screen !== null) {
		const opened = handleTriageCommand(screen, 'diff', context);
		return opened === null
			? withIntents(settled, flash(`${row.name} has no earlier revision to compare with.`))
			: withIntents(settled, flash(''), ...opened.intents);
	}

	const result = findDiagnosis(state, row)?.result;
	return result?.ok === false ? withIntents(settled, flash(result.problem.message, 'wrong')) : nextState(state);
}
