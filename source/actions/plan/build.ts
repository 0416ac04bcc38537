import {createHash} from 'node:crypto';
import {getPolicyValues} from '../../config/policy.ts';
import {isProtectedTarget} from '../../config/protected.ts';
import {shortenAddress} from '../../diff/condense.ts';
import {readHelmOwnership} from '../../drift/desired.ts';
import type {FieldOwner} from '../../drift/types.ts';
import type {CommandTarget} from '../../helm/command.ts';
import type {PolicyValues} from '../../helm/options.ts';
import {getUid} from '../../kubernetes/fields.ts';
import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ClusterIdentity} from '../../kubernetes/types.ts';
import type {History} from '../../release/history/types.ts';
import type {Session} from '../../session/types.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {compareText, joinWithAnd} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import {resumeInstructions, type ExternalOwner} from '../../triage/owners.ts';
import {type Blocker, toPlanBlocker} from './blocker.ts';
import {validateHelmArguments, type HelmContext} from './context.ts';
import {listConfigBackups} from './backup.ts';
import {listAffectedFields, listLostData, toConsequenceNotes, toConsequenceWarnings} from './consequences.ts';
import {
	getPlanVerdict,
	type PinnedRecord,
	type Plan,
	type PlanBlocker,
	type PlannedObject,
	type PlanStep,
	type PlannedField,
} from './types.ts';

/**
 * Returns the name that the user must type or pass to `--confirm-context` in a protected context or namespace,
 * otherwise null. Falls back to the server address if there is no kube context.
 */
export const getContextToConfirm = ({
	cluster,
	protectedContext,
}: Pick<Plan, 'cluster' | 'protectedContext'>): string | null =>
	protectedContext ? (cluster.context ?? cluster.server) : null;

/** Makes the digest independent of the key order that the server returned. */
const sortKeysDeep = (value: JsonValue): JsonValue => {
	if (typeof value !== 'object' || value === null) {
		return value;
	}

	return Array.isArray(value)
		? (value as readonly JsonValue[]).map(item => sortKeysDeep(item))
		: Object.fromEntries(
				Object.entries(value)
					.toSorted(([a], [b]) => compareText(a, b))
					.map(([key, inner]) => [key, sortKeysDeep(inner)]),
			);
};

export const hashJson = (value: JsonValue): string =>
	createHash('sha256')
		.update(JSON.stringify(sortKeysDeep(value)))
		.digest('hex');

export const isChangedByPlan = ({change}: PlannedObject): boolean =>
	['create', 'patch', 'recreate', 'delete'].includes(change);

const serializeResource = (object: PlannedObject): readonly JsonValue[] => [
	object.address,
	object.change,
	isChangedByPlan(object) ? object.uid : null,
	object.fields
		.filter(({outcome}) => outcome !== 'survives')
		.map(({path, before}) => [formatFieldPath(path), sortKeysDeep(before)]),
];

/**
 * Excludes resourceVersion, which changes on every status update. The patched fields are hashed separately, and so is
 * the manifest from which a resource is created in Helm's place.
 */
const serializePatchOptions = ({target, propagation, disowned, owned, content, helmMethod}: ObjectPatch): JsonValue => [
	target.uid,
	propagation,
	disowned.map(({manager, operation}) => [manager, operation]),
	owned.map(entry => sortKeysDeep(entry)),
	...(content === undefined || helmMethod !== undefined ? [] : [hashJson(content)]),
];

/** The annotation that `kubectl rollout restart` sets. Its new value is the current time, so digests leave it out. */
export const restartAnnotation = 'kubectl.kubernetes.io/restartedAt';

const serializeStep = ({id, command, patch}: PlanStep): readonly JsonValue[] =>
	patch === null
		? [id, command]
		: [
				id,
				command,
				[
					patch.object,
					patch.operation,
					patch.changes.map(({path, from, to}) => [
						path,
						sortKeysDeep(from),
						path.includes(restartAnnotation) ? null : sortKeysDeep(to),
					]),
					...(patch.subject === 'object' ? [serializePatchOptions(patch)] : []),
				],
			];

type DraftPlan = Omit<Plan, 'digest' | 'verdict'>;

/**
 * Returns a hexadecimal SHA-256 of the cluster identity, each release record's UID and resourceVersion, the exact
 * commands and patches, and each resource's planned change. For changed resources it also covers the UID and the live
 * values of the changed fields.
 * Messages, acknowledgments, backup names and timestamps are excluded, so the same action on the same state always has
 * the same digest.
 */
const computePlanDigest = ({
	action,
	cluster,
	records,
	steps,
	objects,
	checksums = {},
	consequences,
}: DraftPlan): string =>
	createHash('sha256')
		.update(
			JSON.stringify([
				action,
				[cluster.context, cluster.server, cluster.namespace, cluster.uid],
				records
					.toSorted((a, b) => compareText(a.name, b.name))
					.map(({name, uid, resourceVersion}) => [name, uid, resourceVersion]),
				objects.toSorted((a, b) => compareText(a.address, b.address)).map(object => serializeResource(object)),
				steps.map(step => serializeStep(step)),
				...Object.entries(checksums),
				...listLostData(consequences),
				...listAffectedFields(consequences),
			]),
		)
		.digest('hex');

