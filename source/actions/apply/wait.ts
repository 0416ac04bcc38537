/**
 * Helm 4's watcher gives up at once on a resource whose status is Failed, even if the failure is the one that this
 * operation fixes. The legacy strategy keeps waiting, as Helm 3 does (verified on 4.3.1).
 */
import type {PolicySource} from '../../config/policy.ts';
import {listOwnedPods} from '../../consequences/lookup.ts';
import {isCustomResource} from '../../health/owned-pods.ts';
import {isHelmAtLeast} from '../../helm/command.ts';
import {textAt} from '../../kubernetes/fields.ts';
import {findCondition} from '../../kubernetes/object-fields.ts';
import {formatWorkload, isRolloutKind} from '../../kubernetes/workloads.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {isMapping, type ApiObject} from '../../shared/json.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {ApplyCheck, ApplyFacts} from '../preflight/apply-facts.ts';
import {isPodStuck} from './pods.ts';

/** A StatefulSet has failed while one of its pods crashes or cannot be scheduled, and a Deployment after its deadline. */
const hasFailed = (facts: ApplyFacts, workload: ApiObject): boolean =>
	workload['kind'] === 'StatefulSet'
		? (listOwnedPods(facts.related, workload) ?? []).some(
				pod =>
					isPodStuck(pod, facts) &&
					(textAt(pod, 'status.phase') === 'Running' ||
						findCondition(pod, 'PodScheduled')?.reason === 'Unschedulable'),
			)
		: findCondition(workload, 'Progressing')?.reason === 'ProgressDeadlineExceeded';

const describeEarlyFailure = (facts: ApplyFacts, objects: readonly PlannedObject[]): string | null => {
	const failed = objects
		.filter(object => isRolloutKind(object) && object.wanted !== null)
		.flatMap(({live}) => (isMapping(live) && hasFailed(facts, live) ? [formatWorkload(live)] : []));
	return failed.length > 0 && isHelmAtLeast(facts.helm, 4, 0)
		? `Helm's watcher can give up on the failing pods of ${joinWithAnd(failed)} before they are replaced.`
		: null;
};

const builtIn: PolicySource = {kind: 'built-in', name: null, file: null, line: null, key: null};

/** Switches from the watcher to the legacy strategy if needed, unless a flag asked for the watcher. */
export const adaptWaitStrategy = (facts: ApplyFacts, objects: readonly PlannedObject[]): ApplyFacts => {
	const {value, source} = facts.policy.wait;
	return value === 'watcher' && source.kind !== 'flag' && describeEarlyFailure(facts, objects) !== null
		? {...facts, policy: {...facts.policy, wait: {value: 'legacy', source: builtIn}}}
		: facts;
};

export const describeWaitStrategy = (facts: ApplyFacts, objects: readonly PlannedObject[]): readonly string[] => {
	if (facts.policy.wait.value !== 'legacy' || describeEarlyFailure(facts, objects) === null) {
		return [];
	}

	const hasCustomResources = objects.some(object => isCustomResource(object));
	const note = "Uses --wait=legacy, because Helm's watcher can give up on failing pods.";
	return [hasCustomResources ? `${note} Helm then does not wait for custom resources.` : note];
};

export const checkWaitStrategy: ApplyCheck = (facts, _changes, objects) => {
	const reason = facts.policy.wait.value === 'watcher' ? describeEarlyFailure(facts, objects) : null;
	return reason === null
		? []
		: [
				{
					code: 'pod-stuck',
					message: `${reason} It would then mark the new revision failed.`,
					remedy: 'wait-legacy',
				},
			];
};
