import {getTeamNoteLines} from '../../../../config/types.ts';
import {stateStyles} from '../../../../health/release-state.ts';
import {formatReleaseAddress} from '../../../../release/address.ts';
import {compact} from '../../../../shared/compact.ts';
import {capitalize, formatCount} from '../../../../shared/format.ts';
import {formatShortDuration} from '../../../../shared/time.ts';
import {splitNeeds} from '../../../../triage/prerequisites.ts';
import {getLead} from '../../../../triage/render/lead.ts';
import {listRows, type Row} from '../../../../triage/render/rows.ts';
import {describeChecks, getHealthVerdict} from '../../../../triage/render/view.ts';
import type {Finding, Triage} from '../../../../triage/types.ts';
import {toEvidenceModel, type EvidenceModel, type LabelledRow} from '../../../components/evidence.ts';
import {uiVocabulary} from '../../../keys/vocabulary.ts';
import {getServerAgeSeconds, type ScreenContext} from '../../../state/environment.ts';
import {riskTones, withGlyphTone, withTone, type Glyph, type Tone, type TonedText} from '../../../state/model.ts';
import {selectLive, type LiveModel} from '../live/select.ts';
import {getCurrentTriage, getLockedRevision, isWatchingLock, type ReleaseState} from '../state.ts';
import {
	getHeadlineFinding,
	getSecondsUntilStale,
	getTriageCursor,
	isLockQuestion,
	listTriageLines,
	type TriageLine,
} from './lines.ts';

type ChoiceModel = {
	readonly title: string;
	/** Says whether it is recommended. */
	readonly aside: string;
	readonly risk: TonedText | null;
	readonly isSelected: boolean;
};

export type TriageModel = {
	readonly kind: 'decision';
	/** Null if nothing is known to be wrong, but the release was not seen to be ready. */
	readonly glyph: Glyph | null;
	readonly tone: Tone;
	readonly title: string;
	/** Doubt about the finding, and its position if it is not the first. */
	readonly aside: string;
	/** The countdown while a pending release is being watched. */
	readonly watch: string | null;
	readonly evidence: EvidenceModel;
	readonly isUnfixable: boolean;
	readonly options: readonly ChoiceModel[];
	/** The prerequisites, effect and command of the selected option. */
	readonly detail: readonly string[];
	readonly command: string | null;
	readonly also: readonly ChoiceModel[];
	/** The panes on the right of a wide terminal. */
	readonly side: {
		readonly live: LiveModel | null;
		readonly logTitle: string;
		readonly log: EvidenceModel | null;
	} | null;
};

/** The finding needs about 80 columns, and the resource table 70. */
const minColumnsForSide = 150;

function askAboutLock(state: ReleaseState, now: number): string {
	const {triage, serverTime, serverTimeIsFloor} = state.opened.value!;
	if (triage.lock === null) {
		return 'The uninstall has not finished. Is its Helm client still running?';
	}

	const clock = {time: serverTime, floor: serverTimeIsFloor, at: state.opened.at ?? now};
	const age = formatShortDuration(getServerAgeSeconds(triage.lock.since, clock, now), 'sentence');
	return `Revision ${getLockedRevision(state)} has held the lock for ${age}. Is its Helm client still running?`;
}

function describeWait(state: ReleaseState, now: number): string {
	const {value, at} = state.opened;
	const elapsed = value?.serverTimeIsFloor === false ? (now - (at ?? now)) / 1000 : 0;
	const left = getSecondsUntilStale(state)! - elapsed;
	const deadline = left > 0 ? `in ${formatShortDuration(left, 'sentence')}` : 'by now';
	return `The lock counts as stale ${deadline}. A waiting Helm writes nothing, so silence does not prove that it has stopped.`;
}

const toRow = (section: string, text: string, priority = 0): LabelledRow => ({section, text, priority});

function listHealthRows({log}: ReleaseState, triage: Triage): readonly LabelledRow[] {
	const checks = describeChecks(triage);
	return compact([
		checks !== null && toRow('Checked', checks),
		...triage.unproven.map(text => toRow('Checked', text)),
		log !== null && toRow('Pasted', `The error in ${log.name} is not confirmed. Press Escape for its explanation.`),
	]);
}

function listLeadingRows(state: ReleaseState, triage: Triage, finding: Finding | null): readonly LabelledRow[] {
	const [latest] = triage.match;
	if (latest !== undefined && isLockQuestion(state) && triage.lock !== null) {
		return [toRow('Rollout', `${latest.ready} of ${formatCount(latest.objects, 'resource')} ready`)];
	}

	const isRemark = finding === null || (finding.severity === 'info' && triage.state.name === 'working');
	return isRemark ? listHealthRows(state, triage) : [];
}

