/** What the CLI and the terminal UI show of a diagnosis. They only lay it out. */
import {formatCount} from '../../shared/format.ts';
import type {Vocabulary} from '../../shared/vocabulary.ts';
import {formatChange} from '../changes.ts';
import {supportingRuleIds} from '../link/rank.ts';
import {formatNeeds} from '../prerequisites.ts';
import type {Finding, Option, Triage} from '../types.ts';

type Section = {readonly label: string; readonly lines: readonly string[]};

export const confidenceLabels = {certain: 'certain', likely: 'likely', 'cannot-tell': 'uncertain'} as const;

/** Summarizes live state for the one-line output of a healthy release. Returns null if live resources were not read. */
export const formatLiveSummary = ({live, release}: Pick<Triage, 'live' | 'release'>): string | null => {
	if (live === null || live.objects === 0) {
		return null;
	}

	const {objects, ready, unread, differs, folded, added} = live;
	if (release.standIn !== undefined) {
		return `${ready} of ${formatCount(objects, 'resource')} ready${unread === 0 ? '' : `, ${unread} not read`}`;
	}

	const defaults = folded === 0 ? '' : ` (${folded} ${folded === 1 ? 'default' : 'defaults'} ignored)`;
	return (
		`${ready} of ${objects} ${objects === 1 ? 'resource' : 'resources'} ready, ` +
		(unread === 0 ? '' : `${unread} not read, `) +
		(differs === 0 ? `no ${unread === 0 ? '' : 'known '}drift${defaults}` : `${differs} drifted`) +
		(added === 0 ? '' : `, ${added} added outside Helm`)
	);
};

export function describeChecks(triage: Triage): string | null {
	const summary = formatLiveSummary(triage);
	if (summary === null && triage.release.standIn !== undefined) {
		return triage.checked.join(', ');
	}

	const isUninstalled = triage.findings[0]?.row === 'uninstalled-kept';
	return summary === null || isUninstalled ? null : [summary, ...triage.checked].join(', ');
}

/** Even a note, a recent change or a failing neighbor may be the problem that the user is looking for. */
export function hasLead({findings, lastUpgrade, evidence: {failing, timeline, settings}}: Triage): boolean {
	return (
		lastUpgrade !== null ||
		[findings, failing, settings].some(({length}) => length > 0) ||
		timeline.some(({source}) => source !== 'revision' && source !== 'action')
	);
}

/** Returns null if a finding deserves the headline. */
export function getHealthVerdict(triage: Triage): string | null {
	if (triage.findings.some(({isNote}) => !isNote)) {
		return null;
	}

	if (triage.observed.status !== 'working') {
		return 'No problem found so far';
	}

	return hasLead(triage) ? 'No failure found' : 'Nothing to do';
}

/** Symptoms and context appear only in the full output. */
export const isListed = ({row, symptomOf}: Finding): boolean =>
	symptomOf === undefined && !supportingRuleIds.includes(row);

const maxSummarizedChanges = 3;

/** Lists the blamed changes, likeliest first. One value is often rendered into several fields. */
export function describeChanges({changes = []}: Finding, limit = maxSummarizedChanges): readonly string[] {
	const lines = Array.from(
		Map.groupBy(changes, change => formatChange(change)),
		([summary, [change]]) => {
			const {confidence, reason} = change!;
			const note = confidence === 'likely' ? reason : 'only a candidate';
			return note && (confidence ?? 'certain') !== 'certain' ? `${summary} (${note})` : summary;
		},
	);
	return lines.length > limit ? [...lines.slice(0, limit - 1), `${lines.length - limit + 1} more changes`] : lines;
}

export type OptionView = Option & {readonly isRecommended: boolean; readonly heading: string};

/** The recommended option comes first. */
export function listOptions({options, recommended}: Pick<Finding, 'options' | 'recommended'>): readonly OptionView[] {
	const best = options.find(({id}) => id === recommended);
	return options
		.toSorted((a, b) => Number(b === best) - Number(a === best))
		.map(option => ({
			...option,
			isRecommended: option === best,
			heading: `${option.title} (risk ${option.risk}${option === best ? `, ${option.isGuess ? 'a guess' : 'recommended'}` : ''})`,
		}));
}

export const describeOption = ({needs, effect, undo}: Option, vocabulary: Vocabulary): readonly string[] => [
	...(needs.length === 0 ? [] : [`Requires ${formatNeeds(needs, vocabulary)}.`]),
	effect,
	`Undo: ${undo}`,
];

/** The changes and evidence of a finding in full. */
export function listFindingSections(finding: Finding): readonly Section[] {
	const listEvidence = (isSeen: boolean): readonly string[] =>
		finding.evidence.filter(({seen}) => seen === isSeen).map(({what, where}) => `${what} (${where})`);
	return [
		{label: 'Changed', lines: describeChanges(finding, Infinity)},
		{label: 'Evidence', lines: listEvidence(true)},
		{label: 'Not checked', lines: listEvidence(false)},
	];
}
