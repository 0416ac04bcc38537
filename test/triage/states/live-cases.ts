/** Test cases for rules based on resource ownership, API discovery, admission and leftover resources. */
import type {Permission} from '../../../source/kubernetes/types.ts';
import type {RemovedApi, StoredApis} from '../../../source/manifest/removed-apis.ts';
import type {SameNameRelease} from '../../../source/session/find-release.ts';
import {toKnown} from '../../../source/shared/result.ts';
import type {ClusterContext} from '../../../source/triage/collect/cluster-conditions.ts';
import type {
	ObjectOwner,
	OwnedObject,
	PendingDeletion,
	ReleaseAnnotatedResource,
} from '../../../source/triage/owners.ts';
import type {Facts, Finding} from '../../../source/triage/types.ts';
import {buildFacts, helm3} from '../../support/builders/facts.ts';
import {buildLiveFacts, buildObject} from '../../support/builders/live.ts';
import {buildLog} from '../../support/builders/log.ts';
import {buildHistory, type RecordInput} from '../../support/builders/record.ts';

type Case = {
	readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>;
	readonly quiet: ReadonlyArray<readonly [string, Facts]>;
};

const twoRevisions: readonly RecordInput[] = [{revision: 1, status: 'superseded'}, {revision: 2}];

/** Returns a resource that is in both revisions. */
export const createOwnedResource = (owner: ObjectOwner, overrides: Partial<OwnedObject> = {}): OwnedObject => ({
	address: 'ConfigMap/shop/web-config',
	apiVersion: 'v1',
	kind: 'ConfigMap',
	namespace: 'shop',
	name: 'web-config',
	revisions: [2, 1],
	owner,
	keep: {stored: false, live: false},
	deletion: null,
	...overrides,
});

type Listed = Extract<ObjectOwner, {readonly kind: 'other-release'}>['lists'];

/** `lists` is whether the other release's latest revision includes the resource. */
export const otherReleaseOwner = (lists: Listed): ObjectOwner => ({
	kind: 'other-release',
	namespace: 'shop',
	name: 'other',
	lists,
});

type FactOverrides = Parameters<typeof buildFacts>[1];
type Inputs = readonly RecordInput[];

export const withOwnership = (
	objects: readonly OwnedObject[],
	inputs: Inputs = twoRevisions,
	overrides: FactOverrides = {},
): Facts => buildFacts(buildHistory(...inputs), {ownership: toKnown(objects), ...overrides});

/** Defaults to a version that was dropped from a CRD. */
export const createRemovedApi = (revisions: readonly number[], overrides: Partial<RemovedApi> = {}): RemovedApi => ({
	apiVersion: 'shop.example.test/v1beta1',
	kind: 'Widget',
	revisions,
	objects: ['Widget.shop.example.test/shop/web'],
	successor: {apiVersion: 'shop.example.test/v1', kind: 'Widget'},
	live: 1,
	...overrides,
});

export const withDiscovery = (
	apis: Partial<StoredApis>,
	inputs: Inputs = twoRevisions,
	overrides: FactOverrides = {},
): Facts =>
	buildFacts(buildHistory(...inputs), {apis: toKnown({gone: [], unavailableGroups: [], ...apis}), ...overrides});

const uninstalling: readonly RecordInput[] = [
	{revision: 1, status: 'uninstalling', description: 'Deletion in progress (or silently failed)'},
];

const copied: readonly RecordInput[] = [{revision: 1, objectNamespace: 'shop', namespace: 'origin'}];

const originalRelease: SameNameRelease = {namespace: 'origin', driver: 'secret', revision: 1, status: 'deployed'};

const interruptedRollback: readonly RecordInput[] = [
	{revision: 1, status: 'superseded'},
	{revision: 2},
	{revision: 3, status: 'pending-rollback', description: 'Rollback to 1'},
];

export const blockedDeletion: PendingDeletion = {since: '2026-11-30T02:00:00Z', finalizers: ['example.test/guard']};

