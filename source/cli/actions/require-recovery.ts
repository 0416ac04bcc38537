/** `--require-recovery` lets a pipeline fail on an action that ran but did not fix the release. */
import type {ActionOutcome} from '../../actions/action.ts';
import type {GroupOutcome, GroupPlan} from '../../actions/group/types.ts';
import type {Plan} from '../../actions/plan/types.ts';
import {getGroupSupport} from '../../actions/registry.ts';
import {isGroupOutcome} from '../../actions/view/progress.ts';
import {isGroupPlan} from '../../actions/view/summary.ts';

/** A confirmed uninstall leaves nothing to observe. */
function hasRecovered({plan, recheck}: ActionOutcome): boolean {
	return recheck === undefined ? plan.action === 'uninstall' : recheck.verdict === 'recovered';
}

/** Lists the releases whose recovery this run did not observe, including those that a group skipped. */
export function listUnrecoveredReleases(
	plan: Plan | GroupPlan,
	result: ActionOutcome | GroupOutcome | null,
): readonly string[] {
	if (!isGroupPlan(plan)) {
		return result !== null && !isGroupOutcome(result) && hasRecovered(result) ? [] : [plan.release.name];
	}

	const {removesRelease = false} = getGroupSupport(plan.action);
	const outcomes = result !== null && isGroupOutcome(result) ? result.members : [];
	return plan.members
		.map(({release}) => release)
		.filter(release => {
			const outcome = outcomes.find(member => member.release === release)?.outcome ?? null;
			return outcome === null ? !removesRelease : !hasRecovered(outcome);
		});
}
