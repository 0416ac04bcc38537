/** The checks that rollbacks and upgrades share. */
import {toStoredResource} from '../../consequences/changes.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import {getName} from '../../kubernetes/fields.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {dataLossKinds} from '../../manifest/objects.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import type {Blocker} from '../plan/blocker.ts';
import {toConsequenceBlockers} from '../plan/consequences.ts';
import {getOwnerName, isDenied, isAbsent} from '../plan/context.ts';
import type {PlannedObject} from '../plan/types.ts';
import {getOperation, type ApplyCheck, type ApplyFacts} from '../preflight/apply-facts.ts';
import {checkForceConflictsSupported, checkWaitForJobs} from '../preflight/environment.ts';
import {checkRecordPermission, checkUnownedDeletions, checkResourcesRead} from '../preflight/resources.ts';
import {predictApplyConsequences} from './consequences.ts';
import {checkRecreations} from './recreate.ts';
import {checkWaitStrategy} from './wait.ts';

const liveKeepPolicyHint =
	'To keep it, set helm.sh/resource-policy: keep on the live resource (helm-triage adopt NAME OBJECT --keep, ' +
	'where NAME is the owning release) and plan again.';

/** Deleting a namespace or a CRD reaches beyond the release, so only a keep policy lifts that blocker. */
const checkConsequences: ApplyCheck = (facts, changes, objects) =>
	toConsequenceBlockers(predictApplyConsequences(facts, changes, objects), ({code, message, object = null}) => ({
		code: 'deletes-data',
		message: `${message} ${liveKeepPolicyHint}`,
		object,
		isFatal: code !== 'loses-claim',
	}));

const checkAbsentData: ApplyCheck = (facts, {dropped}) => {
	const absent = dropped.filter(({address}) => isAbsent(facts.live.get(address)));
	return predictConsequences(absent.map(object => ({before: toStoredResource(object), after: null})))
		.filter(({isDirect, kind}) => isDirect && kind !== 'values')
		.map(({resource}) => ({
			code: 'deletes-data-absent',
			message: `This resource does not exist now, but Helm will delete it if it is recreated before the ${getOperation(facts)}.`,
			object: formatResourceAddress(resource),
		}));
};

/**
 * A rollback overwrites and takes over existing resources without checking ownership (verified on Helm 3.22.0 and
 * 4.3.1). Resources in the latest revision are checked too, because another release may have adopted them.
 */
export const checkOwnershipTakeover: ApplyCheck = (facts, {created}, objects) => {
	const createdAddresses = new Set(created.map(({address}) => address));
	return objects
		.filter(object => object.change === 'patch' && object.live !== null && object.owner !== getOwnerName(facts))
		.flatMap(({address, owner}): Blocker[] => {
			const message =
				owner === null
					? 'This resource already exists and belongs to no release. Helm will overwrite it and take it over without warning.'
					: `This resource now belongs to release ${owner}. Helm will take it over without warning.`;
			return owner !== null || createdAddresses.has(address)
				? [{code: 'takes-over', message, object: address}]
				: [];
		});
};

/**
 * When an update is rejected, Helm continues with the other resources and then fails (verified on Helm 3.22.0 and
 * 4.3.1).
 */
const describePartialRollback = (
	{history, rendered}: ApplyFacts,
	objects: readonly PlannedObject[],
	{change: rejectedChange}: PlannedObject,
): string => {
	const others = objects.filter(
		({change, refusal}) => refusal === null && ['patch', 'create', 'recreate'].includes(change),
	).length;
	const dropped = objects.filter(({change}) => change === 'delete').length;
	const {last} = history.helmView;
	const noDeployed = last !== null && last === history.helmView.deployed;
	const impact =
		rejectedChange === 'create' || rejectedChange === 'recreate'
			? 'Helm stops at a resource that it cannot create and skips the rest'
			: others === 0
				? 'No other resources would be applied'
				: `The other ${formatCount(others, 'resource')} would still be applied`;
	return (
		impact +
		`${dropped === 0 ? '' : `, and ${formatCount(dropped, 'obsolete resource')} would not be deleted`}. ` +
		(rendered
			? 'The new revision would be marked failed.'
			: `The new revision would be marked failed and ${last === null ? 'the previous one' : `revision ${last}`} ` +
				`superseded${noDeployed ? ', leaving no deployed revision' : ''}.`)
	);
};