/** Returns facts for a cluster that is healthy apart from the overrides. */
const withClusterContext = (parts: Partial<ClusterContext>, inputs: readonly RecordInput[] = twoRevisions): Facts =>
	buildFacts(buildHistory(...inputs), {
		clusterContext: toKnown({
			namespace: toKnown({name: 'shop', phase: 'Active', deletion: null, conditions: []}),
			quotas: toKnown([]),
			webhooks: toKnown([]),
			...parts,
		}),
	});

const terminatingNamespace: Partial<ClusterContext> = {
	namespace: toKnown({
		name: 'shop',
		phase: 'Terminating',
		deletion: blockedDeletion,
		conditions: [
			{type: 'NamespaceFinalizersRemaining', message: 'Some content in the namespace has finalizers remaining'},
		],
	}),
};

const unavailableWebhook: Partial<ClusterContext> = {
	webhooks: toKnown([
		{
			configuration: 'ValidatingWebhookConfiguration/guard',
			webhook: 'guard.example.test',
			service: 'guards/guard',
			why: 'no-endpoints',
			kinds: ['ConfigMap'],
		},
	]),
};

const fullQuota: Partial<ClusterContext> = {
	quotas: toKnown([{quota: 'small', resource: 'configmaps', used: '4', hard: '4'}]),
};

const failedByQuota: readonly RecordInput[] = [
	{revision: 1},
	{
		revision: 2,
		status: 'failed',
		description:
			'Upgrade "web" failed: failed to create resource: configmaps "web" is forbidden: exceeded quota: small, requested: configmaps=1, used: configmaps=4, limited: configmaps=4',
	},
];

export const createLeftover = (
	name: string,
	overrides: Partial<ReleaseAnnotatedResource> = {},
): ReleaseAnnotatedResource => ({
	address: `ConfigMap/shop/${name}`,
	apiVersion: 'v1',
	kind: 'ConfigMap',
	namespace: 'shop',
	name,
	keep: false,
	deletion: null,
	...overrides,
});

/** Returns facts for a release without records. */
export const withLeftovers = (objects: readonly ReleaseAnnotatedResource[] | null): Facts =>
	buildFacts(buildHistory(), objects === null ? {} : {leftovers: toKnown(objects)});

