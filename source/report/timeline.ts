/** Writes triage's timeline as sentences, and adds the response from the journal. */
import {formatAuditResult} from '../audit/entries.ts';
import {capitalize, chainComparisons, formatCount} from '../shared/format.ts';
import {formatApiTimestamp, parseTimestamp} from '../shared/time.ts';
import type {TriagedRelease} from '../triage/pipeline.ts';
import type {TimelineEvent} from '../triage/types.ts';
import type {ReportedAction, ReportedEvent} from './report.ts';

const maxListedChanges = 8;

/** Example: `Revision 4 (failed): image.tag 1.8.3 → 1.9.0; 2 more changes`. */
export function formatEvent({source, release, title, notes, changes, omitted}: TimelineEvent): string {
	const startsWithName = release !== null || ['edit', 'write', 'certificate', 'action'].includes(source);
	const heading = (startsWithName ? title : capitalize(title)) + (notes.length === 0 ? '' : ` (${notes.join(', ')})`);
	const listed = changes.slice(0, maxListedChanges).map(({description}) => description);
	const hidden = changes.length - listed.length + (omitted ?? 0);
	const parts =
		hidden === 0 ? listed : [...listed, formatCount(hidden, listed.length > 0 ? 'more change' : 'change')];
	return parts.length === 0 ? heading : `${heading}: ${parts.join('; ')}`;
}

/** A later state replaces an earlier one's event, unless it no longer compares that revision. */
export function mergeTimelines(states: ReadonlyArray<TriagedRelease | null>): readonly TimelineEvent[] {
	const byState = states.map(state =>
		Map.groupBy(state?.triage.evidence.timeline ?? [], ({time, title}) => `${time} ${title}`),
	);
	const merged = new Map<string, readonly TimelineEvent[]>();
	for (const [key, events] of byState.flatMap(groups => [...groups])) {
		if (!merged.has(key) || events[0]!.omitted !== null) {
			merged.set(key, events);
		}
	}

	return [...merged.values()].flat();
}

/** `stage` orders the events of one second: each action starts, writes its revisions and ends. */
type StagedEvent = {readonly time: number | null; readonly stage: number; readonly event: string};

const stagesPerAction = 3;

function listActionEvents(entry: ReportedAction, index: number): readonly StagedEvent[] {
	const {began, ended, person, action, recheck} = entry;
	const start = index * stagesPerAction;
	return [
		{time: parseTimestamp(began), stage: start, event: `${person ?? 'An unknown user'} started ${action}`},
		{time: parseTimestamp(ended), stage: start + 2, event: `Result of ${action}: ${formatAuditResult(entry)}`},
		...(recheck ? [{time: parseTimestamp(recheck.time), stage: start + 2, event: recheck.summary}] : []),
	].filter(({time}) => time !== null);
}

type Sources = {
	readonly current: TriagedRelease | null;
	readonly earlier: TriagedRelease | null;
	readonly actions: readonly ReportedAction[];
};

/** Oldest first. What has no recorded time, such as a deletion, comes last. */
export function listReportedEvents({current, earlier, actions}: Sources): readonly ReportedEvent[] {
	const getStage = ({release, revision}: TimelineEvent): number => {
		const own = release === null ? (revision ?? 0) : 0;
		return actions.findLastIndex(({scope}) => (scope?.from ?? Infinity) < own) * stagesPerAction + 1;
	};

	const snapshotTime = earlier?.serverTime ?? null;
	const events: readonly StagedEvent[] = [
		// The journal says more about an action than triage's timeline does.
		...mergeTimelines([earlier, current])
			.filter(({source}) => source !== 'action')
			.map(event => ({time: event.time, stage: getStage(event), event: formatEvent(event)})),
		...(snapshotTime === null ? [] : [{time: snapshotTime, stage: -1, event: 'Snapshot taken'}]),
		...actions.flatMap((entry, index) => listActionEvents(entry, index)),
	];
	// Records have whole seconds, and must not sort before the action that created them.
	const getSecond = ({time}: StagedEvent): number => Math.floor((time ?? Number.MAX_SAFE_INTEGER) / 1000);
	return events
		.toSorted((a, b) => chainComparisons(getSecond(a) - getSecond(b), a.stage - b.stage))
		.map(({time, event}) => ({time: formatApiTimestamp(time), event}));
}
