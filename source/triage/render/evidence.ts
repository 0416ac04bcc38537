import {compact} from '../../shared/compact.ts';
import {listFailures} from '../evidence/failing.ts';
import {listLogGroups} from '../evidence/log-groups.ts';
import {listSettings} from '../evidence/settings/settings.ts';
import {getTimeline} from '../evidence/timeline.ts';
import type {Facts, Finding, ReleaseEvidence} from '../types.ts';
import {renderTimeline} from './timeline.ts';

/** A log in which no two lines are alike has 300 groups. */
const maxLogGroups = 100;

/** What `managedFields` cannot tell about the edits in the timeline. */
function listUnrecorded(facts: Facts): ReleaseEvidence['missing'] {
	const entries = getTimeline(facts).filter(entry => entry.source === 'edit');
	const hasRemoval = entries.some(({edits}) => edits.some(({blame}) => blame === null || blame.isGuess));
	const hasSharedTime = entries.some(({edits, time}) => time !== null && edits.length > 1);
	return compact([
		hasRemoval && 'who removed a field or resource, and when: managedFields does not record removals',
		hasSharedTime && 'when each field was edited: managedFields has only the last write of each manager',
	]).map(what => ({what, verb: null}));
}

export function renderEvidence(facts: Facts, [finding]: readonly Finding[]): ReleaseEvidence {
	const log = listLogGroups(facts);
	return {
		now: facts.nowIsFloor ? null : facts.now,
		failing: listFailures(facts),
		log: log.slice(0, maxLogGroups),
		omittedLog: Math.max(0, log.length - maxLogGroups),
		timeline: renderTimeline(facts, finding),
		settings: listSettings(facts),
		missing: [...(facts.surroundings?.readErrors ?? []), ...listUnrecorded(facts)],
	};
}
