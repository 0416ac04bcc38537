import type {ChangePhrase} from '../../diff/revision-changes.ts';
import type {ListedState, TriagedState} from '../../health/release-state.ts';
import {getRevisionVerdict} from '../../health/verdict.ts';
import type {TriagedRelease} from '../../triage/pipeline.ts';
import {describeChecks, getHealthVerdict} from '../../triage/render/view.ts';
import type {Finding, Option, Triage} from '../../triage/types.ts';
import {getTriagedState} from '../../triage/verdict.ts';
import type {Glyph} from './model.ts';

/** What the list, the header and the tabs show of one diagnosis, so that they agree. */

export const glyphsByListedState: Readonly<Record<ListedState, Glyph | null>> = {
	needs: 'broken',
	findings: 'attention',
	running: 'progress',
	fine: 'fine',
	gone: 'gone',
	helm2: 'unreadable',
	ready: null,
	empty: null,
	unchecked: null,
};

const verdictGlyphs = {failing: 'broken', unknown: null, working: 'fine'} as const;

export const getFindingGlyph = ({triage, history}: TriagedRelease, finding?: Finding): Glyph | null =>
	glyphsByListedState[getTriagedState(triage, history, finding)];

export type ChangesByRevision = ReadonlyMap<number | null, readonly ChangePhrase[]>;

/** `requests` is the number of API requests that it took. */
export type Diagnosis = {
	readonly state: TriagedState;
	/** Empty if nothing is wrong. */
	readonly problem: string;
	readonly title: string;
	readonly impact: readonly string[];
	readonly revisions: ReadonlyArray<{
		readonly revision: number | null;
		readonly glyph: Glyph | null;
		readonly created: string | null;
		readonly changes: readonly ChangePhrase[];
	}>;
	readonly option: Pick<Option, 'title' | 'risk'> | null;
	readonly avoid: string | null;
	readonly requests: number;
	/** Its pods were too young to count as working, so the verdict changes with time alone. */
	readonly isProvisional: boolean;
};

/** The list has room for the reason, but not for the name of the workload too. */
const describeDoubt = ({observed, workloads}: Triage): string =>
	observed.status === 'working' ? '' : (workloads.find(({status}) => status !== 'working') ?? observed).reason;

export const previewedRevisions = 5;

/** Keeps only what the list shows, because it holds a diagnosis for every release that was on screen. */
export function summarizeRelease(
	{triage, history}: TriagedRelease,
	changes: ChangesByRevision,
	requests = 0,
): Diagnosis {
	const verdict = getHealthVerdict(triage);
	const finding = verdict === null ? triage.findings[0] : undefined;
	return {
		state: getTriagedState(triage, history),
		problem: finding?.title ?? describeDoubt(triage),
		title: finding?.title ?? `${verdict}.`,
		impact: [
			...(finding === undefined ? [describeChecks(triage) ?? '', ...triage.unproven] : [finding.meaning]),
			...triage.unknown.slice(0, 2).map(({what}) => `Not checked: ${what}`),
		].filter(Boolean),
		revisions: history.revisions
			.slice(0, previewedRevisions)
			.map((item, index) => ({
				revision: item.revision,
				glyph:
					item.status === 'failed'
						? 'broken'
						: verdictGlyphs[getRevisionVerdict(item, index === 0 ? triage.observed : null).status],
				created: item.created,
				changes: changes.get(item.revision) ?? [{text: item.description ?? ''}],
			})),
		option: triage.recommended && {title: triage.recommended.title, risk: triage.recommended.risk},
		avoid: finding?.avoid[0] ?? null,
		requests,
		isProvisional: triage.workloads.some(({isYoung}) => isYoung === true),
	};
}
