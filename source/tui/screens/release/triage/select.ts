import {getTeamNoteLines} from '../../../../config/types.ts';
import {capitalize} from '../../../../shared/format.ts';
import {formatAge} from '../../../../shared/time.ts';
import {
	confidenceLabels,
	describeChanges,
	describeChecks,
	describeOption,
	getHealthVerdict,
	isSeenReady,
} from '../../../../triage/render/view.ts';
import type {Evidence, Finding} from '../../../../triage/types.ts';
import type {LoadedRelease} from '../../../state/effect.ts';
import type {ScreenContext} from '../../../state/environment.ts';
import {riskTones, withGlyphTone, type Glyph, type Tone} from '../../../state/model.ts';
import {isWatchingLock, type ReleaseState} from '../state.ts';
import {getSelectedFinding, getTriageCursor, listMissingEvidence, listTriageLines} from './model.ts';

type ItemModel = {readonly text: string; readonly source: string; readonly tone: Tone; readonly current: boolean};

export type TriageModel = {
	readonly kind: 'decision';
	/** Null if nothing is known to be wrong, but the release was not seen to be ready. */
	readonly glyph: Glyph | null;
	readonly tone: Tone;
	readonly title: string;
	/** The position of a finding other than the first, and the confidence. */
	readonly aside: string;
	/** The countdown while a pending release is being watched. */
	readonly watch: string | null;
	readonly impactLabel: string;
	readonly impact: readonly string[];
	readonly changes: readonly string[];
	readonly evidence: readonly ItemModel[];
	readonly notes: readonly string[];
	readonly options: ReadonlyArray<{
		readonly title: string;
		readonly risk: string;
		readonly tone: Tone;
		readonly recommended: boolean;
		readonly current: boolean;
	}>;
	/** The description and command of the selected option. */
	readonly detail: readonly string[];
	readonly command: string | null;
	readonly avoid: readonly string[];
	readonly also: readonly ItemModel[];
};

const severityGlyphs = {critical: 'broken', warning: 'attention'} as const;

function toEvidenceItem({what, where, seen, kind}: Evidence, current: boolean): ItemModel {
	// Sources are hidden when space is short, but the user's own statement must not pass for an observation.
	return kind === 'statement'
		? {text: `${where}: ${what}`, source: '', tone: 'plain', current}
		: {text: seen ? what : `Not checked: ${what}`, source: where, tone: seen ? 'plain' : 'quiet', current};
}

const getHealthyGlyph = ({triage}: LoadedRelease): Glyph | null => (isSeenReady(triage) ? 'fine' : null);

/** An informational finding takes its icon from the release state: in progress, uninstalled or healthy. */
function getFindingGlyph({severity, confidence}: Finding, release: LoadedRelease): Glyph | null {
	if (severity !== 'info') {
		return confidence === 'cannot-tell' ? 'attention' : severityGlyphs[severity];
	}

	if (release.triage.verdict === 'held') {
		return 'progress';
	}

	return release.history.revisions[0]?.status === 'uninstalled' ? 'gone' : getHealthyGlyph(release);
}

function describeLastChange({history, serverTime}: LoadedRelease): readonly string[] {
	const {revision, created, description, chart, chartVersion} = history.revisions[0] ?? {};
	if (typeof created !== 'string' || serverTime === null) {
		return [];
	}

	const parts = [description, typeof chart === 'string' && `chart ${chart} ${chartVersion ?? ''}`].filter(Boolean);
	return [
		`Revision ${revision ?? '·'}, ${formatAge(Date.parse(created), serverTime, 'sentence')}: ${parts.join(', ')}`,
	];
}

function selectHealthy(state: ReleaseState, release: LoadedRelease): TriageModel {
	const {last, deployed} = release.history.believed;
	const liveSummary = describeChecks(release.triage);
	const verdict = getHealthVerdict(release.triage);
	const records =
		release.history.revisions.length === 1 ? 'the release record is valid' : 'the release records are valid';
	return {
		kind: 'decision',
		...withGlyphTone(getHealthyGlyph(release)),
		title:
			last !== null && last === deployed
				? `${verdict}. Revision ${last} is deployed and ${records}.`
				: `${verdict}: ${records}.`,
		aside: '',
		watch: null,
		impactLabel: 'Health',
		impact: liveSummary === null ? [] : [liveSummary, ...release.triage.unproven],
		changes: describeLastChange(release),
		evidence: listMissingEvidence(state).map(item => toEvidenceItem(item, false)),
		notes: [],
		options: [],
		detail: [],
		command: null,
		avoid: [],
		also: [],
	};
}

/** Returns null until the release has loaded. */
export function selectTriage(state: ReleaseState, {notes}: Pick<ScreenContext, 'notes'>): TriageModel | null {
	const release = state.opened.value;
	const finding = getSelectedFinding(state);
	if (release === null || finding === null) {
		return release === null ? null : selectHealthy(state, release);
	}

	const lines = listTriageLines(state);
	const selected = lines[getTriageCursor(state)];
	const option = selected?.kind === 'option' ? selected.option : null;
	const note = notes.get(finding.row);
	const healthy = getHealthVerdict(release.triage) === null ? null : selectHealthy(state, release);
	const position = state.finding === 0 ? [] : [`${state.finding + 1} of ${release.triage.findings.length}`];
	return {
		kind: 'decision',
		...withGlyphTone(getFindingGlyph(finding, release)),
		title: finding.title,
		aside: [...position, confidenceLabels[finding.confidence]].join(', '),
		watch: isWatchingLock(state) ? `${capitalize(state.opened.progress?.what ?? '')}.` : null,
		impactLabel: 'Impact',
		impact: [finding.meaning],
		changes: describeChanges(finding),
		evidence: lines
			.filter(line => line.kind === 'evidence')
			.map(line => toEvidenceItem(line.evidence, line === selected)),
		notes: note === undefined ? [] : getTeamNoteLines(note),
		options: lines
			.filter(line => line.kind === 'option')
			.map(line => ({
				title: line.option.title,
				risk: line.option.risk,
				tone: riskTones[line.option.risk],
				recommended: line.best,
				current: line === selected,
			})),
		detail: option === null ? [] : describeOption(option),
		command: option?.command ?? null,
		avoid: finding.avoid,
		also: lines
			.filter(line => line.kind === 'finding')
			.map(line => ({text: line.title, source: '', tone: 'plain', current: line === selected})),
		...(healthy && {
			title: healthy.title,
			aside: position.join(''),
			impactLabel: healthy.impactLabel,
			impact: [...healthy.impact, `Note: ${finding.title}`],
		}),
	};
}