export const minDigestLength = 16;

/** Accepts the full digest or a prefix of at least `minDigestLength` characters. */
export const matchesDigest = (given: string, digest: string): boolean =>
	given.length >= minDigestLength && digest.startsWith(given.toLowerCase());

/**
 * Returns the acknowledged external owners of the release, such as a GitOps controller. The user must type each name,
 * so that an owner is not bypassed by accident.
 */
export const listOwnersToConfirm = ({reasons}: Pick<Plan, 'reasons'>): readonly string[] => [
	...new Set(
		reasons.flatMap(({code, object, acknowledged}) =>
			code === 'owned-elsewhere' && acknowledged && object !== null ? [object] : [],
		),
	),
];

export type PlanContext = Pick<
	HelmContext,
	'history' | 'cluster' | 'protection' | 'backend' | 'readOnly' | 'acknowledge'
>;

type PlanContents = Pick<Plan, 'from' | 'steps' | 'objects' | 'notes'> &
	Partial<Plan> & {readonly blockers: readonly Blocker[]};

/** Derives the digest and the verdict. A plan must pass through here again after any change to its steps or blockers. */
export function sealPlan<P extends DraftPlan>(plan: P): P & Pick<Plan, 'digest' | 'verdict'> {
	return {...plan, digest: computePlanDigest(plan), verdict: getPlanVerdict(plan.reasons)};
}

/** Adds the Secrets and ConfigMaps that are backed up to the title of the backup step. */
export function nameConfigBackups(plan: Pick<Plan, 'steps' | 'objects' | 'consequences'>): readonly PlanStep[] {
	const saved = listConfigBackups(plan).map(address => shortenAddress(address));
	return plan.steps.map(step => {
		const {id, title, baseTitle = title} = step;
		return id === 'backup' && saved.length > 0
			? {...step, baseTitle, title: `${baseTitle}, and ${formatTruncatedList(saved)}`}
			: step;
	});
}

export const pinRecord = ({name, uid, resourceVersion}: StoredObject, revision: number | null): PinnedRecord => ({
	name,
	uid,
	resourceVersion,
	revision,
});

/** Captures each release record's UID and resourceVersion so that execution can detect a stale plan. */
export const pinRecords = (history: History): readonly PinnedRecord[] =>
	history.revisions.map(({record, revision}) => pinRecord(record.object, revision));

/** Returns why this session cannot execute any plan, or null if it can. */
const findSessionRestriction = ({readOnly, backend}: PlanContext): PlanBlocker | null => {
	const reason = {object: null, acknowledge: null, acknowledged: false};
	if (backend === 'folder') {
		return {
			...reason,
			code: 'folder',
			message: 'This release was loaded from files, so the plan can only be previewed.',
		};
	}

	return readOnly
		? {...reason, code: 'read-only', message: 'This session is read-only, so the plan can only be previewed.'}
		: null;
};

/**
 * Builds the safety fields that every action needs: digest, pinned records, verdict and required confirmations.
 * The verdict is `stop` while any blocker is unacknowledged. Session limits (read-only, offline) go in `unavailable`,
 * because they do not depend on the action.
 */
export function buildBasePlan<A extends string>(
	action: A,
	context: PlanContext,
	{blockers, consequences = [], warnings = [], notes, ...contents}: PlanContents,
): Plan & {readonly action: A} {
	const {history, cluster, protection, acknowledge} = context;
	return sealPlan({
		to: null,
		hooks: [],
		prunes: [],
		method: null,
		images: [],
		policy: null,
		...contents,
		action,
		release: history.release,
		cluster,
		consequences,
		reasons: blockers.map(blocker => toPlanBlocker(blocker, acknowledge)),
		steps: nameConfigBackups({...contents, consequences}),
		warnings: [...warnings, ...toConsequenceWarnings(consequences)],
		notes: [...notes, ...toConsequenceNotes(consequences)],
		protectedContext: isProtectedTarget(protection, cluster),
		where: [cluster.context ?? cluster.server ?? 'no context', cluster.namespace, history.release.name].join(' › '),
		records: pinRecords(history),
		unavailable: findSessionRestriction(context),
	});
}

/** Omitted properties default to null or empty, meaning unknown. */
export const createPlannedResource = (
	{address, apiVersion, kind, namespace, name}: ObjectName & {readonly address: string},
	rest: Pick<PlannedObject, 'change' | 'why'> & Partial<PlannedObject>,
): PlannedObject => ({
	address,
	apiVersion,
	kind,
	namespace,
	name,
	fields: [],
	refusal: null,
	owner: null,
	uid: null,
	live: null,
	wanted: null,
	...rest,
});

