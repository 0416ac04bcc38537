import {createChangeSearch} from '../../source/triage/blame/search.ts';
import {detectCauses} from '../../source/triage/detect/registry.ts';
import type {Facts} from '../../source/triage/types.ts';

/** Returns what the detectors report for one rule, before it is linked with other causes. */
export function detectState(id: string, given: Facts) {
	const cause = detectCauses(given, createChangeSearch(given)).find(
		({rule, isReleaseState}) => rule === id && isReleaseState,
	);
	return cause
		? {
				...cause,
				row: cause.rule,
				title: `${cause.summary}.`,
				meaning: cause.impact.summary,
				options: cause.fixes,
				avoid: [cause.rollbackWarning ?? [], cause.avoid ?? []].flat(),
			}
		: null;
}
