import {createChangeSearch} from './blame/search.ts';
import {detectCauses} from './detect/registry.ts';
import type {Cause, Detector} from './causes/types.ts';
import {linkCauses} from './link/link.ts';
import {rankDiagnoses} from './link/rank.ts';
import type {Preflight} from './recommend/preflight.ts';
import {recommend} from './recommend/recommend.ts';
import {renderTriage} from './render/triage.ts';
import type {Facts, Triage} from './types.ts';

/**
 * Takes collected facts through the stages detect, link, blame, recommend and render. It is pure, so the UI, the
 * `triage` command and reports always agree. Pass `detect` to run one detector instead of all.
 */
export function triage(facts: Facts, check?: Preflight, detect: Detector = detectCauses): Triage {
	const search = createChangeSearch(facts);
	const isManualEdit = (cause: Cause): boolean => search.blameCause(cause).edits.length > 0;
	const diagnoses = linkCauses(facts, detect(facts, search), isManualEdit).map(problem => {
		const {root} = problem;
		const blame = root.isReleaseState ? null : search.blameCause(root);
		return {
			...problem,
			changes: root.changes ?? (blame === null || blame.isRoutine ? [] : blame.changes),
			advice: recommend(facts, problem, blame, check),
		};
	});
	return renderTriage(facts, rankDiagnoses(facts, diagnoses), check);
}
