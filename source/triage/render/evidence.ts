import {listFailures} from '../evidence/failing.ts';
import {listLogGroups} from '../evidence/log-groups.ts';
import {listSettings} from '../evidence/settings/settings.ts';
import type {Facts, Finding, ReleaseEvidence} from '../types.ts';
import {renderTimeline} from './timeline.ts';

/** A log in which no two lines are alike has 300 groups. */
const maxLogGroups = 100;

export function renderEvidence(facts: Facts, [finding]: readonly Finding[]): ReleaseEvidence {
	const log = listLogGroups(facts);
	return {
		now: facts.nowIsFloor ? null : facts.now,
		failing: listFailures(facts),
		log: log.slice(0, maxLogGroups),
		omittedLog: Math.max(0, log.length - maxLogGroups),
		timeline: renderTimeline(facts, finding),
		settings: listSettings(facts),
		missing: facts.surroundings?.readErrors ?? [],
	};
}
