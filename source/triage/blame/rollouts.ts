/** Without release records, the previous pod template is the only baseline. */
import type {Release} from '../../helm/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {asMapping, type JsonValue} from '../../shared/json.ts';
import type {Cause} from '../causes/types.ts';
import {isRestart} from '../evidence/edits.ts';
import {listFieldChanges, type ScopedSuspect} from '../evidence/field-changes.ts';
import {getTimeline} from '../evidence/timeline.ts';
import {isSameResource} from '../facts/workloads.ts';
import {listRecentRevisions, maxFailureDelayMs} from '../revisions.ts';
import type {Rollout} from '../timeline-entry.ts';
import type {Facts} from '../types.ts';
import {findLead, getError, noBlame, weighEvidence, type Candidate} from './candidate.ts';
import {describeEntry} from './entries.ts';
import {rankChanges} from './rank.ts';

function blameRollout(
	facts: Facts,
	cause: Cause,
	suspects: readonly ScopedSuspect[],
	rollout: Rollout,
): Candidate | null {
	const {resource, templates, time} = rollout;
	const {kind, namespace, name} = resource;
	const toRelease = (template: JsonValue): Release => ({
		...listRecentRevisions(facts.history)[0]!.release,
		manifest: JSON.stringify({apiVersion: 'apps/v1', kind, metadata: {namespace, name}, ...asMapping(template)}),
	});
	const own = suspects.filter(suspect => isSameResource(suspect.resource, resource));
	const fields = listFieldChanges(facts.redactor, own, toRelease(templates.before), toRelease(templates.after));
	const error = getError(cause);
	const ranked = rankChanges(
		fields.filter(field => !isRestart(field)),
		{...error, text: `${error.text}\n${cause.reason ?? ''}`},
	).filter(({score}) => score > 0 || findLead(facts, cause, time) !== null);
	const changes = ranked.flatMap(({path, confidence, reason}) => {
		// The timeline has an added or removed mapping as one change.
		const shown = rollout.changes.filter(
			item => formatFieldPath(path.slice(0, item.path.length)) === formatFieldPath(item.path),
		);
		const described = describeEntry(facts, {...rollout, source: 'rollout', changes: shown});
		return described.changes.map(change => ({...change, confidence, reason}));
	});
	if (changes.length === 0) {
		return null;
	}

	const weight = weighEvidence(cause, ranked[0]!);
	return {blame: {...noBlame, changes, isByElimination: weight <= 0}, weight, time};
}

export function blameRollouts(facts: Facts, cause: Cause, suspects: readonly ScopedSuspect[]): readonly Candidate[] {
	if (facts.release.standIn === undefined) {
		return [];
	}

	const {since = null, wasHealthy = false} = cause;
	return getTimeline(facts)
		.filter(entry => entry.source === 'rollout')
		.filter(
			({isCurrent, time}) => isCurrent && (time <= (since ?? Infinity) || findLead(facts, cause, time) !== null),
		)
		.filter(({time}) => !wasHealthy || (since ?? facts.now ?? 0) - time <= maxFailureDelayMs)
		.flatMap(rollout => blameRollout(facts, cause, suspects, rollout) ?? []);
}
