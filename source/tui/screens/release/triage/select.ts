import {getTeamNoteLines} from '../../../../config/types.ts';
import {capitalize} from '../../../../shared/format.ts';
import {formatAge, formatShortDuration} from '../../../../shared/time.ts';
import {
	confidenceLabels,
	describeChanges,
	describeChecks,
	describeOption,
	getHealthVerdict,
	listLastChanges,
} from '../../../../triage/render/view.ts';
import type {Evidence} from '../../../../triage/types.ts';
import {nameKeys} from '../../../keys/name-keys.ts';
import {uiVocabulary} from '../../../keys/vocabulary.ts';
import {advanceAges} from '../../../state/ages.ts';
import {getFindingGlyph} from '../../../state/diagnosis.ts';
import type {LoadedRelease} from '../../../state/effect.ts';
import {getServerAgeSeconds, type ScreenContext} from '../../../state/environment.ts';
import {riskTones, withGlyphTone, withTone, type Glyph, type Tone} from '../../../state/model.ts';
import {buildTable, type TableModel} from '../../../state/table.ts';
import {getResourceIcon, podColumns} from '../live/columns.ts';
import {getTreeTime, selectLive, type LiveModel} from '../live/select.ts';
import {listPods} from '../live/state.ts';
import {getSelectedFinding, isWatchingLock, type ReleaseState} from '../state.ts';
import {getTriageCursor, isLockQuestion, listMissingEvidence, listTriageLines} from './model.ts';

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
	/** The unhealthy pods, on a terminal too narrow for `live`. */
	readonly pods: TableModel | null;
	readonly live: LiveModel | null;
};

