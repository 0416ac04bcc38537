/** The credentials that end with a ServiceAccount or a token Secret. A token is bound to the UID of its account. */
import {listEdges} from '../graph/graph.ts';
import {isControlledBy} from '../graph/owners.ts';
import {getAnnotations, getName, getNamespace, getUid, isPodActive, listAt, textAt} from '../kubernetes/fields.ts';
import {findRolloutObstacle, formatWorkload, isBelowPartition} from '../kubernetes/workloads.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import type {Deletion} from './deletions.ts';
import {buildOwnerGraph, describeEffect, getAddress, getGroupKind, listPods} from './lookup.ts';
import type {Consequence, RelatedLookup, ResourceChange} from './types.ts';

const tokenSecretType = 'kubernetes.io/service-account-token';

export const isTokenSecret = (object: ApiObject): boolean =>
	getGroupKind(object) === 'Secret' && textAt(object, 'type') === tokenSecretType;

const isServiceAccount = (object: ApiObject): boolean => getGroupKind(object) === 'ServiceAccount';

function isTokenOf(secret: ApiObject, account: ApiObject): boolean {
	const {'kubernetes.io/service-account.name': name, 'kubernetes.io/service-account.uid': uid} =
		getAnnotations(secret);
	return (
		isServiceAccount(account) &&
		isTokenSecret(secret) &&
		getNamespace(secret) === getNamespace(account) &&
		name === getName(account) &&
		(uid === undefined || uid === (getUid(account) ?? uid))
	);
}

const listTokenSecrets = (account: ApiObject, lookup: RelatedLookup): readonly ApiObject[] | null =>
	lookup({
		apiVersion: 'v1',
		kind: 'Secret',
		namespace: getNamespace(account),
		fieldSelector: `type=${tokenSecretType}`,
	})?.filter(secret => isTokenOf(secret, account)) ?? null;

/** A resource that is deleted, and perhaps created again under the same name. */
type Removal = {readonly object: ApiObject; readonly isRecreated: boolean};

const listRemovals = (changes: readonly ResourceChange[]): readonly Removal[] =>
	changes.flatMap(({before, after, isRecreated = false}) =>
		before !== null && (after === null || isRecreated) ? [{object: before, isRecreated}] : [],
	);

/** The token controller deletes these Secrets, although they have no owner reference. */
export const listTokenSecretDeletions = (
	changes: readonly ResourceChange[],
	lookup: RelatedLookup,
): readonly Deletion[] =>
	listRemovals(changes)
		.filter(({object}) => isServiceAccount(object))
		.flatMap(({object: account}) =>
			(listTokenSecrets(account, lookup) ?? []).map(object => ({
				object,
				cause: `the token controller removes the tokens of ${formatWorkload(account)}, which stop working`,
			})),
		);

const usesAccount = (podOrWorkload: ApiObject, account: ApiObject): boolean =>
	listEdges(podOrWorkload, 'service-account').some(({to}) => to.name === getName(account));

/** Returns the addresses of the pod and of all its owners. */
function listOwnerChain(pod: ApiObject, lookup: RelatedLookup): ReadonlySet<string> {
	const graph = buildOwnerGraph([pod], lookup);
	const chain = new Set([pod]);
	for (const member of chain) {
		for (const owner of graph.edgesFrom(member, 'owner').flatMap(({targets}) => targets)) {
			chain.add(owner);
		}
	}

	return new Set(Array.from(chain, member => getAddress(member)));
}

/** Whether the same action deletes or replaces the pod. A rollout that needs a missing account replaces nothing. */
function isPodRemoved(
	pod: ApiObject,
	missing: ApiObject | null,
	changes: readonly ResourceChange[],
	lookup: RelatedLookup,
): boolean {
	const chain = listOwnerChain(pod, lookup);
	return changes.some(({before, after, restarts = false, orphans = false}) => {
		if (before === null || !(chain.has(getAddress(before)) || isControlledBy(pod, before))) {
			return false;
		}

		if (after === null) {
			return !orphans;
		}

		const canStart = missing === null || !usesAccount(after, missing);
		return restarts && canStart && findRolloutObstacle(after) === null && !isBelowPartition(pod, after);
	});
}

const mountsToken = (pod: ApiObject): boolean =>
	listAt(pod, 'spec.volumes').some(volume =>
		listAt(volume, 'projected.sources').some(source => 'serviceAccountToken' in source),
	);

function describeAccountRemoval(
	{object: account, isRecreated}: Removal,
	changes: readonly ResourceChange[],
	lookup: RelatedLookup,
): readonly Consequence[] {
	const label = formatWorkload(account);
	const pods = listPods(lookup, getNamespace(account));
	// The control plane creates the default account again.
	const returns = isRecreated || getName(account) === 'default';
	const remaining = (pods ?? []).filter(
		pod =>
			usesAccount(pod, account) &&
			isPodActive(pod) &&
			!isPodRemoved(pod, returns ? null : account, changes, lookup),
	);
	const holders = remaining.filter(pod => mountsToken(pod) && textAt(pod, 'spec.nodeName') !== null);
	const formatPods = (items: readonly ApiObject[]): string =>
		`${formatCount(items.length, 'pod')} (${joinWithAnd(
			items.map(pod => getName(pod)),
			3,
		)})`;
	const effects: Consequence[] = [];
	if (returns && holders.length > 0) {
		const message =
			`${label} gets a new UID, so the API server rejects the tokens of ${formatPods(holders)} until the ` +
			'kubelet renews them. Restart the pods to get new tokens at once.';
		effects.push(describeEffect(account, 'credentials', 'outage', message));
	} else if (!returns && remaining.length > 0) {
		const message =
			`${label} is deleted but still used by ${formatPods(remaining)}. ` +
			'Its tokens stop working, and no new pod can be created with it.';
		effects.push(describeEffect(account, 'credentials', 'outage', message));
	}

	if (pods === null || listTokenSecrets(account, lookup) === null) {
		const message = `Not checked: which ${pods === null ? 'pods' : 'Secrets'} hold a token of ${label}. They could not be listed.`;
		effects.push(describeEffect(account, 'credentials', 'unknown', message));
	}

	return effects;
}

/** A token has no random part, so an unchanged RSA key signs the same token again for the same Secret and account. */
function describeTokenRemoval({object: secret, isRecreated}: Removal, removals: readonly Removal[]): Consequence {
	const label = formatWorkload(secret);
	if (!isRecreated) {
		return describeEffect(
			secret,
			'credentials',
			'outage',
			`${label} is deleted, which revokes its token and every copy of it.`,
		);
	}

	const isCertain = removals.some(({object}) => isTokenOf(secret, object));
	const message = isCertain
		? `${label} gets a new token. Copies of the current one stop working.`
		: `The token of ${label} is issued again. Copies of the current one stop working if it changes, as it does ` +
			'with another ServiceAccount or with an ECDSA or rotated signing key.';
	return describeEffect(secret, 'credentials', isCertain ? 'outage' : 'note', message);
}

export function describeRevokedTokens(
	changes: readonly ResourceChange[],
	lookup: RelatedLookup,
): readonly Consequence[] {
	const removals = listRemovals(changes);
	return removals.flatMap(removal => {
		if (isTokenSecret(removal.object)) {
			return [describeTokenRemoval(removal, removals)];
		}

		return isServiceAccount(removal.object) ? describeAccountRemoval(removal, changes, lookup) : [];
	});
}
