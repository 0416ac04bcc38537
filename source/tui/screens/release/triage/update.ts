import {optionToActionRequest} from '../../../../actions/arguments.ts';
import type {TimelineEvent} from '../../../../triage/types.ts';
import type {KeyCommand} from '../../../keys/table.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {buildLockOverridePrompt, copyToClipboard} from '../../../state/intent.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {openChangesOf, openPlan, openRecord, openTab} from '../navigation.ts';
import {
	getCurrentTriage,
	getLoadedRevisions,
	getLockedRevision,
	getSelectedFinding,
	type ReleaseState,
} from '../state.ts';
import {
	getHeadlineFinding,
	getSelectedOption,
	getSelectedTriageLine,
	getTriageCursor,
	listTriageLines,
} from './lines.ts';

type TriageUpdate = ScreenUpdate<ReleaseState>;

function openSelectedLine(state: ReleaseState): TriageUpdate {
	const line = getSelectedTriageLine(state);
	switch (line?.kind) {
		case undefined: {
			return nextState(state);
		}

		case 'client-dead': {
			return withIntents(state, {
				kind: 'ask',
				question: buildLockOverridePrompt(state.release.name, getLockedRevision(state)!),
				suggestion: 'its job was canceled or its process killed',
			});
		}

		case 'upstream': {
			return withIntents(state, {kind: 'open-release', release: line.release});
		}

		case 'finding': {
			return nextState({...state, finding: line.index, line: null});
		}

		case 'option': {
			const actionRequest = optionToActionRequest(line.option);
			const release = line.option.request?.release;
			const subject = release ? {...state, release, clientDeadOverride: null} : state;
			return actionRequest === null ? nextState(state) : withIntents(state, openPlan(subject, actionRequest));
		}
	}
}

function cycleFinding(state: ReleaseState, offset: number): TriageUpdate {
	const {length} = state.opened.value?.triage.findings ?? [];
	const finding = ((state.finding ?? 0) + offset + length) % length;
	return nextState(length === 0 ? state : {...state, finding, line: null});
}

const findBlamedEvent = ({opened}: ReleaseState): TimelineEvent | undefined =>
	opened.value?.triage.evidence.timeline.findLast(({changes}) => changes.some(({isBlamed}) => isBlamed));

/** Opens the blamed change, or else the changes of the latest revision. Returns null if there are none. */
export function openBlamedChange(state: ReleaseState): TriageUpdate | null {
	const {source, release = null, revision = null} = findBlamedEvent(state) ?? {};
	if (release !== null) {
		return withIntents(state, {
			kind: 'open-release',
			release,
			revision,
			tab: revision === null ? 'drift' : 'history',
		});
	}

	if (source === 'edit') {
		return openTab(state, 'drift');
	}

	const diff = openChangesOf(state, revision ?? getLoadedRevisions(state)[0]?.revision ?? null);
	return diff && withIntents(state, diff);
}

/** Returns null if the Triage tab does not handle the command. */
export function handleTriageCommand(
	state: ReleaseState,
	verb: KeyCommand,
	context: ScreenContext,
): TriageUpdate | null {
	const lines = listTriageLines(state);
	const moved = moveCursor({cursor: getTriageCursor(state, lines), top: 0}, verb, lines.length, context.height);
	if (moved !== null) {
		return nextState({...state, line: lines[moved.cursor]?.id ?? null});
	}

	const finding = getSelectedFinding(state);
	switch (verb) {
		case 'open': {
			return openSelectedLine(state);
		}

		case 'diff': {
			return openBlamedChange(state);
		}

		case 'copy': {
			const command = getSelectedOption(state)?.command ?? null;
			return command === null ? null : withIntents(state, copyToClipboard(command));
		}

		case 'evidence': {
			return openRecord(state, finding?.evidence.find(({seen}) => seen)?.revision ?? null);
		}

		case 'fold': {
			const triage = getCurrentTriage(state, context.now);
			const {release} = state;
			return (
				triage &&
				withIntents(state, {kind: 'open-evidence', release, triage, finding: getHeadlineFinding(state)})
			);
		}

		case 'upstream': {
			const release = finding?.upstream;
			return release === undefined ? null : withIntents(state, {kind: 'open-release', release});
		}

		case 'runbook': {
			return finding && withIntents(state, {kind: 'open-page', row: finding.row});
		}

		case 'next':
		case 'previous': {
			return cycleFinding(state, verb === 'next' ? 1 : -1);
		}

		default: {
			return null;
		}
	}
}