/** Cases for rules that need live cluster state. */
export const liveCases: Readonly<Record<string, Case>> = {
	'stolen-object': {
		fires: [
			[
				'a resource that another release also includes',
				withOwnership([createOwnedResource(otherReleaseOwner('yes'))]),
				{
					severity: 'critical',
					confidence: 'certain',
					recommended: 'repair',
					title: 'ConfigMap/web-config now belongs to release shop/other, but is still in this release.',
				},
			],
			[
				'a resource that the other release no longer includes',
				withOwnership([createOwnedResource(otherReleaseOwner('no'))]),
				{confidence: 'certain', recommended: 'repair'},
			],
			[
				'a resource owned by a release without records',
				withOwnership([createOwnedResource(otherReleaseOwner('no-release'))]),
				{confidence: 'likely', recommended: 'adopt'},
			],
			[
				'a resource owned by a release with unreadable records',
				withOwnership([createOwnedResource(otherReleaseOwner('unknown'))]),
				{
					confidence: 'cannot-tell',
					recommended: null,
					meaning:
						'It is unknown whether release shop/other still uses the resource. Assume that it does until you have checked its latest revision.',
				},
			],
			[
				'a resource owned by a controller',
				withOwnership([createOwnedResource({kind: 'controller', by: 'Operator/main', reference: true})]),
				{
					confidence: 'certain',
					title: 'ConfigMap/web-config now belongs to Operator/main, but is still in this release.',
				},
			],
			[
				'a shared resource protected by the keep policy',
				withOwnership([createOwnedResource(otherReleaseOwner('yes'), {keep: {stored: true, live: true}})]),
				{severity: 'warning', recommended: null},
			],
			[
				'several resources owned by another release',
				withOwnership(
					[
						createOwnedResource(otherReleaseOwner('yes')),
						createOwnedResource(otherReleaseOwner('yes'), {
							name: 'web-more',
							address: 'ConfigMap/shop/web-more',
						}),
					],
					twoRevisions,
					{helm: toKnown(helm3)},
				),
				{title: '2 resources now have another owner, but are still in this release.'},
			],
		],
		quiet: [
			['resources owned by this release', withOwnership([createOwnedResource({kind: 'this-release'})])],
			[
				'unowned, missing and unreadable resources',
				withOwnership([
					createOwnedResource({kind: 'nobody'}),
					createOwnedResource({kind: 'absent'}),
					createOwnedResource({kind: 'unknown', verb: 'get ConfigMap'}),
				]),
			],
			[
				'resources applied by Argo CD',
				withOwnership([createOwnedResource({kind: 'controller', by: 'Argo CD', reference: false})]),
			],
			[
				'a resource that only an older revision includes',
				withOwnership([createOwnedResource(otherReleaseOwner('yes'), {revisions: [1]})]),
			],
			[
				'an uninstalled release',
				withOwnership(
					[createOwnedResource(otherReleaseOwner('yes'), {revisions: [1]})],
					[{revision: 1, status: 'uninstalled', description: 'Uninstallation complete'}],
				),
			],
			['unchecked live resources', buildFacts(buildHistory(...twoRevisions))],
		],
	},
	'removed-api': {
		fires: [
			[
				'a deployed revision that uses a removed API',
				withDiscovery({gone: [createRemovedApi([2])]}),
				{
					severity: 'critical',
					confidence: 'certain',
					recommended: 'repair',
					title: 'The cluster no longer serves shop.example.test/v1beta1 Widget, used by revision 2.',
				},
			],
			[
				'a stuck rollback when the deployed revision is unaffected',
				withDiscovery({gone: [createRemovedApi([3, 1])]}, interruptedRollback),
				{
					severity: 'critical',
					recommended: 'mark-failed',
					title: 'Rollback to revision 1 is stuck: the cluster no longer serves shop.example.test/v1beta1 Widget.',
				},
			],
			[
				'a stuck rollback when the deployed revision is also affected',
				withDiscovery({gone: [createRemovedApi([3, 2, 1])]}, interruptedRollback),
				{recommended: 'repair'},
			],
			[
				'a stuck rollback in a dump with an unknown lock age',
				withDiscovery({gone: [createRemovedApi([3, 1])]}, interruptedRollback, {
					now: 60,
					nowIsFloor: true,
					target: null,
				}),
				{recommended: null, confidence: 'likely'},
			],
			[
				'a removed API without a replacement',
				withDiscovery({gone: [createRemovedApi([2], {successor: null, live: null})]}),
				{recommended: 'repair'},
			],
			[
				'a rollback target that uses a removed API',
				withDiscovery({gone: [createRemovedApi([1])]}, [
					{revision: 1, status: 'superseded', manifest: '---\nold: 1\n'},
					{revision: 2},
				]),
				{
					severity: 'info',
					recommended: null,
					title: 'A rollback to revision 1 would hang: shop.example.test/v1beta1 Widget is no longer served.',
				},
			],
			[
				'an uninstalled release that used a removed API',
				withDiscovery({gone: [createRemovedApi([1])]}, [
					{revision: 1, status: 'uninstalled', description: 'Uninstallation complete'},
				]),
				{severity: 'info', recommended: null},
			],
			[
				'an unavailable API group',
				withDiscovery({unavailableGroups: ['metrics.example.test/v1']}),
				{severity: 'info', confidence: 'cannot-tell', recommended: null},
			],
		],
		quiet: [
			['a release whose kinds are all served', withDiscovery({})],
			['a release without discovery data', buildFacts(buildHistory(...twoRevisions))],
			[
				'a removed API that only old revisions use',
				withDiscovery({gone: [createRemovedApi([1])]}, [
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'superseded', manifest: '---\nnew: 2\n'},
					{revision: 3},
				]),
			],
			[
				'a rollback in progress',
				withDiscovery({gone: [createRemovedApi([3, 1])]}, interruptedRollback, {now: 60}),
			],
		],
	},
};

