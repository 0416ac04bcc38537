/** Finds what would go wrong between the deletion of a resource and its creation. */
import {isConfig} from '../../consequences/config-data.ts';
import {getAddress, getGroupKind, listOwnedPods} from '../../consequences/lookup.ts';
import type {RelatedLookup} from '../../consequences/types.ts';
import {listEdges} from '../../graph/graph.ts';
import type {Release} from '../../helm/types.ts';
import {getName, getNamespace, getUid, isPodReady, listAt, textAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatWorkload, isRolloutKind} from '../../kubernetes/workloads.ts';
import {dataLossKinds} from '../../manifest/objects.ts';
import {readChartFiles} from '../../release/record/chart-files.ts';
import {joinWithAnd} from '../../shared/format.ts';
import type {ApiObject} from '../../shared/json.ts';
import type {Blocker} from '../plan/blocker.ts';
import {getOwningRelease} from '../plan/build.ts';
import {getOwnerName, type ReleaseOwner} from '../plan/context.ts';
import {formatHookLabel, listHooksForEvents, isAwaitedHook} from '../plan/hooks.ts';
import type {UserIdentity} from '../preflight/permissions.ts';
import type {Recreation} from './recreate.ts';

type RecreationContext = ReleaseOwner & {
	readonly related: RelatedLookup;
	/** Null if the user's own access does not matter, or there is no user. */
	readonly user: UserIdentity | null;
	/** The revision that is deployed after the deletion, and how. */
	readonly target: Release | null;
	readonly operation: 'install' | 'upgrade' | 'rollback';
	readonly runsHooks: boolean;
};

type RecreationCheck = (context: RecreationContext, recreation: Recreation) => readonly Blocker[];

const checkOutage: RecreationCheck = ({related}, {live, orphans}) => {
	const isServing =
		isRolloutKind(getLiveObjectName(live)) && (listOwnedPods(related, live)?.some(pod => isPodReady(pod)) ?? true);
	const message =
		'The new selector does not match the running pods, so they are deleted too. The workload is down until new ones are ready.';
	return isServing && !orphans
		? [{code: 'reduces-availability', subcode: 'recreation', message, object: getAddress(live)}]
		: [];
};

const toServiceAccountUser = (namespace: unknown, name: unknown): string =>
	`system:serviceaccount:${String(namespace)}:${String(name)}`;

/** An identity that is unknown may be any of the subjects. */
function bindsUser(binding: ApiObject, user: UserIdentity): boolean {
	return listAt(binding, 'subjects').some(({kind, name, namespace = getNamespace(binding)}) => {
		if (kind === 'Group') {
			return user.groups?.includes(String(name)) ?? true;
		}

		const subject = kind === 'ServiceAccount' ? toServiceAccountUser(namespace, name) : name;
		return user.name === null ? kind === 'User' : subject === user.name;
	});
}

function grantsAccess(related: RelatedLookup, resource: ApiObject, user: UserIdentity): boolean {
	const {apiVersion, kind, namespace, name} = getLiveObjectName(resource);
	if (getGroupKind(resource) === 'ServiceAccount') {
		return user.name === toServiceAccountUser(namespace, name);
	}

	if (!apiVersion.startsWith('rbac.authorization.k8s.io/')) {
		return false;
	}

	if (kind.endsWith('Binding')) {
		return bindsUser(resource, user);
	}

	const bindingKinds = kind === 'Role' ? ['RoleBinding'] : ['RoleBinding', 'ClusterRoleBinding'];
	return bindingKinds.some(
		bindingKind =>
			related({apiVersion, kind: bindingKind, namespace})?.some(
				binding =>
					listEdges(binding, 'role').some(({to}) => to.kind === kind && to.name === name) &&
					bindsUser(binding, user),
			) ?? true,
	);
}

