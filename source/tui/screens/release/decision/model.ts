import type {Confidence} from '../../../../core/explain/confidence.ts';
import {capital} from '../../../../core/ledger/words.ts';
import {liveInWords} from '../../../../core/runbook/live-words.ts';
import {noteLines} from '../../../../core/runbook/team-note.ts';
import type {Evidence, Finding, Option} from '../../../../core/runbook/types.ts';
import {noun} from '../../../../core/text/plural.ts';
import {ago} from '../../../../core/text/times.ts';
import type {Verb} from '../../../keys/table.ts';
import type {Opened} from '../../../state/effect.ts';
import {copied} from '../../../state/intent.ts';
import {glyphTone, type Glyph, type Tone} from '../../../state/model.ts';
import {ask, next, type Outcome} from '../../../state/outcome.ts';
import {moveCursor} from '../../../state/scroll.ts';
import type {Surroundings} from '../../../state/surroundings.ts';
import {openPlan, openRecord} from '../choose.ts';
import {isWatching, type ReleaseState} from '../state.ts';
import {decisionAtCursor, decisionCursor, decisionLines, findingOf, goalOf, optionInHand} from './lines.ts';

type Next = Outcome<ReleaseState>;

const openLine = (state: ReleaseState, surroundings: Surroundings): Next => {
	const line = decisionAtCursor(state);
	if (line === null) {
		return next(state);
	}

	switch (line.kind) {
		case 'evidence': {
			return openRecord(state, line.evidence.revision, surroundings);
		}

		case 'finding': {
			return next({...state, finding: line.index, line: null});
		}

		case 'option': {
			const goal = goalOf(line.option, state.release);
			return goal === null ? next(state) : ask(state, openPlan(state, goal));
		}
	}
};

const otherFinding = (state: ReleaseState, by: number): Next => {
	const {length} = state.opened.value?.triage.findings ?? [];
	return next(length === 0 ? state : {...state, finding: (state.finding + by + length) % length, line: null});
};