/** One rejected resource fails the rollback and leaves it partially applied. */
const checkRejectedResources: ApplyCheck = (facts, _changes, objects) =>
	objects.flatMap((object): Blocker[] => {
		if (object.refusal === null) {
			return [];
		}

		const {code, message, isImmutable = false} = object.refusal;
		const {address, change, kind, live} = object;
		const canRecreate = isImmutable && change === 'patch' && !dataLossKinds.has(kind);
		return [
			{
				code,
				message: `${message.replace(/(?<![!.?])$/u, '.')} ${describePartialRollback(facts, objects, object)}`,
				object: address,
				...(code === 'conflict' && (facts.helm?.major ?? 0) >= 4 && {remedy: 'force-conflicts'}),
				...(canRecreate && {recreate: `${kind.toLowerCase()}/${getName(live)}`}),
			},
		];
	});

/** Helm reads each resource with the user's credentials before writing it. */
const checkRollbackResourcesReadable: ApplyCheck = facts =>
	checkResourcesRead(facts, [...facts.live.keys()], found =>
		found.why === 'forbidden'
			? `You lack permission to ${found.verb ?? 'read this resource'}, so the change cannot be previewed. ` +
				'Helm uses your credentials and will fail on it.'
			: 'The resource could not be read, so the change cannot be previewed.',
	);

/**
 * Helm overwrites a replica count set by an autoscaler, which terminates pods until the autoscaler reacts. A manifest
 * without `replicas` resets it to 1 (verified on Helm 3 and 4).
 */
export const checkAutoscaledReplicas: ApplyCheck = ({clusterContext}, _changes, objects) =>
	objects.flatMap(({address, kind, name, fields}): Blocker[] => {
		const field = fields.find(
			({path, outcome}) => outcome === 'restored' && formatFieldPath(path) === 'spec.replicas',
		);
		if (field === undefined || typeof field.before !== 'number') {
			return [];
		}

		const scaler = clusterContext.scaledByAutoscaler(kind, name);
		const isScaled = field.owner?.manager === 'kube-controller-manager' && field.owner.subresource === 'scale';
		const desiredReplicas = typeof field.after === 'number' ? field.after : 1;
		return (scaler !== null || isScaled) && field.before > desiredReplicas
			? [
					{
						code: 'autoscaled',
						message:
							`${scaler ?? 'An autoscaler'} scales this workload, which has ${field.before} replicas. ` +
							`Helm will immediately reduce it to ${desiredReplicas} despite the current load.`,
						object: address,
					},
				]
			: [];
	});

/**
 * Helm creates its record first and updates it last. A user who can create but not update records applies everything
 * and leaves the release locked (verified on Helm 3.22.0 and 4.3.1).
 */
const checkRecordPermissions = (facts: ApplyFacts): readonly Blocker[] => [
	...checkRecordPermission(facts, 'create', 'Helm cannot write its release record and would change nothing.'),
	...checkRecordPermission(
		facts,
		'update',
		`Helm would apply all resources and leave the release locked in pending-${getOperation(facts)}.`,
	),
];

const checkResourcePermission = (facts: ApplyFacts, {address, change, refusal}: PlannedObject): Blocker | null => {
	if (['create', 'recreate'].includes(change) && refusal === null && isDenied(facts, 'create', address)) {
		return {
			code: 'may-not-write',
			message:
				'You lack permission to create this resource. Helm would stop there and skip the remaining resources.',
			object: address,
		};
	}

	if (change !== 'delete' || !isDenied(facts, 'delete', address)) {
		return null;
	}

	return facts.helm?.major === 3
		? {
				code: 'may-not-delete',
				message:
					'You lack permission to delete this resource. Helm 3 would report success and silently leave it behind, untracked.',
				object: address,
			}
		: {
				code: 'may-not-write',
				message: 'You lack permission to delete this resource. Helm would fail after applying everything else.',
				object: address,
			};
};

/** Reports permissions that are known to be missing. Helm itself would find out only partway through the rollback. */
const checkRollbackPermissions: ApplyCheck = (facts, _changes, objects) => [
	...checkRecordPermissions(facts),
	...objects.map(object => checkResourcePermission(facts, object)).filter(blocker => blocker !== null),
];

const checkRecreationWrites: ApplyCheck = ({writeBlockers = []}, _changes, objects) =>
	writeBlockers.filter(({object}) =>
		objects.some(({address, change}) => change === 'recreate' && address === object),
	);

export const resourceChecks: readonly ApplyCheck[] = [
	checkRecreations,
	checkRecreationWrites,
	checkConsequences,
	checkAbsentData,
	(facts, _changes, objects) => checkUnownedDeletions(facts, objects, liveKeepPolicyHint),
	checkForceConflictsSupported,
	checkWaitForJobs,
	checkWaitStrategy,
	checkRejectedResources,
	checkRollbackPermissions,
	checkRollbackResourcesReadable,
];
