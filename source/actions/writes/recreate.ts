/** Gets past an immutable field by deleting a resource and creating it again. */
import {isConfig} from '../../consequences/config-data.ts';
import {isCustomResource} from '../../consequences/deletions.ts';
import {getAddress, getGroupKind} from '../../consequences/lookup.ts';
import type {RelatedLookup, ResourceChange} from '../../consequences/types.ts';
import {findFieldOwner, helmManager} from '../../drift/managed-fields/managers.ts';
import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import type {HelmApplyMethod} from '../../drift/predict/apply-method.ts';
import {encodeStringData, getPodSpecPath} from '../../drift/predict/documents.ts';
import {toLivePath} from '../../drift/predict/next-operation.ts';
import type {IgnoredDifference} from '../../drift/types.ts';
import {listAt, textAt} from '../../kubernetes/fields.ts';
import {getIntegerField, getSpec} from '../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {readFieldChange} from '../../shared/diff/change.ts';
import {defineValueFlag} from '../../shared/flags.ts';
import {asMapping, type ApiObject, type JsonValue, type Mapping} from '../../shared/json.ts';
import {replaceValue} from '../../values/paths.ts';
import type {Blocker} from '../plan/blocker.ts';
import {toPlannedField} from '../plan/build.ts';
import {compareWithManifest, predictState} from '../plan/predict.ts';
import type {PlannedField, PlannedObject, PlanStep} from '../plan/types.ts';
import {buildResourceDeletion, buildResourcePatch, createWriteStep, toWriteTarget} from '../plan/writes.ts';
import type {DryRunResult} from '../preflight/dry-run-result.ts';
import {keepsPods, predictRecreatedRollout} from './recreated-pods.ts';

export const recreateFlag = defineValueFlag(
	'recreate KIND/NAME',
	'list',
	'delete this resource first, to change an immutable field (repeatable)',
);

/** Whether one of the names, each `KIND/NAME` or an address, refers to the resource. */
export const isNamed = (
	{address, kind, name}: Pick<ManifestObject, 'address' | 'kind' | 'name'>,
	names: readonly string[] = [],
): boolean =>
	names.some(given => [address, `${kind}/${name}`].some(text => text.toLowerCase() === given.toLowerCase()));

export const checkNamedResources = (
	resources: readonly ManifestObject[],
	names: readonly string[],
	{flag, revision}: {readonly flag: string; readonly revision: number | null},
): readonly Blocker[] =>
	names
		.filter(name => !resources.some(resource => isNamed(resource, [name])))
		.map(name => ({
			code: 'object-missing',
			message: `Revision ${revision} has no such resource. Pass ${flag} KIND/NAME, such as deployment/web.`,
			object: name,
		}));

/** A port is the same if it has the same name, or the same number and protocol. */
const isSamePort = (a: ApiObject, b: ApiObject): boolean =>
	(a['name'] !== undefined && a['name'] === b['name']) ||
	(a['port'] === b['port'] && (a['protocol'] ?? 'TCP') === (b['protocol'] ?? 'TCP'));

