import type {ActionRequest} from '../../../../actions/action.ts';
import {parseSuggestedCommand} from '../../../../actions/arguments.ts';
import {getTeamNoteLines} from '../../../../config/types.ts';
import type {Confidence} from '../../../../explain/types.ts';
import {capitalize, pluralize} from '../../../../shared/format.ts';
import {formatAge} from '../../../../shared/time.ts';
import {summarizeChanges} from '../../../../triage/evidence/changes.ts';
import {formatLiveSummary} from '../../../../triage/evidence/live.ts';
import type {Evidence, Finding, Option} from '../../../../triage/types.ts';
import type {KeyCommand} from '../../../keys/table.ts';
import type {LoadedRelease, ReleaseName} from '../../../state/effect.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {copyToClipboard} from '../../../state/intent.ts';
import {tonesByGlyph, type Glyph, type Tone} from '../../../state/model.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../../state/screen.ts';
import {moveCursor} from '../../../state/scroll.ts';
import {openPlan, openRecord} from '../navigation.ts';
import {isWatchingLock, type ReleaseState} from '../state.ts';

/** A selectable line of the Triage tab. */
export type TriageLine =
	| {readonly kind: 'evidence'; readonly evidence: Evidence}
	/** A link to another finding of the same release. */
	| {readonly kind: 'finding'; readonly index: number; readonly title: string}
	| {readonly kind: 'option'; readonly option: Option; readonly best: boolean};

export const getSelectedFinding = (state: ReleaseState): Finding | null =>
	state.opened.value?.triage.findings[state.finding] ?? null;

/** Lists the checks that could not be made. They apply to all findings but are displayed only with the first. */
const listMissingEvidence = (state: ReleaseState): readonly Evidence[] =>
	state.finding === 0
		? (state.opened.value?.triage.unknown ?? []).map(({what, verb}) => ({
				what,
				where: verb === null ? 'not read' : `needs permission to ${verb}`,
				seen: false,
				revision: null,
			}))
		: [];

/** Evidence that arrives while the tab is open comes first, so that the user sees it without scrolling. */
const rankEvidence = ({where}: Evidence): number => (where === 'stated by you' || where === 'lock watch' ? 0 : 1);

/** Lists the selectable lines in display order: evidence, unchecked items, other findings and options. */
const listTriageLines = (state: ReleaseState): readonly TriageLine[] => {
	const finding = getSelectedFinding(state);
	if (finding === null) {
		return [];
	}

	const findings = state.opened.value?.triage.findings ?? [];
	const {evidence, options, recommended} = finding;
	const observed = evidence.filter(item => item.seen).toSorted((a, b) => rankEvidence(a) - rankEvidence(b));
	const unchecked = [...evidence.filter(item => !item.seen), ...listMissingEvidence(state)];
	return [
		...[...observed, ...unchecked].map(item => ({kind: 'evidence' as const, evidence: item})),
		...findings.flatMap(({title, symptomOf}, index) =>
			index === state.finding || symptomOf !== undefined ? [] : [{kind: 'finding' as const, index, title}],
		),
		...options.map(option => ({kind: 'option' as const, option, best: option.id === recommended})),
	];
};

/** Until the user moves it, the cursor is on the recommended option, or on the first line if there is none. */
const getTriageCursor = (state: ReleaseState): number => {
	const lines = listTriageLines(state);
	const recommendedIndex = lines.findIndex(line => line.kind === 'option' && line.best);
	return Math.min(state.line ?? Math.max(recommendedIndex, 0), Math.max(lines.length - 1, 0));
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
			.map(option => optionToActionRequest(option, state.release))
			.find(actionRequest => actionRequest?.kind === kind) ?? null
	);
};

/** Returns null for a manual option, or for one that has no command because it cannot run right now. */
export const optionToActionRequest = ({id, revision, command}: Option, release: ReleaseName): ActionRequest | null => {
	if (id === 'rollback') {
		return {kind: 'rollback', to: revision, force: false};
	}

	return command === null ? null : parseSuggestedCommand(command, release);
};