const checkOwnAccess: RecreationCheck = ({related, user}, {live}) => {
	if (user === null || user.groups?.includes('system:masters') === true || !grantsAccess(related, live, user)) {
		return [];
	}

	const message =
		'Your own access may depend on this resource. Without it, you may be unable to create it again or to run Helm. ' +
		'Use another account, or acknowledge if you have access in another way.';
	return [{code: 'needed-meanwhile', message, object: getAddress(live)}];
};

/** Matches `lookup "v1" "Secret"`. The kind is null if it is not a literal. */
const lookupCallPattern = /\blookup\s+(?:"[^"]*"\s+"(?<kind>\w+)"|["($.])/gu;

/** A rollback renders nothing. Subcharts are not in the record, so their calls are not seen. */
const checkLookup: RecreationCheck = ({target, operation}, {live, createsWith}) => {
	if (createsWith !== null || target === null || operation === 'rollback') {
		return [];
	}

	const readers = readChartFiles(target, name => name.startsWith('templates/')).filter(({text}) =>
		text.matchAll(lookupCallPattern).some(({groups}) => (groups?.['kind'] ?? live['kind']) === live['kind']),
	);
	const message =
		`The chart may read this resource with lookup (${joinWithAnd(
			readers.map(({name}) => name),
			3,
		)}). ` +
		'It is missing when Helm renders, so the result can differ from this plan, and a generated value can change.';
	return readers.length === 0 ? [] : [{code: 'needed-meanwhile', message, object: getAddress(live)}];
};

/** A hook reads a Secret or ConfigMap by name. It can need anything else without naming it. */
const checkHooks: RecreationCheck = ({target, operation, runsHooks}, {live, orphans, createsWith}) => {
	if (createsWith !== null || orphans || !runsHooks || ['Job', 'CronJob'].includes(getLiveObjectName(live).kind)) {
		return [];
	}

	const hooks = listHooksForEvents(target, [`pre-${operation}`]).filter(
		({hook}) => isAwaitedHook(hook) && (!isConfig(live) || hook.manifest.includes(getName(live))),
	);
	const labels = joinWithAnd(
		hooks.map(run => formatHookLabel(run)),
		3,
	);
	const message =
		`This resource is missing while ${labels} runs. If the hook needs it, the hook fails and the resource stays deleted. ` +
		'Skip hooks, or acknowledge.';
	return hooks.length === 0 ? [] : [{code: 'needed-meanwhile', message, object: getAddress(live)}];
};

/** A dry run does not check whether a cluster IP is free. */
const checkClusterIp: RecreationCheck = ({related}, {live, wanted}) => {
	const address = getGroupKind(live) === 'Service' ? textAt(wanted, 'spec.clusterIP') : null;
	if (address === null || address === 'None' || address === textAt(live, 'spec.clusterIP')) {
		return [];
	}

	const query = {apiVersion: 'v1', kind: 'Service'};
	const services = related({...query, namespace: null}) ?? related({...query, namespace: getNamespace(live)}) ?? [];
	return services
		.filter(other => getUid(other) !== getUid(live) && textAt(other, 'spec.clusterIP') === address)
		.map(other => ({
			code: 'refused',
			message: `${formatWorkload(other)} in namespace ${getNamespace(other)} already has cluster IP ${address}.`,
			object: getAddress(live),
		}));
};

export const checkRecreation: RecreationCheck = (context, recreation) => {
	const {live} = recreation;
	const object = getAddress(live);
	const owner = getOwningRelease(live, context.cluster);
	if (owner !== getOwnerName(context)) {
		const message = `It belongs to ${owner === null ? 'no release' : `release ${owner}`}, so it is not recreated.`;
		return [{code: 'not-ours', message, object}];
	}

	if (dataLossKinds.has(getLiveObjectName(live).kind)) {
		const message = 'Recreating it would delete its data. Set the field back instead.';
		return [{code: 'deletes-data', message, object, isFatal: true}];
	}

	return [checkOutage, checkOwnAccess, checkLookup, checkHooks, checkClusterIp].flatMap(check =>
		check(context, recreation),
	);
};
