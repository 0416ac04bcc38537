import {wouldRollbackMisplaceResources} from '../../gitops/target-namespace.ts';
import type {FluxFacts} from '../../gitops/types.ts';
import type {History} from '../../release/history/types.ts';
import {isWithinFluxTimeout} from '../../triage/queries.ts';
import type {Facts} from '../../triage/types.ts';
import type {HelmContext} from '../plan/context.ts';
import type {Plan, PlanBlocker} from '../plan/types.ts';
import {type Blocker, toPlanBlocker} from '../plan/blocker.ts';

export const isFluxBlocker = ({code, object}: PlanBlocker): boolean => code === 'owned-elsewhere' && object === 'flux';

/** The Helm CLI has one namespace for records and resources, so it would apply the manifest next to the records. */
export const checkTargetNamespace = ({history: {release}}: {readonly history: History}): readonly Blocker[] =>
	release.targetNamespace === undefined
		? []
		: [
				{
					code: 'record-elsewhere',
					message:
						`Flux stores this release in namespace ${release.namespace} and deploys it to ` +
						`${release.targetNamespace}. The Helm CLI would create or delete resources in ` +
						`${release.namespace} instead. Change the HelmRelease in Git.`,
				},
			];

export const checkRollbackNamespace = (facts: {readonly history: History; readonly to: number}): readonly Blocker[] =>
	wouldRollbackMisplaceResources(facts.history, facts.to) ? checkTargetNamespace(facts) : [];

/** A suspension does not stop a running attempt, whose timeout can be longer than `--stale-after`. */
export const checkRunningAttempt = (facts: Facts, flux: FluxFacts): readonly Blocker[] =>
	facts.lock?.verdict === 'stale' && isWithinFluxTimeout(facts, flux)
		? [
				{
					code: 'lock-not-stale',
					message:
						`helm-controller may still be running revision ${facts.lock.revision}: the timeout of the ` +
						'HelmRelease has not passed.',
					remedy: 'client-dead',
				},
			]
		: [];

export const isSuspendedForRollback = ({gitops}: Pick<HelmContext, 'gitops'>, suspend = false): boolean =>
	Boolean(gitops?.flux) && (suspend || gitops?.flux?.helmRelease.state === 'suspended');

/** With server-side apply, helm-controller owns every field that a rollback changes. */
export const mayTakeFieldsFromFlux = ({reasons}: Plan, facts: Facts, suspend: boolean): boolean =>
	reasons.some(({code}) => code === 'conflict') && isSuspendedForRollback(facts, suspend);

/** Taking a field from anyone else remains the user's decision. */
export function takesOnlyFluxFields({objects}: Plan): boolean {
	const taken = objects.flatMap(({fields}) => fields.filter(field => field.taken));
	return taken.length > 0 && taken.every(({owner}) => owner?.manager === 'helm-controller');
}

/** Replaces the message of the blocker about Flux with one that suspending the HelmRelease resolves. */
export const explainFluxBlocker = <P extends Plan>(plan: P, message: string): P => ({
	...plan,
	reasons: plan.reasons.map(reason => (isFluxBlocker(reason) ? {...reason, message, remedy: 'suspend'} : reason)),
});

export const replaceFluxBlocker = (
	{reasons}: Plan,
	blockers: readonly Blocker[],
	acknowledge: readonly string[],
): readonly PlanBlocker[] => [
	...reasons.filter(reason => !isFluxBlocker(reason)),
	...blockers.map(blocker => toPlanBlocker(blocker, acknowledge)),
];
