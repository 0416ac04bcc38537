/** Gives each timeline entry its title and changes, and marks what is blamed and where the failure began. */
import {formatSync} from '../../gitops/syncs.ts';
import type {Hook} from '../../helm/types.ts';
import {formatReleaseAddress} from '../../release/address.ts';
import {getRollbackTarget} from '../../release/history/revisions.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {describeEntry} from '../blame/entries.ts';
import {formatNames, formatResource} from '../causes/cause.ts';
import {getFailurePaths} from '../evidence/failing.ts';
import {findSymptomOf, listSymptoms, type Onset} from '../evidence/symptoms.ts';
import {getTimeline} from '../evidence/timeline.ts';
import {findStartedHooks} from '../facts/hook-runs.ts';
import type {RevisionEntry, TimelineEntry} from '../timeline-entry.ts';
import type {Change, Facts, Finding, TimelineEvent} from '../types.ts';

/** Comparing manifests is slow for a large chart, so older revisions are listed without their changes. */
const maxComparedRevisions = 3;

const isTest = ({events}: Hook): boolean => events.some(event => event.startsWith('test'));

const runsPods = (hook: Hook): boolean => ['Job', 'Pod'].includes(hook.kind) && !isTest(hook);

function describeHooks({facts, revision, baseline}: RevisionEntry): readonly string[] {
	const {hooks} = revision.release;
	const started = findStartedHooks(
		facts.history,
		revision.revision,
		hooks.flatMap(({events}) => events),
	);
	const earlier = baseline?.release.hooks ?? hooks;
	const isIn = (others: readonly Hook[], hook: Hook): boolean =>
		others.some(({kind, name}) => kind === hook.kind && name === hook.name);
	const groups = {
		failed: started.filter(({lastRun}) => lastRun.phase === 'Failed'),
		ran: started.filter(hook => hook.lastRun.phase === 'Succeeded' && runsPods(hook)),
		started: started.filter(hook => !['Failed', 'Succeeded'].includes(hook.lastRun.phase) && runsPods(hook)),
		'added, but not run': hooks.filter(hook => !started.includes(hook) && !isIn(earlier, hook) && !isTest(hook)),
		removed: earlier.filter(
			hook => runsPods(hook) && !isIn(hooks, hook) && !hooks.some(({path}) => path === hook.path),
		),
	};
	return Object.entries(groups)
		.filter(([, items]) => items.length > 0)
		.map(([outcome, items]) => `hook ${formatNames(items.map(hook => formatResource(hook)))} ${outcome}`);
}

function listRevisionNotes(entry: RevisionEntry): readonly string[] {
	const {revision, release} = entry.revision;
	const target = getRollbackTarget(revision);
	const [before, after] = [entry.baseline?.release.chart.version, release.chart.version];
	const isUnfinished = revision.status !== 'deployed' && revision.status !== 'superseded';
	return [
		revision.revision === 1 && 'install',
		target !== null && `rollback to revision ${target}`,
		isUnfinished && revision.status,
		!isUnfinished && revision.completed === false && 'did not succeed',
		before !== undefined && before !== after && `chart ${before} → ${after}`,
		...describeHooks(entry),
	].filter(note => typeof note === 'string');
}

function listNotes(entry: TimelineEntry): readonly string[] {
	if (entry.source === 'revision') {
		return listRevisionNotes(entry);
	}

	return entry.source === 'edit' && entry.edits[0]!.blame?.isGuess ? ['removals are not recorded'] : [];
}

function formatTitle(entry: TimelineEntry): string {
	const owner = 'release' in entry && entry.release !== null ? `${formatReleaseAddress(entry.release)} ` : '';
	switch (entry.source) {
		case 'revision': {
			return `${owner}revision ${entry.revision.revision.revision}`;
		}

		case 'edit':
		case 'write': {
			return owner + entry.author;
		}

		case 'sync':
		case 'rollout': {
			return entry.sync === undefined ? 'rollout' : formatSync(entry.sync);
		}

		case 'pod': {
			return `pod ${entry.subject} created`;
		}

		case 'node': {
			return `${formatResource(entry.resource!)} ${entry.subject}`;
		}

		case 'certificate': {
			return `${entry.subject} in ${formatResource(entry.resource!)} expired`;
		}

		case 'action': {
			return `helm-triage ${entry.subject}: ${entry.result}`;
		}
	}
}