const createPermission = (
	verb: string,
	resource: string,
	allowed: boolean | null,
	needed: Permission['needed'] = 'triage',
): Permission => ({verb, resource, namespace: 'shop', allowed, needed, without: 'why a resource is not ready'});

export const withPermissions = (list: readonly Permission[], inputs: readonly RecordInput[] = twoRevisions): Facts =>
	buildFacts(buildHistory(...inputs), {permissions: toKnown(list)});

const failedByRbac: readonly RecordInput[] = [
	{revision: 1},
	{
		revision: 2,
		status: 'failed',
		description:
			'Upgrade "web" failed: cannot patch "web" with kind Deployment: deployments.apps "web" is forbidden: User "ci" cannot patch resource "deployments" in API group "apps" in the namespace "shop"',
	},
];

const ownershipError =
	'Error: INSTALLATION FAILED: unable to continue with install: ConfigMap "taken" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"; annotation validation error: missing key "meta.helm.sh/release-name": must be set to "web"; annotation validation error: missing key "meta.helm.sh/release-namespace": must be set to "shop"\n';

/** Returns facts with an ownership error in the log. A null owner means that ownership was not checked. */
const withOwnershipConflict = (owner: ObjectOwner | null): Facts =>
	buildFacts(buildHistory({revision: 1}), {
		...buildLog(ownershipError),
		...(owner !== null && {
			ownership: toKnown([
				createOwnedResource(owner, {address: 'ConfigMap/shop/taken', name: 'taken', revisions: []}),
			]),
		}),
	});

/** A mix of denied, allowed and unknown permissions. */
export const partialPermissions: readonly Permission[] = [
	createPermission('list', 'pods', false),
	createPermission('get', 'pods/log', false),
	createPermission('get', 'secrets', true),
	createPermission('patch', 'deployments.apps', false, 'rollback'),
	createPermission('list', 'events', null),
];

/** Returns facts for a Deployment whose pods are rejected with the given message. */
export const withRejectedPods = (message: string, last: RecordInput): Facts => {
	const object = buildObject('equal progressing', 0);
	const reason = `0 of 2 replicas are updated; pods cannot be created: FailedCreate: ${message}`;
	return buildFacts(
		buildHistory({revision: 1, status: last.status === 'failed' ? 'deployed' : 'superseded'}, last),
		buildLiveFacts(2, [{...object, health: {...object.health!, reason, podRejection: message}}]),
	);
};

export const quotaError =
	'pods "web-1" is forbidden: exceeded quota: small, requested: pods=1, used: pods=2, limited: pods=2';

export const timedOutUpgrade: RecordInput = {
	revision: 2,
	status: 'failed',
	description:
		'Upgrade "web" failed: resource Deployment/shop/web-0 not ready. status: InProgress, message: Updated: 0/2',
};

