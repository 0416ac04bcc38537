import {collectRelated} from '../../consequences/collect.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import type {Consequence, RelatedLookup} from '../../consequences/types.ts';
import {isRolloutKind} from '../../kubernetes/workloads.ts';
import {identifyCluster} from '../../session/identity.ts';
import type {Session} from '../../session/types.ts';
import {asMapping} from '../../shared/json.ts';
import type {Result} from '../../shared/result.ts';
import {predictRollout} from '../plan/rollout.ts';
import {getPlanVerdict, type Plan, type PlannedObject, type PlannedRollout} from '../plan/types.ts';
import {toPlanBlocker} from '../plan/blocker.ts';
import {finishPlanning} from '../preflight/collect.ts';
import {findWriteBlockers} from '../preflight/permissions.ts';
import {listWriteChanges} from './consequences.ts';
import type {WritePlanContext} from '../plan/writes.ts';

const listRollouts = (objects: readonly PlannedObject[], related: RelatedLookup): readonly PlannedRollout[] =>
	objects.flatMap(({change, live, predicted, fields, ...type}) =>
		change === 'patch' &&
		isRolloutKind(type) &&
		predicted !== undefined &&
		fields.some(({path}) => path[0] === 'spec')
			? [predictRollout(related, asMapping(live), predicted)]
			: [],
	);

/**
 * Identifies the cluster, builds a plan of direct writes, dry-runs them, and predicts their consequences
 * and rollouts.
 */
export async function planWrites<P extends Plan>(
	session: Session,
	{history, acknowledge}: Pick<WritePlanContext, 'history' | 'acknowledge'>,
	build: (context: WritePlanContext) => P,
	signal: AbortSignal,
): Promise<Result<P>> {
	const {backend, readOnly, config, location} = session;
	const cluster = await identifyCluster(session, history.release.namespace ?? location.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const context = {history, acknowledge, cluster: cluster.value, protection: config.protection, backend, readOnly};
	const draft = build(context);
	const predict = (lookup: RelatedLookup): readonly Consequence[] =>
		predictConsequences(listWriteChanges(draft.steps, lookup), lookup, history);
	const [related, denied] = await Promise.all([
		collectRelated(session.cluster, lookup => [predict(lookup), listRollouts(draft.objects, lookup)], signal),
		findWriteBlockers(session, draft, signal),
	]);
	const consequences = predict(related);
	const plan = consequences.length === 0 ? draft : build({...context, consequences});
	const reasons = [...plan.reasons, ...denied.map(blocker => toPlanBlocker(blocker, acknowledge))];
	const rollouts = listRollouts(plan.objects, related);
	return finishPlanning(
		{...plan, ...(rollouts.length > 0 && {rollouts}), reasons, verdict: getPlanVerdict(reasons)},
		signal,
	);
}
