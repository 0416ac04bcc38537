/** Nothing can be created in a terminating namespace (verified on Kubernetes 1.37.2). */
import {findErrorCause} from '../../../explain/causes.ts';
import {uniqueBy} from '../../../shared/compact.ts';
import {formatResource, reportState} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Detector} from '../../causes/types.ts';
import type {ClusterContext} from '../../collect/cluster-conditions.ts';
import {buildUpgradeOption, buildWaitOption} from '../../options/options.ts';
import {isThirdPartyFinalizer} from '../../owners.ts';
import type {Facts} from '../../types.ts';
import {
	buildTerminatingEvidence,
	describeFinalizerWait,
	finalizerWarning,
	findTerminatingResources,
} from '../foreign-resources.ts';
import {buildFailureEvidence, findOperationFailure, linkFailure, type FailureDetails} from '../operations/failure.ts';
import {buildFinalizerOptions} from '../records/leftovers.ts';
import {buildNamespaceEvidence, getTerminatingNamespace} from './conditions.ts';

const getRejectingNamespace = ({clusterContext}: Facts): ClusterContext['namespace'] =>
	clusterContext.known ? (clusterContext.value.otherNamespace ?? clusterContext.value.namespace) : clusterContext;

/** Corrects an error that calls a namespace terminating, if it no longer is. */
export function describeFinishedDeletion(facts: Facts): Partial<FailureDetails> {
	const namespace = getRejectingNamespace(facts);
	if (!namespace.known) {
		return {};
	}

	const isGone = namespace.value === null;
	return {
		problem: 'the namespace was being deleted',
		meaning: 'That deletion has finished.',
		needs: isGone ? 'the namespace created again' : 'no change',
		liveEvidence: [createEvidence(isGone ? 'the namespace no longer exists' : 'the namespace is active again')],
		avoid: [],
	};
}

export const detectTerminatingNamespace: Detector = facts => {
	const found = findOperationFailure(facts, 'cluster-blocks');
	const failure = found !== null && findErrorCause(found.parsed)?.code === 'namespace-terminating' ? found : null;
	const rejecting = getRejectingNamespace(facts);
	const own = getTerminatingNamespace(facts);
	const state = own ?? (failure !== null && rejecting.known && rejecting.value?.deletion ? rejecting.value : null);
	if (state === null) {
		return [];
	}

	const resource = {kind: 'Namespace', namespace: null, name: state.name};
	const remaining = uniqueBy(
		[...(state.remaining ?? []), ...(own === null ? [] : findTerminatingResources(facts))],
		({address}) => address,
	).filter(({kind}) => kind !== 'Namespace');
	const holders =
		state.deletion === null
			? remaining
			: [...remaining, {...resource, address: formatResource(resource), deletion: state.deletion}];
	const [blocker] = holders.flatMap(holder =>
		holder.deletion.finalizers
			.filter(name => isThirdPartyFinalizer(name))
			.map(name =>
				holder.kind === 'Namespace' ? `finalizer ${name}` : `finalizer ${name} on ${formatResource(holder)}`,
			),
	);
	const subject =
		own !== null && facts.history.revisions.length > 0 ? 'is being deleted with the release' : 'is being deleted';
	return reportState(facts, {
		rule: 'cluster-blocks',
		...(failure !== null && {...linkFailure(failure), code: 'namespace-terminating', resource, isRejection: true}),
		summary: `Namespace ${state.name} ${subject}${blocker === undefined ? '' : `, and waits for ${blocker}`}`,
		meaning: 'The deletion cannot be canceled. Until it finishes, nothing can be created in the namespace.',
		evidence: [
			...buildTerminatingEvidence(remaining),
			...buildNamespaceEvidence(state),
			...(failure === null ? [] : buildFailureEvidence(facts, failure)),
		],
		fixes: [
			...buildFinalizerOptions(facts, holders),
			buildWaitOption(
				blocker === undefined ? 'the deletion to finish' : describeFinalizerWait(blocker),
				'The deletion finishes. Anything stored outside the namespace remains.',
			),
			{
				...buildUpgradeOption('Creates the resources again.', 'helm upgrade --install'),
				needs: ['a recreated or different namespace'],
			},
		],
		avoid: [
			blocker !== undefined && finalizerWarning,
			'Do not clear spec.finalizers of the namespace: its resources may reappear if it is recreated.',
			own !== null &&
				facts.history.revisions.length > 0 &&
				'Do not roll back: it is rejected too, and may leave a pending revision.',
		],
	});
};