function isFromEntry(entry: TimelineEntry, change: Change): boolean {
	const release = 'release' in entry ? entry.release : null;
	if (release?.name !== change.release?.name || release?.namespace !== change.release?.namespace) {
		return false;
	}

	if (entry.source === 'revision') {
		return change.revision === entry.revision.revision.revision;
	}

	return change.revision === null && parseTimestamp(change.time) === entry.time;
}

const isSameField = (a: Change, b: Change): boolean =>
	formatResource(a.resource) === formatResource(b.resource) && a.path === b.path;

function toEvent(facts: Facts, entry: TimelineEntry, blamed: readonly Change[], isCompared: boolean): TimelineEvent {
	const described = isCompared ? describeEntry(facts, entry) : null;
	const all = (described?.changes ?? []).filter(change => entry.source !== 'revision' || isFromEntry(entry, change));
	const touched = new Set(
		entry.source === 'edit'
			? entry.edits.map(({resource}) => formatResource(resource))
			: all.map(({resource}) => formatResource(resource)),
	);
	// Several entries can have the same second.
	const own = blamed.filter(
		change =>
			isFromEntry(entry, change) &&
			(entry.source === 'revision' || touched.has(formatResource(change.resource))) &&
			(entry.source !== 'edit' || change.author === entry.author),
	);
	const changes = [
		...own.map(change => ({...change, isBlamed: true})),
		...all
			.filter(change => !own.some(other => isSameField(other, change)))
			.map(change => ({...change, isBlamed: false})),
	];
	return {
		time: entry.time,
		source: entry.source,
		release: 'release' in entry ? entry.release : null,
		revision: entry.source === 'revision' ? entry.revision.revision.revision : null,
		title: formatTitle(entry),
		notes: listNotes(entry),
		// One value is often rendered into several fields.
		changes: Array.from(Map.groupBy(changes, ({description}) => description).values(), ([change]) => change!),
		omitted: described?.omitted ?? null,
	};
}

const onsetTitles: Readonly<Record<Onset['kind'], string>> = {
	'first-error': 'first error',
	'earlier-error': 'oldest error in the part of the log that was read',
	'pod-created': 'failing pod created',
	'pod-unready': 'pod became unready',
};

/** Marks the failure of the finding's workload, or else of the deepest one. */
function markFailure(facts: Facts, finding: Finding | undefined): readonly TimelineEvent[] {
	const paths = getFailurePaths(facts);
	const [deepest] = listSymptoms(facts).toSorted(
		(a, b) => paths.get(b.workload)!.length - paths.get(a.workload)!.length,
	);
	const onset = ((finding?.cause && findSymptomOf(facts, finding.cause.resource)) ?? deepest)?.onset;
	if (!onset || finding === undefined || finding.severity === 'info') {
		return [];
	}

	const title = onsetTitles[onset.kind];
	return [
		{time: onset.time, source: 'failure', release: null, revision: null, title, notes: [], changes: [], omitted: 0},
	];
}

/** Oldest first. `finding` is the most important one. */
export function renderTimeline(facts: Facts, finding: Finding | undefined): readonly TimelineEvent[] {
	const entries = getTimeline(facts);
	const revisions = Map.groupBy(
		entries.filter(entry => entry.source === 'revision'),
		({release}) => release,
	);
	const events = entries.map(entry => {
		const isCompared =
			entry.source !== 'revision' || revisions.get(entry.release)!.indexOf(entry) < maxComparedRevisions;
		return toEvent(facts, entry, finding?.changes ?? [], isCompared);
	});
	const getTime = ({time, source}: TimelineEvent): number =>
		time ?? (source === 'edit' ? Number.MAX_SAFE_INTEGER : 0);
	const marks = markFailure(facts, finding);
	const isMarked = ({source, time}: TimelineEvent): boolean => source === 'pod' && time === marks[0]?.time;
	return [...events.filter(event => !isMarked(event)).toReversed(), ...marks].toSorted(
		(a, b) => getTime(a) - getTime(b),
	);
}
