/** Where the resources and permissions that a failing workload lacks are declared. */
import {listBindings} from '../../../graph/permissions.ts';
import type {Edge} from '../../../graph/types.ts';
import type {Hook} from '../../../helm/types.ts';
import {getNamespace, listAt, timeAt, getName} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatCount, joinWithAnd} from '../../../shared/format.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatNames, formatResource, toReference} from '../../causes/cause.ts';
import {findStartedHooks} from '../../facts/hook-runs.ts';
import {findStored, getPreviousRevision, isInManifest} from '../../resources/lookup.ts';
import {forbiddenPattern} from '../../resources/read-permissions.ts';
import type {Facts, ResourceReference, Setting} from '../../types.ts';
import {getWideGraph} from '../calls.ts';
import type {Symptom} from '../symptoms.ts';

const maxListedResources = 6;
const maxListedRules = 4;

/** Example: `get, list on pods and deployments.apps`. */
function describeRule(rule: ApiObject): string {
	const resources = getStringList(rule, 'apiGroups').flatMap(group =>
		getStringList(rule, 'resources').map(resource => (group === '' ? resource : `${resource}.${group}`)),
	);
	const targets = joinWithAnd([...resources, ...getStringList(rule, 'nonResourceURLs')], maxListedResources);
	const names = getStringList(rule, 'resourceNames');
	return `${getStringList(rule, 'verbs').join(', ')} on ${targets}${names.length > 0 ? ` named ${formatNames(names)}` : ''}`;
}

function describeRole({from, to, targets: [role], state}: Edge): string {
	const scope = from['kind'] === 'RoleBinding' && to.kind === 'ClusterRole' ? ` in ${getNamespace(from)}` : '';
	const name = formatResource(to) + scope;
	if (role === undefined) {
		return `${name} (${state === 'unknown' ? 'not read' : 'does not exist'})`;
	}

	const rules = listAt(role, 'rules').map(rule => describeRule(rule));
	const rest = rules.length > maxListedRules ? [formatCount(rules.length - maxListedRules, 'more rule')] : [];
	return `${name} (${[...rules.slice(0, maxListedRules), ...rest].join('; ') || 'no rules'})`;
}

/** Bindings to groups of ServiceAccounts are not followed, so this says what names the account, not all that it may do. */
export function describePermissions(facts: Facts, {workload, messages}: Symptom): readonly Setting[] {
	const graph = getWideGraph(facts);
	const [edge] = graph.edgesFrom(workload.live, 'service-account');
	if (edge === undefined || !messages.some(text => forbiddenPattern.test(text))) {
		return [];
	}

	const roles = listBindings(graph, workload.live).flatMap(binding => graph.edgesFrom(binding, 'role'));
	const account = formatResource(edge.to);
	const isComplete = graph.isListed('RoleBinding', workload.namespace) && graph.isListed('ClusterRoleBinding', null);
	const summary =
		roles.length === 0
			? `No binding${isComplete ? '' : ' that was read'} names ${account}`
			: `${account} has ${joinWithAnd(roles.map(role => describeRole(role)))}${isComplete ? '' : '; not all bindings were read'}`;
	return [{topic: 'permissions', resource: toReference(workload), summary, isMismatch: false}];
}

const tokenLifetimeMs = 60 * 60_000;

/** A token is bound to the UID of its ServiceAccount, and the kubelet renews it only about once an hour. */
export function describeRecreatedAccount(facts: Facts, {workload, messages, pod, errors}: Symptom): readonly Setting[] {
	const [edge] = getWideGraph(facts).edgesFrom(workload.live, 'service-account');
	if (edge === undefined || !messages.some(text => /unauthorized|\b401\b|provide credentials/iu.test(text))) {
		return [];
	}

	const hook = (facts.health.known ? facts.health.value.hooks : []).find(
		({kind, name}) => kind === edge.to.kind && name === edge.to.name,
	);
	const created = hook?.created ?? timeAt(edge.targets[0], 'metadata.creationTimestamp') ?? 0;
	const failing = pod?.live ?? workload.pods?.find(item => getName(item) === errors?.log.source.pod);
	const isStale =
		(timeAt(failing, 'metadata.creationTimestamp') ?? Infinity) < created &&
		(facts.now ?? created) - created < tokenLifetimeMs;
	const origin = hook === undefined ? '' : `, a ${hook.events.join(', ')} hook,`;
	const summary = `${formatResource(edge.to)}${origin} was recreated after the pod, which made its token invalid`;
	return isStale
		? [{topic: 'permissions', resource: toReference(workload), summary, isMismatch: true, isDecisive: true}]
		: [];
}

const findHook = ({history}: Facts, target: ResourceReference): Hook | undefined =>
	getLastRevision(history)?.record.decoded?.release?.hooks.find(
		({kind, name}) => kind === target.kind && name === target.name,
	);

function findDeclaration(facts: Facts, target: ResourceReference): string {
	const last = getLastRevision(facts.history);
	const hook = findHook(facts, target);
	if (hook !== undefined) {
		const hasRun = findStartedHooks(facts.history, last!, hook.events).includes(hook);
		const policy = hook.deletePolicies.length === 0 ? '' : `, deleted on ${hook.deletePolicies.join(', ')}`;
		return `is a ${hook.events.join(', ')} hook${hasRun ? policy : `, which revision ${last!.revision} did not run`}`;
	}

	if (isInManifest(facts, target)) {
		return `is in the manifest of revision ${last?.revision}`;
	}

	return findStored(facts, target) === null
		? 'is not part of the release'
		: `was in revision ${getPreviousRevision(facts.history)?.revision}, and is no longer`;
}

/** The kubelet names what it cannot find, so that also counts for a resource that was not read. */
export function describeMissingReferences(facts: Facts, {workload, pod}: Symptom): readonly Setting[] {
	const detail = pod?.problem?.detail ?? workload.health.podRejection ?? '';
	const missing = getWideGraph(facts)
		.edgesFrom(workload.live, 'config', 'claim', 'service-account')
		.filter(
			({to, problem}) =>
				(problem === 'missing' && !to.isOptional) ||
				detail.includes(`${to.kind.toLowerCase()} "${to.name}" not found`),
		)
		.map(({to}) => toReference(to));
	return Array.from(new Map(missing.map(target => [formatResource(target), target])), ([name, target]) => ({
		topic: 'declaration',
		resource: toReference(workload),
		summary: `The missing ${name} ${findDeclaration(facts, target)}`,
		isMismatch: true,
		isDecisive: findHook(facts, target) !== undefined,
	}));
}
