/** Ranks the manual edits of the fields that can cause a failure. */
import {formatFieldPath, type FieldPath} from '../../shared/field-path.ts';
import type {Cause, Suspect} from '../causes/types.ts';
import {isRestart} from '../evidence/edits.ts';
import {touches, type ScopedSuspect} from '../evidence/field-changes.ts';
import {getTimeline} from '../evidence/timeline.ts';
import {isSameResource} from '../facts/workloads.ts';
import type {EditEntry, ManualEdit} from '../timeline-entry.ts';
import type {Facts, Change} from '../types.ts';
import {findLead, getError, noBlame, weighEvidence, type Candidate} from './candidate.ts';
import {describeEditedField, listEntryFields, describeEntry} from './entries.ts';
import {rankChanges} from './rank.ts';

export function blameEdits(facts: Facts, cause: Cause, suspects: readonly ScopedSuspect[]): Candidate | null {
	const error = getError(cause);
	const findSuspect = ({resource, path}: ManualEdit): ScopedSuspect | undefined =>
		suspects.find(suspect => isSameResource(suspect.resource, resource) && touches(suspect, path, resource.live));
	const fields = getTimeline(facts)
		.filter(entry => entry.source === 'edit')
		.filter(
			({release, time}) =>
				release === null && ((time ?? 0) <= (cause.since ?? Infinity) || findLead(facts, cause, time) !== null),
		)
		.flatMap(entry =>
			entry.edits.flatMap(edit => {
				const suspect = isRestart(edit) ? undefined : findSuspect(edit);
				// A suspect without a relation is a field that the detector named.
				return (suspect ? listEntryFields({...entry, edits: [edit]}) : []).map(field => ({
					...field,
					...(suspect!.relation === undefined && {suspect: {resource: field.suspect.resource}}),
					origin: {entry, edit},
				}));
			}),
		);
	const all = rankChanges(fields, {...error, text: `${error.text}\n${cause.reason ?? ''}`});
	const hasNoClue = all.every(({score}) => score <= 0);
	const ranked = all.filter(({score, origin}) =>
		hasNoClue ? findLead(facts, cause, origin.entry.time) !== null : score > 0,
	);
	const [best] = ranked;
	if (best === undefined) {
		return null;
	}

	const weight = weighEvidence(cause, best);
	const describeByTime = ({time}: EditEntry) =>
		({
			confidence: 'cannot-tell',
			reason: findLead(facts, cause, time) === null ? '' : 'it came just before the failure',
		}) as const;
	const changes = ranked.map(field => {
		const {entry} = field.origin;
		return describeEditedField(entry, weight > 0 ? field : {...field, ...describeByTime(entry)});
	});
	const isRoutine = hasNoClue && weight <= 0;
	const edits = [...new Set(ranked.map(({origin}) => origin.edit))];
	return {
		blame: {...noBlame, changes, edits, isByElimination: weight <= 0, isRoutine},
		weight,
		time: best.origin.entry.time,
	};
}

/** Helm merges a variable or volume with the live one of that name, so a field that was added by hand can make it invalid. */
export function listMergedEdits(facts: Facts, rejected: Suspect): readonly Change[] {
	const getEntry = (path: FieldPath): string | undefined =>
		/^.*\.(?:env|volumes)\[[^\]]+\]/u.exec(formatFieldPath(path))?.[0];
	const isMerged = ({resource, path, change}: ManualEdit): boolean =>
		change === 'added' &&
		isSameResource(resource, rejected.resource) &&
		getEntry(path) !== undefined &&
		resource.changes.some(
			other => getEntry(other.path) === getEntry(path) && touches(rejected, other.path, resource.live),
		);
	return getTimeline(facts)
		.filter(entry => entry.source === 'edit')
		.flatMap(entry => describeEntry(facts, {...entry, edits: entry.edits.filter(edit => isMerged(edit))}).changes)
		.map(change => ({...change, confidence: 'likely', reason: 'Helm merges it with the rejected field'}));
}