function toChoice(state: ReleaseState, line: TriageLine): Omit<ChoiceModel, 'isSelected'> {
	const plain = {aside: '', risk: null};
	switch (line.kind) {
		case 'client-dead': {
			return {...plain, title: 'It has stopped (job canceled, process killed): clear the lock…'};
		}

		case 'upstream': {
			return {...plain, title: `Open ${formatReleaseAddress(line.release)}`};
		}

		case 'finding': {
			return {...plain, title: line.finding.title};
		}

		case 'option': {
			const {id, title, risk, isGuess} = line.option;
			if (id === 'wait' && isLockQuestion(state)) {
				return {...plain, title: 'It is running, or I do not know: wait'};
			}

			const recommendation = line.isRecommended ? '(recommended)' : '';
			return {
				title,
				aside: isGuess === true ? '(a guess)' : recommendation,
				risk: withTone(risk, riskTones[risk]),
			};
		}
	}
}

function describeLine(state: ReleaseState, line: TriageLine | undefined, now: number): readonly string[] {
	if (line?.kind !== 'option') {
		return [];
	}

	const {id, needs, effect} = line.option;
	if (id === 'wait' && isLockQuestion(state)) {
		return [describeWait(state, now)];
	}

	return [...splitNeeds(needs, uiVocabulary).steps.map(step => `Requires ${step}.`), effect];
}

function selectChoices(state: ReleaseState, now: number): Pick<TriageModel, 'options' | 'detail' | 'command' | 'also'> {
	const lines = listTriageLines(state);
	const selected = lines[getTriageCursor(state, lines)];
	const toChoices = (subset: readonly TriageLine[]): readonly ChoiceModel[] =>
		subset.map(line => ({...toChoice(state, line), isSelected: line === selected}));
	return {
		options: toChoices(lines.filter(({kind}) => kind !== 'finding')),
		also: toChoices(lines.filter(({kind}) => kind === 'finding')),
		detail: describeLine(state, selected, now),
		command:
			selected?.kind === 'option' ? (selected.option.command ?? splitNeeds(selected.option.needs).command) : null,
	};
}

const glyphsBySeverity = {critical: 'broken', warning: 'attention', info: null} as const;

/** The most important finding has the icon of the release's state. */
function getHeadlineGlyph(state: ReleaseState, triage: Triage, finding: Finding | null): Glyph | null {
	if (finding?.row === 'operation-in-progress') {
		return 'progress';
	}

	return finding === null || (state.finding ?? 0) === 0
		? stateStyles[triage.state.name].glyph
		: glyphsBySeverity[finding.severity];
}

function selectHeadline(
	state: ReleaseState,
	triage: Triage,
	finding: Finding | null,
	now: number,
): Pick<TriageModel, 'title' | 'aside'> {
	if (finding === null) {
		return {title: `${getHealthVerdict(triage)}.`, aside: ''};
	}

	if (isLockQuestion(state)) {
		return {title: askAboutLock(state, now), aside: ''};
	}

	const index = state.finding ?? 0;
	const {headline, doubt} = getLead(triage, finding);
	const remarks = compact([doubt ?? false, index > 0 && `${index + 1} of ${triage.findings.length}`]);
	return {title: headline, aside: remarks.length === 0 ? '' : `(${remarks.join(', ')})`};
}

/** A pane of its own has room for the log lines that are not prominent, but need not repeat the headline. */
function listLogPaneRows(rows: readonly Row[], {evidence}: Triage, finding: Finding | null): readonly Row[] {
	return rows
		.filter(({section}) => section === 'Log')
		.filter((_, index) => evidence.log[index]!.message !== finding?.quote)
		.map((row, index) => ({...row, priority: Math.min(row.priority, 100 + index)}));
}

/** Returns null until the release has loaded. */
export function selectTriage(state: ReleaseState, context: ScreenContext): TriageModel | null {
	const triage = getCurrentTriage(state, context.now);
	if (triage === null) {
		return null;
	}

	const finding = getHeadlineFinding(state);
	const live = context.size.columns >= minColumnsForSide ? selectLive(state, context) : null;
	const rows = listRows(triage, finding ?? undefined);
	const isElsewhere = ({section}: Row): boolean =>
		(section === 'Log' && live !== null) || (section === 'Impact' && isLockQuestion(state));
	const note = finding === null ? undefined : context.notes.get(finding.row);
	const choices = selectChoices(state, context.now);
	return {
		kind: 'decision',
		...withGlyphTone(getHeadlineGlyph(state, triage, finding)),
		...selectHeadline(state, triage, finding, context.now),
		watch: isWatchingLock(state) ? `${capitalize(state.opened.progress?.what ?? '')}.` : null,
		evidence: toEvidenceModel([
			...(finding === null ? [] : getLead(triage, finding).rows),
			...listLeadingRows(state, triage, finding),
			...rows.filter(row => !isElsewhere(row)),
			...(note === undefined ? [] : getTeamNoteLines(note)).map(text => toRow('Team', text, 1.1)),
		]),
		isUnfixable: finding !== null && finding.severity !== 'info' && finding.options.length === 0,
		...choices,
		side: live && {
			live: live.kind === 'live' ? live : null,
			logTitle: finding?.quote === undefined ? 'Log' : 'Other log lines',
			log: triage.evidence.log.length === 0 ? null : toEvidenceModel(listLogPaneRows(rows, triage, finding)),
		},
	};
}
