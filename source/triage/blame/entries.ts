/** Describes the changes of any timeline entry, riskiest first. */
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatApiTimestamp} from '../../shared/time.ts';
import {formatNames, formatResource, toReference} from '../causes/cause.ts';
import {isRestart, listEditedFields} from '../evidence/edits.ts';
import {formatValue, type SuspectChange} from '../evidence/field-changes.ts';
import {listRecentRevisions} from '../revisions.ts';
import type {EditEntry, RevisionEntry, Rollout, TimelineEntry, Write} from '../timeline-entry.ts';
import type {Change, Facts, ResourceReference} from '../types.ts';
import {listAllChanges, listBreakingChanges} from './breaking-changes.ts';
import {
	describeRevisionChanges,
	formatChangeAge,
	formatChangedLine,
	formatField,
	formatTransition,
} from './describe.ts';
import type {RankedChange} from './rank.ts';
import {rankByRisk} from './risk.ts';

const maxListedChanges = 10;

type EntryChanges = {readonly changes: readonly Change[]; readonly omitted: number};

type Authorship = {readonly time: number | null; readonly author: string; readonly manager: string | null};

function createChange(
	facts: Facts,
	{time, author, manager}: Authorship,
	resource: ResourceReference,
	parts: NonNullable<Change['parts']>,
): Change {
	const timestamp = formatApiTimestamp(time);
	return {
		revision: null,
		manager,
		time: timestamp,
		resource: toReference(resource),
		path: '',
		valuePath: null,
		before: null,
		after: null,
		author,
		age: formatChangeAge(facts, timestamp),
		description: `${parts.subject} ${parts.transition}`,
		parts,
	};
}

export const listEntryFields = ({facts, edits}: EditEntry): readonly SuspectChange[] => {
	const [latest] = listRecentRevisions(facts.history);
	return latest === undefined ? [] : edits.flatMap(edit => listEditedFields(facts, edit, latest.release));
};

/** A guess at who removed a field is no field manager. */
function getAuthorship({time, author, edits: [edit]}: EditEntry): Authorship {
	return {time, author, manager: edit?.blame?.isGuess ? null : (edit?.blame?.manager ?? null)};
}

export function describeEditedField(entry: EditEntry, field: RankedChange): Change {
	const {suspect, path, redacted, edit, confidence, reason} = field;
	const isLine = edit.line !== null && suspect.resource.kind !== 'Secret';
	const change = isLine ? formatChangedLine(field) : formatTransition(redacted);
	const parts = {
		subject: formatField(suspect.resource, path),
		...(path.length === 0 ? {transition: 'deleted', verb: 'deleted'} : {transition: change}),
	};
	return {
		...createChange(entry.facts, getAuthorship(entry), suspect.resource, parts),
		...(entry.release && {release: entry.release}),
		path: formatFieldPath(path),
		before: formatValue(redacted.before),
		after: formatValue(redacted.after),
		confidence,
		reason,
	};
}

function describeEdits(entry: EditEntry): readonly Change[] {
	const restarts = entry.edits
		.filter(edit => isRestart(edit))
		.map(({resource}) =>
			createChange(entry.facts, getAuthorship(entry), resource, {
				subject: formatResource(resource),
				transition: 'restarted',
			}),
		);
	return [...rankByRisk(listEntryFields(entry)).map(field => describeEditedField(entry, field)), ...restarts];
}

function compareRevision({facts, release, revision, baseline}: RevisionEntry): EntryChanges {
	if (baseline === null) {
		return {changes: [], omitted: 0};
	}

	const all = listRecentRevisions(facts.history);
	const [start, end] = [revision, baseline].map(item => all.findIndex(other => other.revision === item.revision));
	const pair = {before: baseline.release, after: revision.release};
	// What a change broke is judged against the live cluster, which only the latest revision describes.
	const ranked = rankByRisk([
		...(start === 0 ? listBreakingChanges(facts, pair) : []),
		...listAllChanges(facts, pair),
	]);
	const listed = ranked.slice(0, maxListedChanges);
	// Either revision may be older than the recent ones.
	const between = start === -1 ? [] : all.slice(start! + 1, end === -1 ? undefined : end);
	const changes =
		listed.length === 0 ? [] : describeRevisionChanges(facts, listed, baseline, [revision, ...between]).changes;
	return {
		changes: changes.map(change => ({...change, ...(release && {release})})),
		omitted: ranked.length - listed.length,
	};
}

const comparisons = new WeakMap<RevisionEntry, EntryChanges>();

/** Compares a revision with the last successful one. Each change names the revision that first made it, even a failed one. */
export function describeRevision(entry: RevisionEntry): EntryChanges {
	const comparison = comparisons.get(entry) ?? compareRevision(entry);
	comparisons.set(entry, comparison);
	return comparison;
}

/** A field manager has one time for all of its fields, so which of them it changed last is not known. */
function describeWrite(facts: Facts, write: Write): Change {
	const fields = write.paths
		.filter(([, field]) => typeof field === 'string')
		.map(path => formatFieldPath(path.slice(1, 2)));
	const owned = fields.length === 0 ? '' : ` (it manages ${formatNames(fields)})`;
	const parts = {
		subject: formatResource(write.resource),
		transition: write.isCreation ? 'created' : `written${owned}`,
		verb: write.isCreation ? 'created' : 'wrote',
	};
	return {...createChange(facts, write, write.resource, parts), confidence: 'likely'};
}

const describeRollout = (facts: Facts, {time, resource, changes}: Rollout): readonly Change[] =>
	changes
		.toSorted((a, b) => Number(a.path.includes('metadata')) - Number(b.path.includes('metadata')))
		.map(field => {
			const parts = isRestart(field)
				? {subject: formatResource(resource), transition: 'restarted'}
				: {subject: formatField(resource, field.path), transition: formatTransition(field)};
			return {
				...createChange(facts, {time, author: 'Rollout', manager: null}, resource, parts),
				path: formatFieldPath(field.path),
				before: formatValue(field.before),
				after: formatValue(field.after),
			};
		});

export function describeEntry(facts: Facts, entry: TimelineEntry): EntryChanges {
	const limit = (changes: readonly Change[]): EntryChanges => ({
		changes: changes.slice(0, maxListedChanges),
		omitted: Math.max(0, changes.length - maxListedChanges),
	});
	switch (entry.source) {
		case 'revision': {
			return describeRevision(entry);
		}

		case 'edit': {
			return limit(describeEdits(entry));
		}

		case 'write': {
			return limit([describeWrite(facts, entry)]);
		}

		case 'rollout': {
			return limit(describeRollout(facts, entry));
		}

		case 'sync':
		case 'pod':
		case 'node':
		case 'certificate':
		case 'action': {
			return limit([]);
		}
	}
}
