/** Flux's HelmRelease: which Helm release it manages, and what helm-controller is doing with it. */
import {createHash} from 'node:crypto';
import {getName, listAt, objectAt, textAt, timeAt} from '../kubernetes/fields.ts';
import {
	findCondition,
	findConditionWithStatus,
	getIntegerField,
	getResourceStatus,
	getSpec,
	type Condition,
} from '../kubernetes/object-fields.ts';
import type {ServedKind} from '../kubernetes/types.ts';
import {formatCount} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';

export const helmReleaseKind: ServedKind = {
	apiVersion: 'helm.toolkit.fluxcd.io/v2',
	kind: 'HelmRelease',
	plural: 'helmreleases',
	namespaced: true,
};

/**
 * - `unobserved`: the controller has not seen the current spec.
 * - `blocked`: it fails before Helm writes a revision.
 * - `retrying`, `stalled`: revisions failed, and retries are left or exhausted.
 */
type HelmReleaseState = 'ready' | 'progressing' | 'unobserved' | 'blocked' | 'retrying' | 'stalled' | 'suspended';

export type HelmRelease = {
	readonly namespace: string;
	readonly name: string;
	readonly version: string;
	readonly releaseName: string;
	readonly storageNamespace: string;
	readonly targetNamespace: string;
	/** The records and resources are in another cluster. */
	readonly isRemote: boolean;
	readonly state: HelmReleaseState;
	/** The last failure. While the state is `suspended` or `unobserved`, it may concern an earlier spec. */
	readonly failure: Condition | null;
	/** `install` or `upgrade`. */
	readonly action: string;
	readonly failedAttempts: number;
	/** When the object was created or last edited, in milliseconds since the epoch. */
	readonly changedAt: number;
	/** The last revision that the controller wrote. */
	readonly latest: {readonly revision: number | null; readonly status: string | null};
};

const maxReleaseNameLength = 53;

/** Follows `ShortenName` in helm-controller. */
const shortenReleaseName = (name: string): string =>
	name.length <= maxReleaseNameLength
		? name
		: `${name.slice(0, 40)}-${createHash('sha256').update(name).digest('hex').slice(0, 12)}`;

const isObserved = (object: ApiObject, type: string): boolean =>
	listAt(object, 'status.conditions').some(
		condition =>
			condition['type'] === type &&
			[null, textAt(object, 'metadata.generation')].includes(textAt(condition, 'observedGeneration')),
	);

/** Ready is Unknown during a retry and describes the remediation after it. Other conditions keep the error. */
function findFailure(object: ApiObject): Condition | null {
	if (findConditionWithStatus(object, 'Ready', 'True') !== null) {
		return null;
	}

	const ready = findConditionWithStatus(object, 'Ready', 'False');
	if (ready !== null && ready.reason !== findCondition(object, 'Remediated')?.reason) {
		return ready;
	}

	const [attempt] = ['Released', 'TestSuccess']
		.filter(type => ready !== null || isObserved(object, type))
		.flatMap(type => findConditionWithStatus(object, type, 'False') ?? []);
	return attempt ?? ready ?? findConditionWithStatus(object, 'Stalled', 'True');
}

function getState(object: ApiObject, failure: Condition | null, failedAttempts: number): HelmReleaseState {
	if (getSpec(object)['suspend'] === true) {
		return 'suspended';
	}

	if (!['Ready', 'Stalled'].some(type => isObserved(object, type))) {
		return 'unobserved';
	}

	if (failure === null) {
		return findConditionWithStatus(object, 'Ready', 'True') === null ? 'progressing' : 'ready';
	}

	// The failure counts of an earlier spec remain until the controller has loaded the new chart and values.
	if (failure.type === 'Ready' && !/^(?:Install|Upgrade|Test|Rollback|Uninstall)/u.test(failure.reason)) {
		return 'blocked';
	}

	if (findConditionWithStatus(object, 'Stalled', 'True') !== null) {
		return 'stalled';
	}

	if (failedAttempts > 0) {
		return 'retrying';
	}

	// New values from a ConfigMap or a new chart clear the counts, but leave the generation and the old error.
	return failure.type === 'Ready' || textAt(object, 'status.failures') !== null ? 'blocked' : 'progressing';
}

