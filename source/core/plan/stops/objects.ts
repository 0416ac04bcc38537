import {formatFieldPath} from '../../drift/path.ts';
import {getApiGroup} from '../../manifest/address.ts';
import {isApiObject, getObjectField, getStringField} from '../../object/api-value.ts';
import {formatCount} from '../../text/plural.ts';
import type {RollbackFacts} from '../facts.ts';
import type {PlannedObject} from '../types.ts';
import type {RollbackCheck, Blocker} from './stop.ts';

const liveKeepPolicyHint = 'To keep it, set helm.sh/resource-policy: keep on the live resource (helm-triage adopt NAME OBJECT --keep, where NAME is the owning release) and plan again.';

const selectRemovedResources = (objects: readonly PlannedObject[], dropped: ReadonlyArray<{readonly address: string}>): readonly PlannedObject[] => {
	const addresses = new Set(dropped.map(({address}) => address));
	return objects.filter(({address}) => addresses.has(address));
};

const hasDataLossRisk = ({apiVersion, kind}: PlannedObject): boolean => ['/PersistentVolumeClaim', '/Namespace', 'apiextensions.k8s.io/CustomResourceDefinition'].includes(`${getApiGroup(apiVersion)}/${kind}`);

const dataLossByKind: Readonly<Record<string, string>> = {
	PersistentVolumeClaim: 'the data on its volume is deleted too',
	Namespace: 'everything in it is deleted too',
	CustomResourceDefinition: 'all of its custom resources are deleted too, in every namespace',
};

/**
 * Helm deletes resources that are in the latest manifest but not in the target, including PVCs, namespaces and CRDs.
 */
export const checkRollbackDataLoss: RollbackCheck = (_facts, {dropped}, objects) => selectRemovedResources(objects, dropped).filter(object => hasDataLossRisk(object) && object.change !== 'keep').map((object): Blocker => object.change === 'same'
	? {code: 'deletes-data-absent', message: `This ${object.kind} does not exist now, but Helm will delete it if it is recreated before the rollback.`, object: object.address}
	: {code: 'deletes-data', message: `Helm will delete this ${object.kind}: ${dataLossByKind[object.kind]!}. ${liveKeepPolicyHint}`, object: object.address});

const belongsToRelease = ({cluster, release}: RollbackFacts, {owner}: PlannedObject): boolean => owner === `${cluster.namespace}/${release.name}`;

/** A rollback deletes by name without checking ownership (verified on Helm 3.22.0 and 4.3.1). */
export const checkUnownedRollbackDeletions: RollbackCheck = (facts, _changes, objects) => objects.filter(object => object.change === 'delete' && object.live !== null && !belongsToRelease(facts, object) && (object.owner !== null || !hasDataLossRisk(object))).map(({address, owner}): Blocker => owner === null
	? {code: 'deletes-unmarked', message: `Helm will delete this resource although it has no ownership metadata: it was recreated outside Helm or never managed by it. ${liveKeepPolicyHint}`, object: address}
	: {code: 'deletes-foreign', message: `Helm will delete this resource although it now belongs to release ${owner}. ${liveKeepPolicyHint}`, object: address});

/**
 * A rollback overwrites and takes over existing resources without checking ownership (verified on Helm 3.22.0 and
 * 4.3.1). Resources in the latest revision are checked too, because another release may have adopted them.
 */
export const checkOwnershipTakeover: RollbackCheck = (facts, {created}, objects) => {
	const createdAddresses = new Set(created.map(({address}) => address));
	return objects.filter(object => object.change === 'patch' && object.live !== null && !belongsToRelease(facts, object)).flatMap(({address, owner}): Blocker[] => {
		if (owner !== null) {
			return [{code: 'takes-over', message: `This resource now belongs to release ${owner}. Helm will take it over without warning.`, object: address}];
		}

		return createdAddresses.has(address) ? [{code: 'takes-over', message: 'This resource already exists and belongs to no release. Helm will overwrite it and take it over without warning.', object: address}] : [];
	});
};

/**
 * When an update is rejected, Helm continues with the other resources and then fails (verified on Helm 3.22.0 and
 * 4.3.1).
 */
const describePartialRollback = ({history}: RollbackFacts, objects: readonly PlannedObject[], {change: rejectedChange}: PlannedObject): string => {
	const others = objects.filter(({change, refusal}) => refusal === null && (change === 'patch' || change === 'create')).length;
	const dropped = objects.filter(({change}) => change === 'delete').length;
	const {last} = history.believed;
	const noDeployed = last !== null && last === history.believed.deployed;
	const impact = rejectedChange === 'create'
		? 'Helm stops at a resource that it cannot create and skips the rest'
		: (others === 0 ? 'No other resources would be applied' : `The other ${formatCount(others, 'resource')} would still be applied`);
	return `${impact}${dropped === 0 ? '' : `, and ${formatCount(dropped, 'obsolete resource')} would not be deleted`}. The new revision would be marked failed and ${last === null ? 'the previous one' : `revision ${last}`} superseded${noDeployed ? ', leaving no deployed revision' : ''}.`;
};

const getForceConflictsHint = (facts: RollbackFacts): string => (facts.helm?.major ?? 0) >= 4 ? ' Plan again with --force-conflicts to see which fields Helm would take over.' : '';

/** One rejected resource fails the rollback and leaves it partially applied. */
export const checkRejectedResources: RollbackCheck = (facts, _changes, objects) => objects.flatMap((object): Blocker[] => object.refusal === null
	? []
	: [{code: object.refusal.code, message: `${object.refusal.message.replace(/(?<![!.?])$/v, '.')} ${describePartialRollback(facts, objects, object)}${object.refusal.code === 'conflict' ? getForceConflictsHint(facts) : ''}`, object: object.address}]);

/** Helm reads each resource with the user's credentials before writing it. */
export const checkRollbackResourcesReadable: RollbackCheck = ({live, backend}) => backend === 'folder'
	? []
	: live.entries().flatMap(([address, found]): Blocker[] => found.known
		? []
		: [{
			code: 'object-unread',
			message: found.why === 'forbidden'
				? `You lack permission to ${found.verb ?? 'read this resource'}, so the change cannot be previewed. Helm uses your credentials and will fail on it.`
				: 'The resource could not be read, so the change cannot be previewed.',
			object: address,
		}]).toArray();

/**
 * Helm overwrites a replica count set by an autoscaler, which terminates pods until the autoscaler reacts. A manifest
 * without `replicas` resets it to 1 (verified on Helm 3 and 4).
 */
export const checkAutoscaledReplicas: RollbackCheck = ({clusterContext}, _changes, objects) => objects.flatMap(({address, kind, fields, live}): Blocker[] => {
	const field = fields.find(({path, outcome}) => outcome === 'restored' && formatFieldPath(path) === 'spec.replicas');
	if (field === undefined || typeof field.live !== 'number') {
		return [];
	}

	const name = isApiObject(live) ? getStringField(getObjectField(live, 'metadata'), 'name') : null;
	const scaler = name === null ? null : clusterContext.scaledByAutoscaler(kind, name);
	const isScaled = field.owner?.manager === 'kube-controller-manager' && field.owner.subresource === 'scale';
	const desiredReplicas = typeof field.wanted === 'number' ? field.wanted : 1;
	return (scaler !== null || isScaled) && field.live > desiredReplicas
		? [{code: 'autoscaled', message: `${scaler ?? 'An autoscaler'} has scaled this workload to ${field.live} replicas. Helm will immediately reduce it to ${desiredReplicas} despite the current load.`, object: address}]
		: [];
});
