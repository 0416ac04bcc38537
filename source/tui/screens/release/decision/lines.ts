import type {ActionRequest} from '../../../../actions/action.ts';
import {parseSuggestedCommand} from '../../../../actions/arguments.ts';
import type {Evidence, Finding, Option} from '../../../../core/runbook/types.ts';
import type {ReleaseName} from '../../../state/effect.ts';
import type {ReleaseState} from '../state.ts';

/** A selectable line of the Triage tab. */
export type TriageLine =
	| {readonly kind: 'evidence'; readonly evidence: Evidence}
	/** A link to another finding of the same release. */
	| {readonly kind: 'finding'; readonly index: number; readonly title: string}
	| {readonly kind: 'option'; readonly option: Option; readonly best: boolean};

export const getSelectedFinding = (state: ReleaseState): Finding | null => state.opened.value?.triage.findings[state.finding] ?? null;

/** Lists the checks that could not be made. They apply to all findings but are displayed only with the first. */
const listMissingEvidence = (state: ReleaseState): readonly Evidence[] => state.finding === 0
	? (state.opened.value?.triage.unknown ?? []).map(({what, verb}) => ({
		what, where: verb === null ? 'not read' : `needs permission to ${verb}`, seen: false, revision: null,
	}))
	: [];

/** Lists the selectable lines in display order: evidence, unchecked items, other findings and options. */
export const listTriageLines = (state: ReleaseState): readonly TriageLine[] => {
	const finding = getSelectedFinding(state);
	if (finding === null) {
		return [];
	}

	const findings = state.opened.value?.triage.findings ?? [];
	const {evidence, options, recommended} = finding;
	const observed = evidence.filter(item => item.seen);
	const unchecked = [...evidence.filter(item => !item.seen), ...listMissingEvidence(state)];
	return [
		...[...observed, ...unchecked].map(item => ({kind: 'evidence' as const, evidence: item})),
		...findings.flatMap(({title}, index) => index === state.finding ? [] : [{kind: 'finding' as const, index, title}]),
		...options.map(option => ({kind: 'option' as const, option, best: option.id === recommended})),
	];
};

/** Until the user moves it, the cursor is on the recommended option, or on the first line if there is none. */
export const getTriageCursor = (state: ReleaseState): number => {
	const lines = listTriageLines(state);
	const recommendedIndex = lines.findIndex(line => line.kind === 'option' && line.best);
	return Math.min(state.line ?? Math.max(recommendedIndex, 0), Math.max(lines.length - 1, 0));
};

export const getSelectedTriageLine = (state: ReleaseState): TriageLine | null => listTriageLines(state)[getTriageCursor(state)] ?? null;

/** Returns the selected option, or else the recommended one. */
export const getActiveOption = (state: ReleaseState): Option | null => {
	const line = getSelectedTriageLine(state);
	const finding = getSelectedFinding(state);
	return line?.kind === 'option' ? line.option : finding?.options.find(({id}) => id === finding.recommended) ?? null;
};

/**
 * Finds a suggested action of the given kind. It searches the selected option, the current finding and then all
 * findings.
 */
export const findSuggestedAction = (state: ReleaseState, kind: string): ActionRequest | null => {
	const line = getSelectedTriageLine(state);
	const findings = state.opened.value?.triage.findings ?? [];
	return [
		...line?.kind === 'option' ? [line.option] : [],
		...getSelectedFinding(state)?.options ?? [],
		...findings.flatMap(({options}) => options),
	].map(option => optionToActionRequest(option, state.release)).find(actionRequest => actionRequest?.kind === kind) ?? null;
};

/** Returns null for a manual option, or for one that has no command because it cannot run right now. */
export const optionToActionRequest = ({id, revision, command}: Option, release: ReleaseName): ActionRequest | null => {
	if (id === 'rollback') {
		return {kind: 'rollback', to: revision, force: false};
	}

	return command === null ? null : parseSuggestedCommand(command, release);
};
