import {isTemplateClaim, listClaimNames, listVolumeMismatches} from '../../../graph/claims.ts';
import {getAnnotations, getName, isPodReady, isTerminating, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {findCondition, getConditions, hasStatus} from '../../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {joinWithAnd, chainComparisons} from '../../../shared/format.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import {
	findLive,
	isPastGracePeriod,
	listLive,
	listWarnings,
	isInManifest,
	type LiveResource,
} from '../../resources/lookup.ts';
import type {Facts, Option, Workload} from '../../types.ts';
import {
	buildChartFix,
	buildFix,
	buildPatchCommand,
	createCause,
	formatKubectlTarget,
	formatNames,
	formatResource,
	observe,
	quoteEvent,
	suspect,
	toReference,
} from '../../causes/cause.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import type {Cause, Detector} from '../../causes/types.ts';

type Claim = LiveResource & {readonly users: readonly Workload[]};

/** `problem` completes a sentence that starts with the claim's name. */
type Diagnosis = Pick<Cause, 'code'> &
	Partial<Pick<Cause, 'fixes' | 'impact' | 'confidence'>> & {readonly problem: string; readonly detail: string};

const findDefaultClass = (classes: readonly ApiObject[]): ApiObject | undefined =>
	classes.find(item => getAnnotations(item)['storageclass.kubernetes.io/is-default-class'] === 'true');

/** Neither a claim's class nor a StatefulSet's claim templates can be changed, so an upgrade alone is rejected. */
function buildRecreateFix(facts: Facts, claim: Claim): Option {
	const owners = claim.users.filter(({live}) => isTemplateClaim(live, claim.name));
	const unbound = (facts.related?.claims ?? []).filter(
		other =>
			['metadata.namespace', 'status.phase', 'spec.storageClassName'].every(
				path => textAt(other, path) === textAt(claim.live, path),
			) && owners.some(({pods}) => pods?.some(pod => listClaimNames(pod).includes(getName(other)))),
	);
	// Running pods must survive, and so must bound claims that would be deleted with their StatefulSet.
	const shouldOrphan = owners.some(
		({live, pods}) =>
			textAt(live, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete' ||
			pods?.some(pod => textAt(pod, 'status.phase') !== 'Pending'),
	);
	const targets = new Set([
		...owners.map(({name}) => `statefulset/${name}`),
		...[claim.live, ...unbound].map(item => formatKubectlTarget(getLiveObjectName(item))),
	]);
	const command = buildKubectlCommand(
		facts,
		['delete', ...targets, ...(shouldOrphan ? ['--cascade=orphan'] : [])],
		claim.namespace,
	);
	const fix = buildFix(
		`Delete the unbound claim${owners.length > 0 ? ' and its StatefulSet' : ''}, then upgrade with an existing storage class`,
		command,
		'The storage class is immutable, so an upgrade alone is rejected. The claim holds no data as long as it is Pending.',
		'The next upgrade recreates what was deleted.',
	);
	return {...fix, disrupts: owners.map(owner => ({...toReference(owner), how: shouldOrphan ? 'orphan' : 'delete'}))};
}

function offerExistingClass(
	facts: Facts,
	claim: Claim,
	from: string,
	classes: readonly ApiObject[],
): readonly Option[] {
	const replacement = classes.length === 1 ? classes[0] : findDefaultClass(classes);
	const to = replacement === undefined ? null : getName(replacement);
	const option = offerValueEdit(facts, claim.name, {key: /class(?:Name)?$/iu, from, to});
	return option === null ? [] : [{...option, needs: ['the unbound claim deleted first', ...option.needs]}];
}

function diagnoseNamedVolume(facts: Facts, claim: Claim, name: string): Diagnosis | null {
	const target = {apiVersion: 'v1', kind: 'PersistentVolume', namespace: null, name};
	const volume = findLive(facts, target);
	const code = 'volume-unavailable';
	if (volume === null) {
		return {
			code,
			problem: `is Pending: PersistentVolume ${name} does not exist`,
			detail: `spec.volumeName is ${name}`,
		};
	}

	const owner = objectAt(volume, 'spec.claimRef');
	const uid = textAt(claim.live, 'metadata.uid');
	if ((textAt(owner, 'uid') ?? uid) === uid) {
		const reasons = volume === undefined ? [] : listVolumeMismatches(claim.live, volume);
		return reasons.length === 0
			? null
			: {
					code,
					problem: `is Pending: PersistentVolume ${name} ${joinWithAnd(reasons)}`,
					detail: `spec.volumeName is ${name}`,
				};
	}

	const isSameName = owner['name'] === claim.name && owner['namespace'] === claim.namespace;
	return {
		code,
		problem: `is Pending: PersistentVolume ${name} is reserved for ${isSameName ? 'a deleted claim of the same name' : 'another claim'}`,
		detail: `the volume is ${textAt(volume, 'status.phase')}, with claimRef ${textAt(owner, 'namespace')}/${textAt(owner, 'name')}`,
		fixes: [
			isSameName
				? buildFix(
						`Bind PersistentVolume ${name} to the new claim`,
						buildPatchCommand(facts, target, [[['spec', 'claimRef', 'uid'], '']]),
						'The claim gets the volume with its existing data.',
						'The binding lasts until the claim is deleted.',
					)
				: buildChartFix('Use another PersistentVolume'),
		],
	};
}

/** Says why the most suitable of the static volumes does not fit. One of the same release was probably meant. */
function describeClosestVolume(facts: Facts, claim: Claim): string | null {
	const [closest] = (listLive(facts, 'PersistentVolume') ?? [])
		.filter(volume => !Object.hasOwn(getAnnotations(volume), 'pv.kubernetes.io/provisioned-by'))
		.map(volume => ({resource: getLiveObjectName(volume), reasons: listVolumeMismatches(claim.live, volume)}))
		.toSorted((a, b) =>
			chainComparisons(
				Number(isInManifest(facts, b.resource)) - Number(isInManifest(facts, a.resource)),
				a.reasons.length - b.reasons.length,
			),
		);
	return closest === undefined || closest.reasons.length === 0
		? null
		: `${formatResource(closest.resource)} ${joinWithAnd(closest.reasons)}`;
}

function offerOnlyClass(facts: Facts, claim: Claim, classes: readonly ApiObject[] | undefined): readonly Option[] {
	if (classes?.length !== 1) {
		return [];
	}

	const name = getName(classes[0]!);
	return [
		buildFix(
			`Use StorageClass ${name} for the claim`,
			buildPatchCommand(facts, claim, [[['spec', 'storageClassName'], name]]),
			'The claim gets a volume of that class. Further claims need the same, or a default StorageClass.',
			'The class of a claim cannot be changed again.',
		),
	];
}

function diagnoseUnsetClass(facts: Facts, claim: Claim, classes: readonly ApiObject[] | undefined): Diagnosis {
	// Kubernetes allows setting an unset class once. An empty string requests a static volume and is final.
	const isUnset = objectAt(claim.live, 'spec')['storageClassName'] !== '';
	return {
		code: 'storage-class-unset',
		problem:
			'is Pending: it has no storage class, and ' +
			(isUnset && classes !== undefined && findDefaultClass(classes) === undefined
				? 'the cluster has no default'
				: (describeClosestVolume(facts, claim) ?? 'no PersistentVolume matches it')),
		detail:
			classes === undefined
				? 'no storage class is set'
				: `available StorageClasses: ${formatNames(classes.map(item => getName(item)))}`,
		fixes: isUnset ? offerOnlyClass(facts, claim, classes) : [buildRecreateFix(facts, claim)],
	};
}

function diagnoseProvisioning(facts: Facts, claim: Claim, storageClass: ApiObject | undefined): Diagnosis | null {
	const [event] = listWarnings(facts, claim);
	const provisioner = textAt(storageClass, 'provisioner');
	const detail =
		`requests ${textAt(claim.live, 'spec.resources.requests.storage')} of StorageClass ` +
		(textAt(claim.live, 'spec.storageClassName') ?? '(none)');
	const isStatic = provisioner === 'kubernetes.io/no-provisioner';
	if (event !== undefined && !isStatic) {
		return {code: 'provisioning-failed', problem: `is Pending (${event.reason})`, detail};
	}

	// With WaitForFirstConsumer, a pending claim is usually the effect of an unscheduled pod, not its cause.
	const awaitsPod =
		textAt(storageClass, 'volumeBindingMode') === 'WaitForFirstConsumer' &&
		!Object.hasOwn(getAnnotations(claim.live), 'volume.kubernetes.io/selected-node') &&
		!claim.users
			.flatMap(({pods}) => pods ?? [])
			.some(pod => findCondition(pod, 'PodScheduled')?.message.includes('persistent volumes to bind'));
	if (provisioner === null || awaitsPod || !isPastGracePeriod(facts, claim.live)) {
		return null;
	}

	return isStatic
		? {
				code: 'volume-unavailable',
				problem: `is Pending: its class has no provisioner, and ${describeClosestVolume(facts, claim) ?? 'no PersistentVolume matches'}`,
				detail,
			}
		: {
				code: 'provisioning-failed',
				confidence: 'likely',
				problem: `is Pending: provisioner ${provisioner} has not created a volume`,
				detail,
			};
}

function diagnosePending(facts: Facts, claim: Claim): Diagnosis | null {
	const classes = listLive(facts, 'StorageClass');
	const name =
		getAnnotations(claim.live)['volume.beta.kubernetes.io/storage-class'] ??
		textAt(claim.live, 'spec.storageClassName');
	const volumeName = textAt(claim.live, 'spec.volumeName');
	if (volumeName !== null) {
		return diagnoseNamedVolume(facts, claim, volumeName) ?? diagnoseProvisioning(facts, claim, undefined);
	}

	if (name === null) {
		return diagnoseUnsetClass(facts, claim, classes);
	}

	const storageClass = classes?.find(item => getName(item) === name);
	return classes !== undefined && storageClass === undefined
		? {
				code: 'storage-class-missing',
				problem: `is Pending: StorageClass ${name} does not exist`,
				detail: `available StorageClasses: ${formatNames(classes.map(item => getName(item)))}`,
				fixes: [buildRecreateFix(facts, claim), ...offerExistingClass(facts, claim, name, classes)],
			}
		: diagnoseProvisioning(facts, claim, storageClass);
}

function diagnoseClaim(facts: Facts, claim: Claim): Diagnosis | null {
	const phase = textAt(claim.live, 'status.phase');
	const name = textAt(claim.live, 'spec.volumeName') ?? '';
	if (phase === 'Pending') {
		return isTerminating(claim.live) ? null : diagnosePending(facts, claim);
	}

	if (phase === 'Lost') {
		return {code: 'volume-lost', problem: `has lost PersistentVolume ${name}`, detail: 'status.phase is Lost'};
	}

	if (isTerminating(claim.live) && claim.users.length > 0 && name !== '') {
		const patch = buildPatchCommand(facts, {apiVersion: 'v1', kind: 'PersistentVolume', namespace: null, name}, [
			[['spec', 'persistentVolumeReclaimPolicy'], 'Retain'],
		]);
		return {
			code: 'claim-terminating',
			problem: 'is being deleted while pods still use it',
			detail: `deletion was requested at ${textAt(claim.live, 'metadata.deletionTimestamp')}`,
			impact: {
				level: 'degraded',
				summary: 'New pods cannot mount it, and its data may be deleted when the last pod stops.',
			},
			fixes: [
				buildFix(
					`Retain PersistentVolume ${name} before any pod restarts`,
					patch,
					'The volume then outlives the claim and can be bound to a new one.',
					'Set the reclaim policy back.',
				),
			],
		};
	}

	const conditions = getConditions(claim.live).filter(item => hasStatus(item, 'True'));
	const failure =
		conditions.find(({type}) => type.endsWith('ResizeError')) ??
		(conditions.some(({type}) => type === 'Resizing')
			? listWarnings(facts, claim).find(({reason}) => reason === 'VolumeResizeFailed')
			: undefined);
	return failure === undefined
		? null
		: {
				code: 'volume-resize-failed',
				problem: 'could not be resized',
				detail: failure.message,
				impact: {level: 'risk', summary: 'The volume keeps its old size.'},
			};
}

function describeImpact(blocked: readonly Workload[]): Cause['impact'] {
	return blocked.length === 0
		? {level: 'blocked', summary: 'No new pod can mount the claim, and helm --wait times out.'}
		: {
				level: blocked.every(({isHook}) => isHook)
					? 'blocked'
					: blocked.some(({pods}) => !pods?.some(pod => isPodReady(pod)))
						? 'outage'
						: 'degraded',
				summary: `Pods of ${formatNames(blocked.map(workload => formatResource(workload)))} cannot start without it.`,
			};
}

export const detectStorageProblems: Detector = facts => {
	const diagnosed = (facts.related?.claims ?? []).flatMap(live => {
		const name = getLiveObjectName(live);
		const mounts = (pod: ApiObject): boolean => listClaimNames(pod).includes(name.name);
		const users = getWorkloads(facts).filter(
			({namespace, pods}) => namespace === name.namespace && pods?.some(pod => mounts(pod)),
		);
		const blocked = users.filter(({pods}) =>
			pods?.some(pod => mounts(pod) && textAt(pod, 'status.phase') === 'Pending'),
		);
		const claim = {...name, live, users};
		const diagnosis = diagnoseClaim(facts, claim);
		return diagnosis === null ? [] : [{claim, blocked, diagnosis}];
	});
	return [...Map.groupBy(diagnosed, ({diagnosis}) => diagnosis.problem).values()].map(group => {
		const {
			claim,
			diagnosis: {problem, detail, ...diagnosis},
		} = group[0]!;
		const claims = group.map(item => item.claim);
		const blocked = [...new Set(group.flatMap(item => item.blocked))];
		const [event] = listWarnings(facts, claim);
		const isPending = textAt(claim.live, 'status.phase') === 'Pending';
		return createCause({
			rule: 'storage-unavailable',
			resource: claim,
			reason: event?.reason ?? null,
			summary: `${formatResource(claim)} ${problem}`,
			impact: describeImpact(blocked),
			evidence: [
				observe(claim, detail),
				event && quoteEvent(event),
				claims.length > 1 &&
					observe(claim, `also affects ${formatNames(claims.slice(1).map(({name}) => name))}`),
			],
			suspects: isPending
				? [
						suspect(claim, /^spec/u),
						...blocked.map(workload => suspect(workload, /persistentVolumeClaim|volumeClaimTemplates/u)),
					]
				: [],
			explains: diagnosis.impact?.level === 'risk' ? [] : [...claims, ...blocked],
			...diagnosis,
		});
	});
};