export const toPlannedField = (change: FieldChange, reason: string, owner: FieldOwner | null = null): PlannedField => ({
	...change,
	outcome: 'restored',
	reason,
	owner,
	taken: false,
});

/** Returns `NAMESPACE/NAME` from the Helm ownership annotations, or null if they are absent. */
export const getOwningRelease = (
	live: JsonValue,
	{namespace: defaultNamespace}: Pick<ClusterIdentity, 'namespace'>,
): string | null => {
	const {release, namespace} = readHelmOwnership(live);
	return release === null ? null : `${namespace ?? defaultNamespace}/${release}`;
};

export const summarizeLiveResource = (
	live: JsonValue,
	cluster: Pick<ClusterIdentity, 'namespace'>,
): Pick<PlannedObject, 'owner' | 'uid' | 'live'> => ({owner: getOwningRelease(live, cluster), uid: getUid(live), live});

export const buildClientDeadNotes = ({clientDead, lock}: Pick<HelmContext, 'clientDead' | 'lock'>): readonly string[] =>
	clientDead === null || lock === null || lock.verdict === 'held'
		? []
		: [`You stated that the Helm client that created revision ${lock.revision} has stopped: ${clientDead}`];

/** Explains how to resume each tool that manages the release after the action, unless the plan covers that itself. */
export const buildResumeNotes = (owners: readonly ExternalOwner[], handlesFlux = false): readonly string[] =>
	[...new Set(owners.map(({tool}) => tool))]
		.filter(tool => tool !== 'flux' || !handlesFlux)
		.map(tool => `Afterward, ${resumeInstructions[tool]}.`);

export const buildClusterIdentityNotes = ({cluster, backend}: PlanContext): readonly string[] =>
	cluster.uid === null && backend === 'cluster'
		? ['Cannot read the kube-system namespace UID, so the cluster is identified by its release record UIDs.']
		: [];

/** How long to watch a previously locked release for a late write by the original Helm client. */
const lateWriteWatchSeconds = 60;

export const getWatchSeconds = ({watchAfterAction, watchFor}: Session): number =>
	watchAfterAction ?? watchFor ?? lateWriteWatchSeconds;

export const formatWatchTitle = (seconds: number): string =>
	seconds === 0 ? 'skip watching the release records (--watch-for 0)' : `watch the release records for ${seconds} s`;

const readOnlyStepDefaults = {command: null, patch: null, reverse: 'not needed: this step is read-only'};

export const createBackupStep = (
	title: string,
	effect = 'saves an exact copy of each release record to a file that only you can read',
): PlanStep => ({
	id: 'backup',
	title,
	command: null,
	patch: null,
	effect,
	precondition: 'the cluster and release records are unchanged since planning',
	reverse: 'not needed: this step does not change the cluster',
});

export const createHistoryBackupStep = ({revisions, release}: History): PlanStep =>
	createBackupStep(
		`back up ${revisions.length === 1 ? 'the release record' : `all ${revisions.length} release records`} of ${release.name}`,
	);

export const createCheckStep = (title: string, precondition: string): PlanStep => ({
	id: 'check',
	title,
	...readOnlyStepDefaults,
	effect: 'reads the release records again',
	precondition,
});

/** The final step of every action on a locked release. */
export const watchStep: PlanStep = {
	id: 'watch',
	title: formatWatchTitle(lateWriteWatchSeconds),
	...readOnlyStepDefaults,
	effect: 'detects a late write by the Helm client that held the lock; can be skipped',
	precondition: 'the check has completed',
};

/** Backs up, runs Helm, checks the result and, after a lock, watches for a late write. */
export const buildHelmSteps = (
	facts: HelmContext,
	{
		buildCommand,
		...run
	}: Pick<PlanStep, 'title' | 'effect' | 'reverse'> & {
		readonly buildCommand: (target: CommandTarget & {readonly policy: PolicyValues}) => readonly string[];
	},
	check: string,
	podSteps: readonly PlanStep[] = [],
): readonly PlanStep[] => {
	const {history, helm, cluster, release, helmFlags, policy, lock} = facts;
	const target = {...cluster, helm, release: release.name, flags: helmFlags, policy: getPolicyValues(policy)};
	return [
		createHistoryBackupStep(history),
		{
			id: 'run',
			...run,
			command: validateHelmArguments(facts) === null ? buildCommand(target) : null,
			patch: null,
			precondition: `the cluster and release records are unchanged since planning, and revision ${history.helmView.last ?? '?'} is the latest`,
		},
		...podSteps,
		createCheckStep(check, 'Helm has exited'),
		...(lock === null || lock.verdict === 'none' ? [] : [watchStep]),
	];
};

export const formatTruncatedList = (items: readonly string[]): string => joinWithAnd(items, items.length === 4 ? 4 : 3);
