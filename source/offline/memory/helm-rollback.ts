import {buildDesiredObject} from '../../drift/desired.ts';
import type {ServedKind} from '../../kubernetes/types.ts';
import {isNamespaced} from '../../manifest/address.ts';
import {hasLiveKeepPolicy, resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {splitManifest} from '../../manifest/split.ts';
import {isReleaseStatus} from '../../release/history/status.ts';
import {getInitialTransition} from '../../release/history/transitions.ts';
import type {Clock} from '../../shared/clock.ts';
import type {JsonValue} from '../../shared/json.ts';
import {
	applyServerSideInMemory,
	formatApplyConflictMessage,
	patchClientSideInMemory,
	toApplyConflicts,
	validateSimulatedUpdate,
} from './apply.ts';
import {completeRevertedRollout} from './deployment.ts';
import {
	createReleaseRecords,
	createTransitionCheck,
	getCustomLabels,
	runHooks,
	selectReleasesToPrune,
	setReleaseFields,
	type ReleaseName,
	type SimulatedRelease,
} from './helm-records.ts';
import {formatServerTimestamp, type LiveObjects} from './objects.ts';
import type {MemoryRecordStorage} from './storage.ts';

type ResourceApplyContext = {
	readonly live: LiveObjects;
	readonly kinds: readonly ServedKind[];
	readonly release: Pick<ReleaseName, 'namespace' | 'name'>;
	readonly method: 'ssa' | 'csa';
	/** `--force-conflicts`. */
	readonly force: boolean;
	/** RFC 3339, whole seconds. */
	readonly time: string;
};

type ThreeWayMergeInput = {readonly live: JsonValue; readonly previous: JsonValue; readonly desired: JsonValue};

type ResourceApplyResult =
	| {readonly ok: true; readonly value: JsonValue}
	| {readonly ok: false; readonly error: string};

/** Formats a resource as in Helm 4's errors: `shop/api apps/v1, Kind=Deployment`. */
const formatHelmResourceName = ({namespace, name, apiVersion, kind}: ManifestObject): string =>
	`${namespace ?? ''}/${name} ${apiVersion.includes('/') ? apiVersion : `/${apiVersion}`}, Kind=${kind}`;

/**
 * Returns the resource after the apply, or Helm's error if the API server rejects it. The messages come from
 * `patchResourceServerSide` and `patchResourceClientSide` in 4.3.1; 3.22.0 has the same patch error.
 */
const applyManifestResource = (
	object: ManifestObject,
	{live, previous, desired}: ThreeWayMergeInput,
	{method, force, time}: ResourceApplyContext,
): ResourceApplyResult => {
	if (method === 'csa') {
		const value = patchClientSideInMemory({live, previous, desired, time});
		const validationError = validateSimulatedUpdate(object, live, desired, value);
		return validationError === null
			? {ok: true, value}
			: {ok: false, error: `cannot patch "${object.name}" with kind ${object.kind}: ${validationError}`};
	}

	const result = applyServerSideInMemory({live, previous, desired, force, migrates: true, time});
	if (!result.ok) {
		return {
			ok: false,
			error:
				`conflict occurred while applying object ${formatHelmResourceName(object)}: ` +
				formatApplyConflictMessage(toApplyConflicts(result.conflicts)),
		};
	}

	const validationError = validateSimulatedUpdate(object, live, desired, result.value);
	return validationError === null
		? result
		: {
				ok: false,
				error: `server-side apply failed for object ${formatHelmResourceName(object)}: ${validationError}`,
			};
};

/**
 * Applies the target revision's resources, then deletes those that exist only in the previous revision, unless their
 * live resource policy is exactly `keep`.
 * If a resource is rejected, Helm 3 and 4 both apply the rest but delete nothing. Returns Helm's error message, or null
 * on success.
 */
const applyRollbackResources = (
	before: readonly ManifestObject[],
	after: readonly ManifestObject[],
	context: ResourceApplyContext,
): string | null => {
	const {live, kinds, release} = context;
	const buildDesired = ({document, apiVersion, kind}: ManifestObject): JsonValue => {
		const owner = {
			release: release.name,
			namespace: release.namespace,
			namespaced: isNamespaced(apiVersion, kind, kinds),
		};
		return buildDesiredObject(document.value, owner);
	};

	const previous = new Map(before.map(object => [object.address, buildDesired(object)]));
	const errors: string[] = [];
	for (const object of after) {
		const result = applyManifestResource(
			object,
			{live: live.get(object), previous: previous.get(object.address) ?? null, desired: buildDesired(object)},
			context,
		);
		if (result.ok) {
			live.write(object, result.value);
			completeRevertedRollout(live, object, context.time);
		} else {
			errors.push(result.error);
		}
	}

	if (errors.length > 0) {
		return errors.join(' && ');
	}

	const kept = new Set(after.map(({address}) => address));
	for (const object of before) {
		if (!kept.has(object.address) && !hasLiveKeepPolicy(live.get(object))) {
			live.remove(object);
		}
	}

	return null;
};

export type SimulatedRollbackRequest = ReleaseName & {
	/** The target revision. As in Helm, 0 means the previous revision. */
	readonly to: number;
	/** 0 or less is unlimited. */
	readonly historyMax: number;
	readonly hooks: boolean;
	readonly dryRun: boolean;
	readonly description: string | null;
	/** The value of `--server-side`. Null means `auto`, which uses the target revision's apply method. */
	readonly serverSide: boolean | null;
	readonly forceConflicts: boolean;
};

export type HelmSimulation = {
	readonly records: MemoryRecordStorage;
	readonly live: LiveObjects;
	readonly kinds: readonly ServedKind[];
	readonly clock: Clock;
	/** The simulated Helm version. Helm 3 drops the apply method, and `rollback_revision` was added in 4.3. */
	readonly major: number;
	readonly minor: number;
};

/** Null on success. Otherwise the message that Helm prints after `Error: `, or the signal that terminated it. */
type SimulatedRollbackResult = {readonly error: string} | {readonly signal: 'SIGINT'} | null;

/** Delays that make each step of the demo visible. */
const rollbackDelaysMs = {build: 900, apply: 700, wait: 1400};

const checkRollbackTransition = createTransitionCheck('rollback');

const findUnservedResource = (
	objects: readonly ManifestObject[],
	kinds: readonly ServedKind[],
): ManifestObject | undefined =>
	objects.find(
		({apiVersion, kind}) => !kinds.some(served => served.apiVersion === apiVersion && served.kind === kind),
	);

/** Helm's error for a manifest that uses a removed API (identical in 3.22.0 and 4.3.1). */
const formatManifestBuildError = (
	manifestLabel: 'current release' | 'new release',
	{apiVersion, kind, name, document}: ManifestObject,
): string =>
	`unable to build kubernetes objects from ${manifestLabel} manifest: resource mapping not found for name: ` +
	`"${name}" namespace: "${document.namespace ?? ''}" from "": ` +
	`no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`;

/** Finds the latest and the target revision, or returns Helm's error message. */
const resolveRollbackRevisions = (
	history: readonly SimulatedRelease[],
	hasRecords: boolean,
	{name, to}: SimulatedRollbackRequest,
): {readonly last: SimulatedRelease; readonly target: SimulatedRelease} | {readonly error: string} => {
	if (to < 0) {
		return {error: 'invalid release revision'};
	}

	const last = history.at(-1);
	if (last === undefined) {
		return {error: hasRecords ? `no revision for release "${name}"` : 'release: not found'};
	}

	const targetRevision = to === 0 ? last.version - 1 : to;
	const target = history.find(({version}) => version === targetRevision);
	return target === undefined ? {error: `release has no ${targetRevision} version`} : {last, target};
};

/** Helm 3 always applies client-side. Helm 4 uses the target revision's method unless `--server-side` overrides it. */
const selectApplyMethod = (
	{serverSide}: SimulatedRollbackRequest,
	{release: {applyMethod}}: SimulatedRelease,
	major: number,
): 'ssa' | 'csa' => (major >= 4 && (serverSide ?? applyMethod === 'ssa') ? 'ssa' : 'csa');

/**
 * After a rejected apply, Helm marks the previous revision superseded regardless of its status (verified with 3.22.0
 * and 4.3.1).
 */
const markSuperseded = ({release: {json, status}}: SimulatedRelease): string =>
	isReleaseStatus(status) && status !== 'superseded'
		? setReleaseFields(json, {'info.status': checkRollbackTransition('last', status, 'superseded')})
		: json;

/**
 * Simulates `helm rollback` with the same sequence of writes as Helm 3.22 or 4.3 (`pkg/action/rollback.go`).
 * Helm first creates a `pending-rollback` record with the target's chart, values, manifest, hooks, notes, custom labels
 * and apply method. The record stays pending if a manifest cannot be built or Helm is interrupted. If a resource is
 * rejected, it becomes `failed` and the previous revision `superseded`. On success, every deployed record becomes
 * `superseded`, and then the new one `deployed`.
 */
export const simulateRollback = async (
	request: SimulatedRollbackRequest,
	{records, live, kinds, clock, major, minor}: HelmSimulation,
	signal: AbortSignal,
): Promise<SimulatedRollbackResult> => {
	const release = createReleaseRecords(records, clock, request, major);
	const prepared = resolveRollbackRevisions(release.history(), release.exist(), request);
	if ('error' in prepared) {
		return prepared;
	}

	if (request.dryRun) {
		return null;
	}

	const {last, target} = prepared;
	for (const oldest of selectReleasesToPrune(release.history(), request.historyMax)) {
		release.remove(oldest);
	}

	const labels = getCustomLabels(target.object);
	const now = new Date(clock.now()).toISOString();
	let json = setReleaseFields(target.release.json, {
		version: last.version + 1,
		'info.first_deployed': last.release.firstDeployed ?? now,
		'info.last_deployed': now,
		'info.description': request.description ?? `Rollback to ${target.version}`,
		'info.status': getInitialTransition('rollback')?.to ?? null,
		...(major === 4 && minor >= 3 && {'info.rollback_revision': target.version}),
	});
	if (!release.create(json, labels).ok) {
		return {error: 'release: already exists'};
	}

	await clock.sleep(rollbackDelaysMs.build, signal);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const before = resolveManifestObjects(splitManifest(last.release.manifest), request.namespace, kinds);
	const after = resolveManifestObjects(splitManifest(target.release.manifest), request.namespace, kinds);
	for (const [manifestLabel, objects] of [
		['current release', before],
		['new release', after],
	] as const) {
		const missing = findUnservedResource(objects, kinds);
		if (missing !== undefined) {
			return {error: formatManifestBuildError(manifestLabel, missing)};
		}
	}

	const save = (text: string): void => {
		json = text;
		release.update(json, labels);
	};

	const hookContext = {hooks: request.hooks ? target.release.hooks : [], clock, signal, save};
	json = await runHooks('pre-rollback', json, hookContext);
	await clock.sleep(rollbackDelaysMs.apply, signal);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const applyError = applyRollbackResources(before, after, {
		live,
		kinds,
		release: request,
		method: selectApplyMethod(request, target, major),
		force: request.forceConflicts,
		time: formatServerTimestamp(clock.now()),
	});
	if (applyError !== null) {
		release.update(markSuperseded(last), last.object.labels);
		save(
			setReleaseFields(json, {
				'info.status': checkRollbackTransition('new', 'pending-rollback', 'failed'),
				'info.description': `Rollback "${request.name}" failed: ${applyError}`,
			}),
		);
		return {error: applyError};
	}

	await clock.sleep(rollbackDelaysMs.wait, signal);
	json = await runHooks('post-rollback', json, hookContext);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const deployed = release.history().filter(({object}) => object.labels['status'] === 'deployed');
	for (const record of deployed) {
		release.update(
			setReleaseFields(record.release.json, {
				'info.status': checkRollbackTransition('every-deployed', 'deployed', 'superseded'),
			}),
			record.object.labels,
		);
	}

	save(setReleaseFields(json, {'info.status': checkRollbackTransition('new', 'pending-rollback', 'deployed')}));
	return null;
};
