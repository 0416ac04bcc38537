import type {ActionRequest} from '../../../../actions/action.ts';
import {optionToActionRequest} from '../../../../actions/arguments.ts';
import {hasKind} from '../../../../triage/prerequisites.ts';
import {listKeyEvidence} from '../../../../triage/render/key-evidence.ts';
import {isListed, listOptions} from '../../../../triage/render/view.ts';
import type {Evidence, Option} from '../../../../triage/types.ts';
import type {KeyCommand} from '../../../keys/table.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {buildLockOverridePrompt, copyToClipboard} from '../../../state/intent.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {openPlan, openRecord} from '../navigation.ts';
import {getSelectedFinding, type ReleaseState} from '../state.ts';

/** A selectable line of the Triage tab. */
export type TriageLine =
	| {readonly kind: 'evidence'; readonly evidence: Evidence}
	/** A link to another finding of the same release. */
	| {readonly kind: 'finding'; readonly index: number; readonly title: string}
	/** The answer that the Helm client of a young lock has stopped. */
	| {readonly kind: 'client-dead'; readonly title: string}
	| {readonly kind: 'option'; readonly option: Option; readonly best: boolean};

/** Lists the checks that could not be made. They apply to all findings but are displayed only with the first. */
export const listMissingEvidence = (state: ReleaseState): readonly Evidence[] =>
	state.finding === 0
		? (state.opened.value?.triage.unknown ?? []).map(({what, verb}) => ({
				what,
				where: verb === null ? 'not read' : `needs permission to ${verb}`,
				seen: false,
				revision: null,
			}))
		: [];

/** Evidence that arrives while the tab is open comes first, so that the user sees it without scrolling. */
const rankEvidence = ({kind}: Evidence): number => (kind === 'statement' || kind === 'activity' ? 0 : 1);

/** Only the user can know whether the client of a young lock has stopped, unless it was seen to run. */
export function isLockQuestion(state: ReleaseState): boolean {
	const finding = getSelectedFinding(state);
	return (
		finding?.row === 'operation-in-progress' &&
		state.opened.value?.triage.verdict === 'held' &&
		state.clientDeadOverride === null &&
		finding.options.some(({needs}) => needs.some(item => hasKind(item, 'stale-lock')))
	);
}

/** Lists the selectable lines in display order: evidence, unchecked items, options and other findings. */
export const listTriageLines = (state: ReleaseState): readonly TriageLine[] => {
	const finding = getSelectedFinding(state);
	const {findings = [], lastUpgrade = null} = state.opened.value?.triage ?? {};
	// If nothing visible fails, the rollback of the last upgrade is offered but not recommended.
	const offered =
		lastUpgrade?.rollback && findings.every(({isNote}) => isNote)
			? [{kind: 'option' as const, option: lastUpgrade.rollback, best: false}]
			: [];
	if (finding === null) {
		return offered;
	}

	const {evidence} = finding;
	const observed = listKeyEvidence(finding).toSorted((a, b) => rankEvidence(a) - rankEvidence(b));
	const unchecked = [...evidence.filter(item => !item.seen), ...listMissingEvidence(state)];
	return [
		...[...observed, ...unchecked].map(item => ({kind: 'evidence' as const, evidence: item})),
		...listOptions(finding).map(option => ({kind: 'option' as const, option, best: option.isRecommended})),
		...offered,
		...(isLockQuestion(state)
			? [{kind: 'client-dead' as const, title: 'It has stopped (job canceled, process killed): clear the lock…'}]
			: []),
		...findings.flatMap((other, index) =>
			index === state.finding || !isListed(other) ? [] : [{kind: 'finding' as const, index, title: other.title}],
		),
	];
};

/** Until the user moves it, the cursor is on the recommended option, or else on the first option or line. */
export const getTriageCursor = (state: ReleaseState): number => {
	const lines = listTriageLines(state);
	const recommendedIndex = lines.findIndex(line => line.kind === 'option' && (line.best || isLockQuestion(state)));
	const start = recommendedIndex === -1 ? lines.findIndex(({kind}) => kind === 'option') : recommendedIndex;
	return Math.min(state.line ?? Math.max(start, 0), Math.max(lines.length - 1, 0));
};

export const getSelectedTriageLine = (state: ReleaseState): TriageLine | null =>
	listTriageLines(state)[getTriageCursor(state)] ?? null;