/** Clients and firewalls rely on the address and the node ports that the cluster assigned to a Service. */
function withAssignedValues(wanted: Mapping, live: Mapping): Mapping {
	if (getGroupKind(live) !== 'Service') {
		return wanted;
	}

	const type = textAt(wanted, 'spec.type') ?? 'ClusterIP';
	const address = textAt(live, 'spec.clusterIP') ?? 'None';
	const keepsAddress =
		address !== 'None' &&
		type !== 'ExternalName' &&
		['clusterIP', 'clusterIPs', 'ipFamilies'].every(key =>
			['', undefined, null].includes(getSpec(wanted)[key] as string),
		);
	let result = keepsAddress ? replaceValue(wanted, ['spec', 'clusterIP'], address) : wanted;
	const ports = ['NodePort', 'LoadBalancer'].includes(type) ? listAt(wanted, 'spec.ports') : [];
	// Ports with the same number, one for TCP and one for UDP, can share a node port.
	const holders = new Map(ports.map(port => [getIntegerField(port, 'nodePort'), port['port']]));
	for (const [index, port] of ports.entries()) {
		const nodePort = getIntegerField(
			listAt(live, 'spec.ports').find(other => isSamePort(port, other)) ?? {},
			'nodePort',
		);
		const isFree = !holders.has(nodePort) || holders.get(nodePort) === port['port'];
		if (nodePort !== null && isFree && (getIntegerField(port, 'nodePort') ?? 0) === 0) {
			result = replaceValue(result, ['spec', 'ports', index, 'nodePort'], nodePort);
			holders.set(nodePort, port['port']);
		}
	}

	const healthPort = getIntegerField(getSpec(live), 'healthCheckNodePort');
	const hasHealthCheck = type === 'LoadBalancer' && textAt(wanted, 'spec.externalTrafficPolicy') === 'Local';
	const isUnset = (getIntegerField(getSpec(wanted), 'healthCheckNodePort') ?? 0) === 0;
	if (hasHealthCheck && isUnset && healthPort !== null && !holders.has(healthPort)) {
		result = replaceValue(result, ['spec', 'healthCheckNodePort'], healthPort);
	}

	return asMapping(result);
}

/** The values that a Service is assigned are worth a line in the diff. Those of a Job are not. */
const isAssignedAddress = ({code, path}: IgnoredDifference): boolean =>
	code === 'allocated' && ['clusterIP', 'nodePort', 'healthCheckNodePort'].includes(path.at(-1) as string);

/** A recreation is a change from the live resource: whatever the manifest lacks is lost, whoever set it. */
export function predictRecreation(
	live: Mapping,
	manifest: Mapping,
	keepsAssignedValues = true,
): Pick<PlannedObject, 'change' | 'why' | 'fields'> & Pick<Recreation, 'wanted' | 'predicted'> {
	const wanted = keepsAssignedValues ? withAssignedValues(manifest, live) : manifest;
	const difference = compareWithManifest(live, wanted);
	const managers = readManagedFields(live);
	const fields = [...difference.fields, ...difference.ignored.filter(item => isAssignedAddress(item))].map(
		({path: storedPath}): PlannedField => {
			const path = toLivePath(storedPath, wanted);
			const change = readFieldChange(path, {before: live, after: encodeStringData(wanted)});
			return toPlannedField(
				change,
				'The new resource has only what the manifest sets.',
				findFieldOwner(managers, path, helmManager),
			);
		},
	);
	const predicted = predictState(
		{...difference, ignored: difference.ignored.filter(item => !isAssignedAddress(item))},
		fields.map(({path}) => path),
	);
	return {change: 'recreate', why: 'deleted first, then created again', fields, wanted, predicted};
}

export type Recreation = {
	readonly live: Mapping;
	readonly wanted: Mapping;
	readonly predicted: Mapping;
	/** The pods outlive the deletion, and the new workload adopts them. */
	readonly orphans: boolean;
	/** The new workload replaces pods that it has adopted. */
	readonly restarts: boolean;
	/** Set if helm-triage creates the resource itself, right after the deletion. */
	readonly createsWith: HelmApplyMethod | null;
};

/** Creating a workload or a custom resource would start something ahead of the hooks that must run first. */
export const isPassive = (resource: Mapping): boolean =>
	getPodSpecPath(resource) === null && !isCustomResource(resource);

/** `method` is Helm's apply method, or null if another client creates the resource. */
export function planRecreation(
	related: RelatedLookup,
	{live, wanted, predicted}: Pick<Recreation, 'live' | 'wanted' | 'predicted'>,
	method: HelmApplyMethod | null,
): Recreation {
	const orphans = keepsPods(related, live, predicted);
	const restarts = orphans && (predictRecreatedRollout(related, {live, predicted})?.pods ?? 0) > 0;
	return {live, wanted, predicted, orphans, restarts, createsWith: isPassive(live) ? method : null};
}