/** Returns null if the Triage tab does not handle the command. */
export const onDecision = (state: ReleaseState, verb: Verb, surroundings: Surroundings): Next | null => {
	const lines = decisionLines(state);
	const moved = moveCursor({cursor: decisionCursor(state), top: 0}, verb, lines.length, surroundings.height);
	if (moved !== null) {
		return next({...state, line: moved.cursor});
	}

	switch (verb) {
		case 'open': {
			return openLine(state, surroundings);
		}

		case 'copy': {
			const option = optionInHand(state);
			const command = option?.command ?? null;
			return command === null ? next(state) : ask(state, copied(command));
		}

		case 'evidence': {
			return openRecord(state, findingOf(state)?.evidence.find(({seen}) => seen)?.revision ?? null, surroundings);
		}

		case 'runbook': {
			const finding = findingOf(state);
			return finding === null ? next(state) : ask(state, {kind: 'open-page', row: finding.row});
		}

		case 'next':
		case 'previous': {
			return otherFinding(state, verb === 'next' ? 1 : -1);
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

export type DecisionModel = {
	readonly kind: 'decision';
	readonly glyph: Glyph;
	readonly tone: Tone;
	readonly title: string;
	readonly confidence: string | null;
	readonly meaning: string | null;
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

const confidences: Readonly<Record<Confidence, string>> = {certain: 'certain', likely: 'likely', 'cannot-tell': 'uncertain'};
const glyphs = {critical: 'broken', warning: 'attention'} as const;
const risks = {low: 'fine', medium: 'attention', high: 'bad'} as const;

const evidenceModel = ({what, where}: Evidence, current: boolean): EvidenceModel => ({what, where, current});

const optionModel = (option: Option, best: boolean, current: boolean): OptionModel => ({
	title: option.title, about: option.command === null && option.needs !== null ? option.needs : option.effect, risk: option.risk, tone: risks[option.risk], best, current,
});

/** An informational finding takes its icon from the release state: in progress, uninstalled or healthy. */
const glyphOf = ({severity, confidence}: Finding, {triage, history}: Opened): Glyph => {
	if (severity !== 'info') {
		return confidence === 'cannot-tell' ? 'attention' : glyphs[severity];
	}

	if (triage.verdict === 'held') {
		return 'progress';
	}

	return history.revisions[0]?.status === 'uninstalled' ? 'gone' : 'fine';
};

const missing = ({triage}: Opened): readonly EvidenceModel[] => triage.unknown.map(({what, verb}) => ({what, where: verb === null ? 'not read' : `needs permission to ${verb}`, current: false}));

const lastChange = ({history, serverTime}: Opened): string | null => {
	const [newest] = history.revisions;
	if (newest?.created === null || newest?.created === undefined || serverTime === null) {
		return null;
	}

	const {revision, created, description, writer, chart, chartVersion} = newest;
	const what = [description, chart === null ? null : `chart ${chart}${chartVersion === null ? '' : ` ${chartVersion}`}`].filter(part => part !== null && part !== '').join(', ');
	return `Last change: revision ${revision ?? '·'}, ${ago(Date.parse(created), serverTime, 'sentence')}${writer === null ? '' : `, by ${writer}`}${what === '' ? '' : `: ${what}`}.`;
};

const nothingToDo = (opened: Opened): DecisionModel => {
	const {last, deployed} = opened.history.believed;
	const live = liveInWords(opened.triage);
	const said = [live === null ? null : `${live}.`, lastChange(opened)].filter(part => part !== null);
	const records = opened.history.revisions.length === 1 ? 'the release record is valid' : 'the release records are valid';
	return {
		kind: 'decision',
		glyph: 'fine',
		tone: 'fine',
		title: last !== null && last === deployed ? `Nothing to do. Revision ${last} is deployed and ${records}.` : `Nothing to do: ${records}.`,
		confidence: null,
		meaning: said.length === 0 ? null : said.join(' '),
		watch: null,
		team: [],
		seen: [],
		notSeen: missing(opened),
		options: [],
		detail: [],
		command: null,
		avoid: [],
		of: null,
		others: [],
	};
};

/** Returns null until the release has loaded. */
export const selectDecision = (state: ReleaseState, {notes}: Pick<Surroundings, 'notes'>): DecisionModel | null => {
	const opened = state.opened.value;
	if (opened === null) {
		return null;
	}

	const {findings} = opened.triage;
	const finding = findingOf(state);
	if (finding === null) {
		return nothingToDo(opened);
	}

	const lines = decisionLines(state);
	const cursor = decisionCursor(state);
	const evidence = lines.flatMap((line, index) => line.kind === 'evidence' ? [{...evidenceModel(line.evidence, index === cursor), seen: line.evidence.seen}] : []);
	const current = lines[cursor];
	const inHand = current?.kind === 'option' ? current.option : null;
	const glyph = glyphOf(finding, opened);
	const note = notes.get(finding.row) ?? null;
	return {
		kind: 'decision',
		glyph,
		tone: glyphTone[glyph],
		title: finding.title,
		confidence: confidences[finding.confidence],
		meaning: finding.meaning,
		watch: isWatching(state) ? `${capital(state.opened.progress?.what ?? '')}.` : null,
		team: note === null ? [] : noteLines(note),
		seen: evidence.filter(({seen}) => seen),
		notSeen: evidence.filter(({seen}) => !seen),
		options: lines.flatMap((line, index) => line.kind === 'option' ? [optionModel(line.option, line.best, index === cursor)] : []),
		detail: inHand === null ? [] : [...inHand.needs === null ? [] : [`Requires ${inHand.needs}.`], inHand.effect, `Undo: ${inHand.undo}`],
		command: inHand?.command ?? null,
		avoid: finding.avoid,
		of: findings.length > 1 ? `${state.finding + 1} of ${findings.length} ${noun(findings.length, 'finding')}` : null,
		others: lines.flatMap((line, index) => line.kind === 'finding' ? [{title: line.title, current: index === cursor}] : []),
	};
};