function toEvidenceItem({what, where, seen, kind}: Evidence, current: boolean): ItemModel {
	// Sources are hidden when space is short, but the user's own statement must not pass for an observation.
	return kind === 'statement'
		? {text: `${where}: ${what}`, source: '', tone: 'plain', current}
		: {text: seen ? what : `Not checked: ${what}`, source: where, tone: seen ? 'plain' : 'quiet', current};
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

/** The finding needs about 80 columns, and the resource table 70. */
export const minColumnsForLive = 150;

/** One pod stands for all those of a workload with the same status. */
function selectFailingPods(state: ReleaseState, context: ScreenContext): TableModel | null {
	const now = getTreeTime(state, context);
	const groups = Map.groupBy(
		listPods(state.live).filter(({status}) => status === 'failed' || status === 'progressing'),
		({id, label}) => `${id.split(' ', 1)[0]} ${label}`,
	);
	const rows = Array.from(groups.values(), ([node, ...others]) => ({
		node: node!,
		label: node!.name,
		now,
		others: others.length,
	}));
	return rows.length === 0
		? null
		: buildTable(
				[
					...podColumns,
					{title: '', min: 0, cell: ({others}) => withTone(others === 0 ? '' : `+${others} more`, 'quiet')},
				],
				rows,
				({node}) => getResourceIcon(node),
			);
}

function selectResources(state: ReleaseState, context: ScreenContext): Pick<TriageModel, 'pods' | 'live'> {
	const live = context.size.columns >= minColumnsForLive ? selectLive(state, context) : null;
	return live?.kind === 'live' ? {pods: null, live} : {pods: selectFailingPods(state, context), live: null};
}

function askAboutLock(
	{opened}: ReleaseState,
	{triage, serverTime, serverTimeIsFloor}: LoadedRelease,
	now: number,
): string {
	const age = getServerAgeSeconds(
		triage.lock!.since,
		{time: serverTime, floor: serverTimeIsFloor, at: opened.at ?? now},
		now,
	);
	return `Revision ${triage.lock!.revision} has held the lock for ${formatShortDuration(age, 'sentence')}. Is its Helm client still running?`;
}

function selectHealthy(
	state: ReleaseState,
	release: LoadedRelease,
): Omit<TriageModel, 'pods' | 'live' | 'options' | 'detail' | 'command'> {
	const {last, deployed} = release.history.helmView;
	const lastChanges = listLastChanges(release.triage, 6);
	const liveSummary = describeChecks(release.triage);
	const verdict = getHealthVerdict(release.triage);
	const records =
		release.history.revisions.length === 1 ? 'the release record is valid' : 'the release records are valid';
	return {
		kind: 'decision',
		...withGlyphTone(getFindingGlyph(release)),
		title:
			last !== null && last === deployed
				? `${verdict}. Revision ${last} is deployed and ${records}.`
				: `${verdict}: ${records}.`,
		aside: '',
		watch: null,
		impactLabel: 'Health',
		impact: liveSummary === null ? [] : [liveSummary, ...release.triage.unproven],
		changes: lastChanges === null ? describeLastChange(release) : [`${lastChanges.label}:`, ...lastChanges.lines],
		evidence: [
			...listMissingEvidence(state).map(item => toEvidenceItem(item, false)),
			{
				text:
					state.log === null
						? 'Not checked: upgrades that Helm refused. They leave no revision; press ! and paste the error.'
						: `Not confirmed: the error in ${state.log.name}. Press Escape for its explanation.`,
				source: '',
				tone: state.log === null ? 'quiet' : 'attention',
				current: false,
			},
		],
		notes: [],
		avoid: [],
		also: [],
	};
}

function selectOptions(state: ReleaseState): Pick<TriageModel, 'options' | 'detail' | 'command'> {
	const isQuestion = isLockQuestion(state);
	const lines = listTriageLines(state);
	const selected = lines[getTriageCursor(state)];
	const option = selected?.kind === 'option' ? selected.option : null;
	return {
		options: lines
			.filter(line => line.kind === 'option' || line.kind === 'client-dead')
			.map(line => ({
				...(line.kind === 'option'
					? {
							title:
								isQuestion && line.option.id === 'wait'
									? 'It is running, or I do not know: wait'
									: line.option.title,
							risk: line.option.risk,
							tone: riskTones[line.option.risk],
							recommended: line.best,
						}
					: {title: line.title, risk: '', tone: 'plain' as const, recommended: false}),
				current: line === selected,
			})),
		detail:
			option === null
				? []
				: describeOption(isQuestion ? {...option, needs: []} : option, uiVocabulary).map(text =>
						nameKeys(text),
					),
		command: option?.command ?? null,
	};
}

function selectFinding(state: ReleaseState, context: ScreenContext): TriageModel | null {
	const release = state.opened.value;
	const finding = getSelectedFinding(state);
	if (release === null || finding === null) {
		return release === null
			? null
			: {...selectHealthy(state, release), ...selectOptions(state), ...selectResources(state, context)};
	}

	const isQuestion = isLockQuestion(state);
	const lines = listTriageLines(state);
	const selected = lines[getTriageCursor(state)];

	const note = context.notes.get(finding.row);
	const healthy = getHealthVerdict(release.triage) === null ? null : selectHealthy(state, release);
	const position = state.finding === 0 ? [] : [`${state.finding + 1} of ${release.triage.findings.length}`];
	return {
		kind: 'decision',
		...withGlyphTone(getFindingGlyph(release, finding)),
		title: isQuestion ? askAboutLock(state, release, context.now) : finding.title,
		aside: isQuestion ? '' : [confidenceLabels[finding.confidence], ...position].join(', '),
		...selectResources(state, context),
		watch: isWatchingLock(state) ? `${capitalize(state.opened.progress?.what ?? '')}.` : null,
		impactLabel: 'Impact',
		impact: [nameKeys(finding.meaning)],
		changes: describeChanges(finding),
		evidence: lines
			.filter(line => line.kind === 'evidence')
			.map(line => toEvidenceItem(line.evidence, line === selected)),
		notes: note === undefined ? [] : getTeamNoteLines(note),
		...selectOptions(state),
		avoid: finding.avoid,
		also: lines
			.filter(line => line.kind === 'finding')
			.map(line => ({text: line.title, source: '', tone: 'plain', current: line === selected})),
		...(healthy && {
			title: healthy.title,
			aside: position.join(''),
			impactLabel: healthy.impactLabel,
			changes: healthy.changes,
			impact: [...healthy.impact, `Note: ${finding.title}`],
		}),
	};
}

/** Returns null until the release has loaded. */
export function selectTriage(state: ReleaseState, context: ScreenContext): TriageModel | null {
	const model = selectFinding(state, context);
	const {value, at} = state.opened;
	if (model === null || at === null || value?.serverTimeIsFloor !== false) {
		return model;
	}

	const advance = (text: string): string => advanceAges(text, context.now - at);
	const advanceItem = (item: ItemModel): ItemModel => ({...item, text: advance(item.text)});
	return {
		...model,
		title: advance(model.title),
		impact: model.impact.map(text => advance(text)),
		changes: model.changes.map(text => advance(text)),
		evidence: model.evidence.map(item => advanceItem(item)),
		also: model.also.map(item => advanceItem(item)),
	};
}
