import {printPath} from '../../drift/path.ts';
import {groupOf} from '../../manifest/address.ts';
import {isApiObject, objectAt, textAt} from '../../object/api-value.ts';
import {counted} from '../../text/plural.ts';
import type {RollbackFacts} from '../facts.ts';
import type {PlannedObject} from '../types.ts';
import type {FindStops, Stop} from './stop.ts';

const keepIt = 'To keep it, set helm.sh/resource-policy: keep on the live resource (helm-triage adopt NAME OBJECT --keep, where NAME is the owning release) and plan again.';

const droppedOf = (objects: readonly PlannedObject[], dropped: ReadonlyArray<{readonly address: string}>): readonly PlannedObject[] => {
	const addresses = new Set(dropped.map(({address}) => address));
	return objects.filter(({address}) => addresses.has(address));
};

const holdsData = ({apiVersion, kind}: PlannedObject): boolean => ['/PersistentVolumeClaim', '/Namespace', 'apiextensions.k8s.io/CustomResourceDefinition'].includes(`${groupOf(apiVersion)}/${kind}`);

const losses: Readonly<Record<string, string>> = {
	PersistentVolumeClaim: 'the data on its volume is deleted too',
	Namespace: 'everything in it is deleted too',
	CustomResourceDefinition: 'all of its custom resources are deleted too, in every namespace',
};

/**
 * Helm deletes resources that are in the latest manifest but not in the target, including PVCs, namespaces and CRDs.
 */
export const deletesData: FindStops = (_facts, {dropped}, objects) => droppedOf(objects, dropped).filter(object => holdsData(object) && object.change !== 'keep').map((object): Stop => object.change === 'same'
	? {code: 'deletes-data-absent', message: `This ${object.kind} does not exist now, but Helm will delete it if it is recreated before the rollback.`, object: object.address}
	: {code: 'deletes-data', message: `Helm will delete this ${object.kind}: ${losses[object.kind]!}. ${keepIt}`, object: object.address});

const isOurs = ({cluster, release}: RollbackFacts, {owner}: PlannedObject): boolean => owner === `${cluster.namespace}/${release.name}`;

/** A rollback deletes by name without checking ownership (verified on Helm 3.22.0 and 4.3.1). */
export const deletesForeign: FindStops = (facts, _changes, objects) => objects.filter(object => object.change === 'delete' && object.live !== null && !isOurs(facts, object) && (object.owner !== null || !holdsData(object))).map(({address, owner}): Stop => owner === null
	? {code: 'deletes-unmarked', message: `Helm will delete this resource although it has no ownership metadata: it was recreated outside Helm or never managed by it. ${keepIt}`, object: address}
	: {code: 'deletes-foreign', message: `Helm will delete this resource although it now belongs to release ${owner}. ${keepIt}`, object: address});

/**
 * A rollback overwrites and takes over existing resources without checking ownership (verified on Helm 3.22.0 and
 * 4.3.1). Resources in the latest revision are checked too, because another release may have adopted them.
 */
export const takesOver: FindStops = (facts, {created}, objects) => {
	const isNew = new Set(created.map(({address}) => address));
	return objects.filter(object => object.change === 'patch' && object.live !== null && !isOurs(facts, object)).flatMap(({address, owner}): Stop[] => {
		if (owner !== null) {
			return [{code: 'takes-over', message: `This resource now belongs to release ${owner}. Helm will take it over without warning.`, object: address}];
		}

		return isNew.has(address) ? [{code: 'takes-over', message: 'This resource already exists and belongs to no release. Helm will overwrite it and take it over without warning.', object: address}] : [];
	});
};

/**
 * When an update is rejected, Helm continues with the other resources and then fails (verified on Helm 3.22.0 and
 * 4.3.1).
 */
const leftHalfDone = ({history}: RollbackFacts, objects: readonly PlannedObject[], {change: rejectedChange}: PlannedObject): string => {
	const others = objects.filter(({change, refusal}) => refusal === null && (change === 'patch' || change === 'create')).length;
	const dropped = objects.filter(({change}) => change === 'delete').length;
	const {last} = history.believed;
	const noDeployed = last !== null && last === history.believed.deployed;
	const stands = rejectedChange === 'create'
		? 'Helm stops at a resource that it cannot create and skips the rest'
		: (others === 0 ? 'No other resources would be applied' : `The other ${counted(others, 'resource')} would still be applied`);
	return `${stands}${dropped === 0 ? '' : `, and ${counted(dropped, 'obsolete resource')} would not be deleted`}. The new revision would be marked failed and ${last === null ? 'the previous one' : `revision ${last}`} superseded${noDeployed ? ', leaving no deployed revision' : ''}.`;
};

const wayOut = (facts: RollbackFacts): string => (facts.helm?.major ?? 0) >= 4 ? ' Plan again with --force-conflicts to see which fields Helm would take over.' : '';

/** One rejected resource fails the rollback and leaves it partially applied. */
export const refused: FindStops = (facts, _changes, objects) => objects.flatMap((object): Stop[] => object.refusal === null
	? []
	: [{code: object.refusal.code, message: `${object.refusal.message.replace(/(?<![!.?])$/v, '.')} ${leftHalfDone(facts, objects, object)}${object.refusal.code === 'conflict' ? wayOut(facts) : ''}`, object: object.address}]);

/** Helm reads each resource with the user's credentials before writing it. */
export const objectUnread: FindStops = ({live, world}) => world === 'folder'
	? []
	: live.entries().flatMap(([address, found]): Stop[] => found.known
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
export const autoscaled: FindStops = ({surroundings}, _changes, objects) => objects.flatMap(({address, kind, fields, live}): Stop[] => {
	const field = fields.find(({path, outcome}) => outcome === 'restored' && printPath(path) === 'spec.replicas');
	if (field === undefined || typeof field.live !== 'number') {
		return [];
	}

	const name = isApiObject(live) ? textAt(objectAt(live, 'metadata'), 'name') : null;
	const scaler = name === null ? null : surroundings.scaledByAutoscaler(kind, name);
	const isScaled = field.owner?.manager === 'kube-controller-manager' && field.owner.subresource === 'scale';
	const wanted = typeof field.wanted === 'number' ? field.wanted : 1;
	return (scaler !== null || isScaled) && field.live > wanted
		? [{code: 'autoscaled', message: `${scaler ?? 'An autoscaler'} has scaled this workload to ${field.live} replicas. Helm will immediately reduce it to ${wanted} despite the current load.`, object: address}]
		: [];
});