/** Live-state cases for rules that can also match on records alone. */
export const additionalLiveCases: Readonly<Record<string, Case>> = {
	'cluster-blocks': {
		fires: [
			[
				'a deployed release in a terminating namespace',
				withClusterContext(terminatingNamespace),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: null,
					title: 'Namespace shop is being deleted with the release, and waits for finalizer example.test/guard.',
				},
			],
			[
				'an unavailable webhook',
				withClusterContext(unavailableWebhook),
				{
					severity: 'warning',
					recommended: 'wait',
					title: 'Webhook guard.example.test is unavailable and will block the next write.',
				},
			],
			[
				'an unavailable webhook during a pending upgrade',
				withClusterContext(unavailableWebhook, [{revision: 1}, {revision: 2, status: 'pending-upgrade'}]),
				{severity: 'info'},
			],
			[
				'an exhausted quota',
				withClusterContext(fullQuota),
				{severity: 'info', recommended: null, title: 'ResourceQuota small is exhausted for configmaps.'},
			],
			[
				'an upgrade rejected by a quota that is still exhausted',
				withClusterContext(fullQuota, failedByQuota),
				{severity: 'warning', recommended: 'upgrade'},
			],
			[
				'a timeout caused by a pod quota',
				withRejectedPods(quotaError, timedOutUpgrade),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'upgrade',
					title: 'Pods of Deployment/web-0 are rejected: the namespace quota is exhausted.',
				},
			],
			[
				'a deployed release whose pods violate PodSecurity',
				withRejectedPods('pods "web-1" is forbidden: violates PodSecurity "restricted:latest": privileged', {
					revision: 2,
				}),
				{severity: 'warning', recommended: 'wait'},
			],
		],
		quiet: [
			['a healthy cluster', withClusterContext({})],
			[
				'pods rejected for a missing ServiceAccount',
				withRejectedPods(
					'pods "web-1" is forbidden: error looking up service account shop/web: serviceaccount "web" not found',
					timedOutUpgrade,
				),
			],
			[
				'unreadable namespaces, quotas and webhooks',
				withClusterContext({
					namespace: {known: false, why: 'forbidden', verb: 'get namespaces'},
					quotas: {known: false, why: 'forbidden', verb: 'list resourcequotas'},
					webhooks: {known: false, why: 'failed'},
				}),
			],
		],
	},
	forbidden: {
		fires: [
			[
				'a user without the read permissions that triage needs',
				withPermissions(partialPermissions),
				{
					severity: 'info',
					confidence: 'certain',
					recommended: null,
					title: 'You cannot list pods in shop, and 1 more permission is missing.',
				},
			],
			[
				'a forbidden upgrade that the current user could run',
				withPermissions([createPermission('patch', 'deployments.apps', true, 'rollback')], failedByRbac),
				{severity: 'warning', recommended: 'upgrade'},
			],
		],
		quiet: [
			['a user with all permissions', withPermissions([createPermission('list', 'pods', true)])],
			['a read-only user', withPermissions([createPermission('patch', 'deployments.apps', false, 'rollback')])],
			[
				'permissions that could not be checked',
				buildFacts(buildHistory(...twoRevisions), {permissions: {known: false, why: 'forbidden'}}),
			],
		],
	},
	'ownership-refused': {
		fires: [
			[
				'an unowned resource',
				withOwnershipConflict({kind: 'nobody'}),
				{confidence: 'likely', recommended: 'adopt'},
			],
			['a resource with unchecked ownership', withOwnershipConflict(null), {recommended: 'adopt'}],
			[
				'a resource owned by a controller',
				withOwnershipConflict({kind: 'controller', by: 'Operator/main', reference: true}),
				{
					recommended: null,
					meaning:
						'Operator/main manages the resource and would conflict with a chart that also includes it.',
				},
			],
			[
				'a resource managed by Argo CD',
				withOwnershipConflict({kind: 'controller', by: 'Argo CD', reference: false}),
				{recommended: null},
			],
			[
				'a resource that another release has since adopted',
				withOwnershipConflict(otherReleaseOwner('yes')),
				{recommended: 'upgrade'},
			],
			[
				'a resource of a release without records',
				withOwnershipConflict(otherReleaseOwner('no-release')),
				{recommended: 'adopt'},
			],
			[
				'a resource of an uninstalled release',
				withOwnershipConflict(otherReleaseOwner('uninstalled')),
				{recommended: 'adopt'},
			],
			[
				'a resource of an unreadable release',
				withOwnershipConflict(otherReleaseOwner('unknown')),
				{recommended: null},
			],
			[
				'a resource that has since been deleted',
				withOwnershipConflict({kind: 'absent'}),
				{recommended: 'upgrade'},
			],
			[
				'a resource that this release has since adopted',
				withOwnershipConflict({kind: 'this-release'}),
				{recommended: 'upgrade'},
			],
			[
				'an unreadable resource',
				withOwnershipConflict({kind: 'unknown', verb: 'get ConfigMap'}),
				{recommended: 'adopt'},
			],
		],
		quiet: [
			[
				"another release's resource without an ownership error",
				withOwnership([createOwnedResource(otherReleaseOwner('yes'))]),
			],
		],
	},
	'history-hole': {
		fires: [
			[
				'leftover resources of a release without records',
				withLeftovers([createLeftover('web'), createLeftover('web-more')]),
				{
					severity: 'warning',
					confidence: 'certain',
					recommended: 'upgrade',
					title: 'web has no release records, but 2 of its resources still exist.',
				},
			],
			[
				'resources kept by an uninstall',
				withLeftovers([createLeftover('web', {keep: true})]),
				{severity: 'info', recommended: null},
			],
			[
				'a record copied from another namespace without its resources',
				withOwnership([createOwnedResource({kind: 'absent'})], copied, {elsewhere: toKnown([originalRelease])}),
				{recommended: 'repair'},
			],
			[
				'a record copied along with its resources',
				withOwnership(
					[createOwnedResource({kind: 'other-release', namespace: 'origin', name: 'web', lists: 'yes'})],
					copied,
					{elsewhere: toKnown([originalRelease])},
				),
				{recommended: null},
			],
			[
				'a copied record whose original is gone',
				withOwnership([createOwnedResource({kind: 'absent'})], copied, {elsewhere: toKnown([])}),
				{recommended: null},
			],
			[
				'a copied record when other namespaces are forbidden',
				withOwnership([createOwnedResource({kind: 'absent'})], copied, {
					elsewhere: {known: false, why: 'forbidden', verb: 'list secrets in all namespaces'},
				}),
				{recommended: null},
			],
			[
				'a copied record with unchecked resources',
				buildFacts(buildHistory(...copied), {elsewhere: toKnown([originalRelease])}),
				{recommended: null},
			],
		],
		quiet: [
			['a release without records or leftovers', withLeftovers([])],
			['unchecked leftovers', withLeftovers(null)],
			['terminating leftovers', withLeftovers([createLeftover('web', {deletion: blockedDeletion})])],
		],
	},
	'uninstall-stuck': {
		fires: [
			[
				'a resource blocked by a finalizer after the records were deleted',
				withLeftovers([createLeftover('web', {deletion: blockedDeletion}), createLeftover('web-more')]),
				{
					severity: 'critical',
					confidence: 'certain',
					recommended: 'wait',
					title: 'web has no release records, and 1 resource is stuck terminating on example.test/guard.',
				},
			],
			[
				'terminating resources without finalizers',
				withLeftovers([createLeftover('web', {deletion: {...blockedDeletion, finalizers: []}})]),
				{recommended: null},
			],
			[
				'an unfinished uninstall blocked by a finalizer',
				withOwnership(
					[
						createOwnedResource({kind: 'this-release'}, {revisions: [1], deletion: blockedDeletion}),
						createOwnedResource(
							{kind: 'absent'},
							{revisions: [1], address: 'Secret/shop/web', kind: 'Secret'},
						),
					],
					uninstalling,
				),
				{recommended: 'wait'},
			],
			[
				'an unfinished uninstall that deleted nothing',
				withOwnership([createOwnedResource({kind: 'this-release'}, {revisions: [1]})], uninstalling),
				{recommended: 'complete'},
			],
			[
				'an unfinished uninstall that deleted some resources',
				withOwnership(
					[
						createOwnedResource({kind: 'this-release'}, {revisions: [1]}),
						createOwnedResource(
							{kind: 'absent'},
							{revisions: [1], address: 'Secret/shop/web', kind: 'Secret'},
						),
					],
					uninstalling,
				),
				{recommended: null},
			],
			[
				'an unfinished uninstall with an unreadable resource',
				withOwnership(
					[
						createOwnedResource({kind: 'this-release'}, {revisions: [1]}),
						createOwnedResource(
							{kind: 'unknown', verb: null},
							{revisions: [1], address: 'Secret/shop/web', kind: 'Secret'},
						),
					],
					uninstalling,
				),
				{recommended: null},
			],
		],
		quiet: [['leftovers that are not terminating', withLeftovers([createLeftover('web')])]],
	},
};
