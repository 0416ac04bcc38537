import {collectRelated} from '../../consequences/collect.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import type {Consequence, RelatedLookup} from '../../consequences/types.ts';
import {identifyCluster} from '../../session/identity.ts';
import type {Session} from '../../session/types.ts';
import type {Result} from '../../shared/result.ts';
import {getPlanVerdict, type Plan} from '../plan/types.ts';
import {toPlanBlocker} from '../plan/blocker.ts';
import {finishPlanning} from '../preflight/collect.ts';
import {findWritePermissionBlockers} from '../preflight/permissions.ts';
import {listWriteChanges} from './consequences.ts';
import type {WritePlanContext} from '../plan/writes.ts';

/**
 * Identifies the cluster, builds a plan of direct writes, and checks their consequences and permissions.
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
		collectRelated(session.cluster, predict, signal),
		findWritePermissionBlockers(session, draft, signal),
	]);
	const consequences = predict(related);
	const plan = consequences.length === 0 ? draft : build({...context, consequences});
	const reasons = [...plan.reasons, ...denied.map(blocker => toPlanBlocker(blocker, acknowledge))];
	return finishPlanning({...plan, reasons, verdict: getPlanVerdict(reasons)}, signal);
}