type TriageUpdate = ScreenUpdate<ReleaseState>;

const openSelectedTriageLine = (state: ReleaseState, context: ScreenContext): TriageUpdate => {
	const line = getSelectedTriageLine(state);
	if (line === null) {
		return nextState(state);
	}

	switch (line.kind) {
		case 'evidence': {
			return openRecord(state, line.evidence.revision, context);
		}

		case 'finding': {
			return nextState({...state, finding: line.index, line: null});
		}

		case 'option': {
			const actionRequest = optionToActionRequest(line.option, state.release);
			return actionRequest === null ? nextState(state) : withIntents(state, openPlan(state, actionRequest));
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
			return openSelectedTriageLine(state, context);
		}

		case 'copy': {
			const option = getActiveOption(state);
			const command = option?.command ?? null;
			return command === null ? nextState(state) : withIntents(state, copyToClipboard(command));
		}

		case 'evidence': {
			return openRecord(
				state,
				getSelectedFinding(state)?.evidence.find(({seen}) => seen)?.revision ?? null,
				context,
			);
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

export type EvidenceModel = {readonly what: string; readonly where: string; readonly current: boolean};

export type OptionModel = {
	readonly title: string;
	/** The effect of the option, or its prerequisites if it has no command. */
	readonly about: string;
	readonly risk: string;
	readonly tone: Tone;
	readonly best: boolean;
	readonly current: boolean;
};

export type TriageModel = {
	readonly kind: 'decision';
	readonly glyph: Glyph;
	readonly tone: Tone;
	readonly title: string;
	readonly confidence: string | null;
	readonly meaning: string | null;
	/** The changes that touch the failing fields. */
	readonly changes: readonly string[];
	/** The countdown message while a pending release is being watched; otherwise null. */
	readonly watch: string | null;
	/** The team's notes for the rule that produced the finding. */
	readonly team: readonly string[];
	readonly seen: readonly EvidenceModel[];
	readonly notSeen: readonly EvidenceModel[];
	readonly options: readonly OptionModel[];
	/** The prerequisites, effect and undo instructions of the selected option, if any. */
	readonly detail: readonly string[];
	/** The shell command of the selected option, if any. */
	readonly command: string | null;
	readonly avoid: readonly string[];
	/** A position such as `1 of 2 findings`, or null if there is only one. */
	readonly of: string | null;
	readonly others: ReadonlyArray<{readonly title: string; readonly current: boolean}>;
};

const confidenceLabels: Readonly<Record<Confidence, string>> = {
	certain: 'certain',
	likely: 'likely',
	'cannot-tell': 'uncertain',
};
const severityGlyphs = {critical: 'broken', warning: 'attention'} as const;
const riskTones = {low: 'fine', medium: 'attention', high: 'bad'} as const;

const toEvidenceModel = ({what, where}: Evidence, current: boolean): EvidenceModel => ({what, where, current});

const toOptionModel = (option: Option, best: boolean, current: boolean): OptionModel => ({
	title: option.title,
	about: option.command === null && option.needs !== null ? `needs ${option.needs}` : option.effect,
	risk: option.risk,
	tone: riskTones[option.risk],
	best,
	current,
});

/** An informational finding takes its icon from the release state: in progress, uninstalled or healthy. */
const getFindingGlyph = ({severity, confidence}: Finding, {triage, history}: LoadedRelease): Glyph => {
	if (severity !== 'info') {
		return confidence === 'cannot-tell' ? 'attention' : severityGlyphs[severity];
	}

	if (triage.verdict === 'held') {
		return 'progress';
	}

	return history.revisions[0]?.status === 'uninstalled' ? 'gone' : 'fine';
};

const selectUncheckedItems = ({triage}: LoadedRelease): readonly EvidenceModel[] =>
	triage.unknown.map(({what, verb}) => ({
		what,
		where: verb === null ? 'not read' : `needs permission to ${verb}`,
		current: false,
	}));

const describeLastChange = ({history, serverTime}: LoadedRelease): string | null => {
	const [newest] = history.revisions;
	if (newest?.created === null || newest?.created === undefined || serverTime === null) {
		return null;
	}

	const {revision, created, description, writer, chart, chartVersion} = newest;
	const what = [
		description,
		chart === null ? null : `chart ${chart}${chartVersion === null ? '' : ` ${chartVersion}`}`,
	]
		.filter(part => part !== null && part !== '')
		.join(', ');
	return (
		`Last change: revision ${revision ?? '·'}, ${formatAge(Date.parse(created), serverTime, 'sentence')}` +
		`${writer === null ? '' : `, by ${writer}`}${what === '' ? '' : `: ${what}`}.`
	);
};

const selectHealthyTriage = (loadedRelease: LoadedRelease): TriageModel => {
	const {last, deployed} = loadedRelease.history.believed;
	const liveSummary = formatLiveSummary(loadedRelease.triage);
	const sentences = [liveSummary === null ? null : `${liveSummary}.`, describeLastChange(loadedRelease)].filter(
		part => part !== null,
	);
	const recordsSummary =
		loadedRelease.history.revisions.length === 1 ? 'the release record is valid' : 'the release records are valid';
	return {
		kind: 'decision',
		glyph: 'fine',
		tone: 'fine',
		title:
			last !== null && last === deployed
				? `Nothing to do. Revision ${last} is deployed and ${recordsSummary}.`
				: `Nothing to do: ${recordsSummary}.`,
		confidence: null,
		meaning: sentences.length === 0 ? null : sentences.join(' '),
		changes: [],
		watch: null,
		team: [],
		seen: [],
		notSeen: selectUncheckedItems(loadedRelease),
		options: [],
		detail: [],
		command: null,
		avoid: [],
		of: null,
		others: [],
	};
};

/** Returns null until the release has loaded. */
export const selectTriage = (state: ReleaseState, {notes}: Pick<ScreenContext, 'notes'>): TriageModel | null => {
	const loadedRelease = state.opened.value;
	if (loadedRelease === null) {
		return null;
	}

	const {findings} = loadedRelease.triage;
	const finding = getSelectedFinding(state);
	if (finding === null) {
		return selectHealthyTriage(loadedRelease);
	}

	const lines = listTriageLines(state);
	const cursor = getTriageCursor(state);
	const evidence = lines.flatMap((line, index) =>
		line.kind === 'evidence'
			? [{...toEvidenceModel(line.evidence, index === cursor), seen: line.evidence.seen}]
			: [],
	);
	const current = lines[cursor];
	const selectedOption = current?.kind === 'option' ? current.option : null;
	const glyph = getFindingGlyph(finding, loadedRelease);
	const note = notes.get(finding.row) ?? null;
	return {
		kind: 'decision',
		glyph,
		tone: tonesByGlyph[glyph],
		title: finding.title,
		confidence: confidenceLabels[finding.confidence],
		meaning: finding.meaning,
		changes: summarizeChanges(finding),
		watch: isWatchingLock(state) ? `${capitalize(state.opened.progress?.what ?? '')}.` : null,
		team: note === null ? [] : getTeamNoteLines(note),
		seen: evidence.filter(({seen}) => seen),
		notSeen: evidence.filter(({seen}) => !seen),
		options: lines.flatMap((line, index) =>
			line.kind === 'option' ? [toOptionModel(line.option, line.best, index === cursor)] : [],
		),
		detail:
			selectedOption === null
				? []
				: [
						...(selectedOption.needs === null ? [] : [`Requires ${selectedOption.needs}.`]),
						selectedOption.effect,
						`Undo: ${selectedOption.undo}`,
					],
		command: selectedOption?.command ?? null,
		avoid: finding.avoid,
		of:
			findings.length > 1
				? `${state.finding + 1} of ${findings.length} ${pluralize(findings.length, 'finding')}`
				: null,
		others: lines.flatMap((line, index) =>
			line.kind === 'finding' ? [{title: line.title, current: index === cursor}] : [],
		),
	};
};