/** Keeps the selected finding and line after a refresh, even if others appear or disappear before them. */
export const keepTriageSelection = (before: ReleaseState, after: ReleaseState): ReleaseState => {
	const [finding, line] = [getSelectedFinding(before), getSelectedTriageLine(before)];
	const index = (after.opened.value?.triage.findings ?? []).findIndex(
		({row, cause}) => row === finding?.row && cause?.resource.name === finding.cause?.resource.name,
	);
	// A user who has not moved yet always sees the most important finding.
	if (index === -1 || (before.finding === 0 && before.line === null)) {
		return {...after, finding: 0, line: null};
	}

	const lines = listTriageLines({...after, finding: index});
	const same = lines.findIndex(other => line !== null && getLineText(other) === getLineText(line));
	// Evidence is reworded as counts and ages change, so it falls back to its position.
	const fallback = line?.kind === 'evidence' && lines[before.line ?? 0]?.kind === 'evidence' ? before.line : null;
	return {...after, finding: index, line: same === -1 ? fallback : same};
};

const getLineText = (line: TriageLine): string =>
	line.kind === 'evidence' ? line.evidence.what : line.kind === 'option' ? line.option.title : line.title;

/** Returns the selected option, or else the recommended one. */
export const getActiveOption = (state: ReleaseState): Option | null => {
	const line = getSelectedTriageLine(state);
	const finding = getSelectedFinding(state);
	return line?.kind === 'option'
		? line.option
		: (finding?.options.find(({id}) => id === finding.recommended) ?? null);
};

/**
 * Finds a suggested action of the given kind. It searches the selected option, the current finding and then all
 * findings.
 */
export const findSuggestedAction = (state: ReleaseState, kind: string): ActionRequest | null => {
	const line = getSelectedTriageLine(state);
	const findings = state.opened.value?.triage.findings ?? [];
	return (
		[
			...(line?.kind === 'option' ? [line.option] : []),
			...(getSelectedFinding(state)?.options ?? []),
			...findings.flatMap(({options}) => options),
		]
			.filter(({request}) => request?.release === undefined)
			.map(option => optionToActionRequest(option))
			.find(actionRequest => actionRequest?.kind === kind) ?? null
	);
};

type TriageUpdate = ScreenUpdate<ReleaseState>;

const openSelectedTriageLine = (state: ReleaseState): TriageUpdate => {
	const line = getSelectedTriageLine(state);
	if (line === null) {
		return nextState(state);
	}

	switch (line.kind) {
		case 'evidence': {
			return openRecord(state, line.evidence.revision);
		}

		case 'client-dead': {
			const question = buildLockOverridePrompt(state.release.name, state.opened.value!.triage.lock!.revision);
			return withIntents(state, {
				kind: 'ask',
				question,
				suggestion: 'its job was canceled or its process killed',
			});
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
};

const cycleFinding = (state: ReleaseState, offset: number): TriageUpdate => {
	const {length} = state.opened.value?.triage.findings ?? [];
	return nextState(
		length === 0 ? state : {...state, finding: (state.finding + offset + length) % length, line: null},
	);
};

/** Returns null if the Triage tab does not handle the command. */
export const handleTriageCommand = (
	state: ReleaseState,
	verb: KeyCommand,
	context: ScreenContext,
): TriageUpdate | null => {
	const lines = listTriageLines(state);
	const moved = moveCursor({cursor: getTriageCursor(state), top: 0}, verb, lines.length, context.height);
	if (moved !== null) {
		return nextState({...state, line: moved.cursor});
	}

	switch (verb) {
		case 'open': {
			return openSelectedTriageLine(state);
		}

		case 'copy': {
			const option = getActiveOption(state);
			const command = option?.command ?? null;
			return command === null ? nextState(state) : withIntents(state, copyToClipboard(command));
		}

		case 'evidence': {
			return openRecord(state, getSelectedFinding(state)?.evidence.find(({seen}) => seen)?.revision ?? null);
		}

		case 'fold': {
			const finding = getSelectedFinding(state);
			const evidence = [...(finding?.evidence ?? []), ...listMissingEvidence(state)];
			return finding === null
				? nextState(state)
				: withIntents(state, {
						kind: 'open-page',
						row: finding.row,
						finding: {...finding, evidence},
						diagnosedAt: state.opened.value?.serverTimeIsFloor === false ? state.opened.at : null,
					});
		}

		case 'upstream': {
			const release = getSelectedFinding(state)?.upstream;
			return release === undefined ? nextState(state) : withIntents(state, {kind: 'open-release', release});
		}

		case 'runbook': {
			const finding = getSelectedFinding(state);
			return finding === null ? nextState(state) : withIntents(state, {kind: 'open-page', row: finding.row});
		}

		case 'next':
		case 'previous': {
			return cycleFinding(state, verb === 'next' ? 1 : -1);
		}

		default: {
			return null;
		}
	}
};