function createDeletionStep({live, orphans, createsWith}: Recreation): PlanStep {
	const name = getLiveObjectName(live);
	const target = toWriteTarget(name, live);
	const gap =
		createsWith === null
			? 'the resource is missing until Helm creates it, which is after the hooks that run first'
			: 'the resource is missing until the next step';
	const step = createWriteStep(buildResourceDeletion(target, orphans ? 'Orphan' : 'Background'), {
		title: `delete ${getAddress(live)}${orphans ? ', but not its pods' : ''}`,
		effect: orphans
			? 'the workload that Helm creates adopts the pods, and replaces those with another template'
			: gap,
		precondition: 'the resource has the same UID and spec as when it was planned',
		reverse: 'none; run the same command again to finish. The backup has a copy',
	});
	return {...step, isPrerequisite: true};
}

export function createRecreationSteps(recreation: Recreation): readonly PlanStep[] {
	const {live, wanted, createsWith} = recreation;
	if (createsWith === null) {
		return [createDeletionStep(recreation)];
	}

	const patch = buildResourcePatch({...getLiveObjectName(live), uid: '', resourceVersion: ''}, []);
	return [
		createDeletionStep(recreation),
		createWriteStep(
			{...patch, operation: 'create', content: wanted, helmMethod: createsWith},
			{
				title: `create ${getAddress(live)} again`,
				effect: 'hooks, lookup and pods find the new resource; if it is rejected, the old one is put back',
				precondition: 'the deletion has completed',
				reverse: 'recreate it again with the earlier manifest; the backup has a copy',
			},
		),
	];
}

/** The deletion of a Secret or ConfigMap already covers its values. Others are also compared with their successor. */
export const listRecreationChanges = (recreations: readonly Recreation[]): readonly ResourceChange[] =>
	recreations.flatMap(({live, predicted, orphans, restarts}) => [
		{before: live, after: null, orphans, isRecreated: true},
		...(isConfig(live) ? [] : [{before: live, after: predicted, restarts}]),
	]);

/** The Service that is about to be deleted still holds its node ports, so a dry run would find them taken. */
function withoutOwnNodePorts(wanted: Mapping, live: Mapping): JsonValue {
	const own = new Set(listAt(live, 'spec.ports').map(({nodePort}) => nodePort));
	let result: JsonValue = wanted;
	for (const [index, {nodePort}] of listAt(wanted, 'spec.ports').entries()) {
		if (nodePort !== undefined && own.has(nodePort)) {
			result = replaceValue(result, ['spec', 'ports', index, 'nodePort']);
		}
	}

	const port = asMapping(wanted['spec'])['healthCheckNodePort'];
	return port !== undefined && port === asMapping(live['spec'])['healthCheckNodePort']
		? replaceValue(result, ['spec', 'healthCheckNodePort'])
		: result;
}

/**
 * Dry-runs the creation while the old resource still exists. Validation and admission come before the check for an
 * existing name, so that error means success. A quota still counts the old resource.
 */
export async function dryRunRecreation(
	cluster: Cluster,
	{live, wanted}: Pick<Recreation, 'live' | 'wanted'>,
	signal: AbortSignal,
): Promise<DryRunResult> {
	const result = await cluster.dryRunWrite?.(
		{operation: 'create', object: withoutOwnNodePorts(wanted, live)},
		signal,
	);
	if (result?.ok === false) {
		return {kind: 'not-tried', why: result.problem.message};
	}

	if (result?.value.kind !== 'refused' || result.value.message.endsWith('already exists')) {
		return {kind: 'applied', value: wanted, conflicts: []};
	}

	const {code, message} = result.value;
	return code === 'dry-run-forbidden' || message.includes('exceeded quota')
		? {kind: 'not-tried', why: message}
		: result.value;
}