export function parseHelmRelease(object: ApiObject): HelmRelease {
	const name = getName(object);
	const namespace = textAt(object, 'metadata.namespace') ?? '';
	const target = textAt(object, 'spec.targetNamespace');
	const [latest = {}] = listAt(object, 'status.history');
	const action =
		textAt(object, 'status.lastAttemptedReleaseAction') ??
		(latest['version'] === undefined ? 'install' : 'upgrade');
	const failedAttempts = getIntegerField(getResourceStatus(object), `${action}Failures`) ?? 0;
	const failure = findFailure(object);
	const edits = listAt(object, 'metadata.managedFields').filter(entry => 'f:spec' in objectAt(entry, 'fieldsV1'));
	return {
		namespace,
		name,
		version: textAt(object, 'metadata.resourceVersion') ?? '',
		releaseName: shortenReleaseName(
			textAt(object, 'spec.releaseName') ?? (target === null ? name : `${target}-${name}`),
		),
		storageNamespace:
			textAt(object, 'status.storageNamespace') ?? textAt(object, 'spec.storageNamespace') ?? namespace,
		targetNamespace: target ?? namespace,
		isRemote: 'kubeConfig' in getSpec(object),
		state: getState(object, failure, failedAttempts),
		failure,
		action,
		failedAttempts,
		changedAt: Math.max(
			timeAt(object, 'metadata.creationTimestamp') ?? 0,
			...edits.map(entry => timeAt(entry, 'time') ?? 0),
		),
		latest: {revision: getIntegerField(latest, 'version'), status: textAt(latest, 'status')},
	};
}

type ReleaseName = {readonly namespace: string | null; readonly name: string};

/** `release.namespace` is that of the records. */
export const managesRecords = (helmRelease: HelmRelease, release: ReleaseName): boolean =>
	!helmRelease.isRemote &&
	helmRelease.releaseName === release.name &&
	helmRelease.storageNamespace === release.namespace;

/** Null stands for all namespaces. */
export const isInNamespace = (helmRelease: HelmRelease, namespace: string | null): boolean =>
	namespace === null ||
	namespace === helmRelease.namespace ||
	(!helmRelease.isRemote && [helmRelease.storageNamespace, helmRelease.targetNamespace].includes(namespace));

/** Finds the HelmRelease that a user means by either of its names and any of its namespaces, unless that is ambiguous. */
export function findHelmReleaseByName<T extends HelmRelease>(all: readonly T[], query: ReleaseName): T | null {
	const matches = all.filter(
		item => [item.name, item.releaseName].includes(query.name) && isInNamespace(item, query.namespace),
	);
	return (
		matches.find(item => managesRecords(item, query)) ??
		matches.find(({namespace, name}) => namespace === query.namespace && name === query.name) ??
		(matches.length === 1 ? matches[0]! : null)
	);
}

export const formatHelmRelease = ({namespace, name}: ReleaseName): string => `HelmRelease ${namespace}/${name}`;

/** A change can wait this long in the queue of a busy controller, which is Flux's default timeout for one release. */
const observationGracePeriodMs = 300_000;

export const isOverdue = ({state, changedAt}: HelmRelease, now: number): boolean =>
	state === 'unobserved' && now - changedAt > observationGracePeriodMs;

/** A short description for lists, or null if the HelmRelease needs no attention. */
export function summarizeFluxProblem(helmRelease: HelmRelease, now: number): string | null {
	const {state, failure, failedAttempts, action} = helmRelease;
	if (isOverdue(helmRelease, now)) {
		return 'Flux is not reconciling';
	}

	if (failure === null || state === 'suspended' || state === 'progressing') {
		return null;
	}

	return (state === 'stalled' || state === 'retrying') && failedAttempts > 0
		? `Flux ${state}: ${formatCount(failedAttempts, `failed ${action}`)}`
		: `Flux ${failure.reason}: ${failure.message}`;
}
