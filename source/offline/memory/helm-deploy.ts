/** The steps that a simulated rollback and a simulated upgrade share. */
import {buildDesiredObject} from '../../drift/desired.ts';
import {isSameKindVersion} from '../../kubernetes/resource-name.ts';
import type {ServedKind} from '../../kubernetes/types.ts';
import {isNamespaced} from '../../manifest/address.ts';
import {hasLiveKeepPolicy, resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {splitManifest} from '../../manifest/split.ts';
import {selectRecordsToPrune} from '../../release/history/revisions.ts';
import type {Clock} from '../../shared/clock.ts';
import type {JsonValue} from '../../shared/json.ts';
import {
	applyServerSideInMemory,
	formatApplyConflictMessage,
	patchClientSideInMemory,
	toApplyConflicts,
	validateSimulatedUpdate,
	type ClientSidePatchInput,
} from './apply.ts';
import {reconcileIntervalMs, type Controllers} from './controllers.ts';
import {completeRevertedRollout} from './deployment.ts';
import {
	createReleaseRecords,
	getCustomLabels,
	runHooks,
	setReleaseFields,
	type ReleaseName,
	type SimulatedRelease,
} from './helm-records.ts';
import {deleteObject, formatServerTimestamp, type LiveObjects} from './objects.ts';
import type {RecordedRender} from './simulation.ts';
import type {MemoryRecordStorage} from './storage.ts';

type ResourceApplyContext = {
	readonly live: LiveObjects;
	readonly kinds: readonly ServedKind[];
	readonly release: Pick<ReleaseName, 'namespace' | 'name'>;
	readonly hasControllers: boolean;
	readonly method: 'ssa' | 'csa';
	/** `--force-conflicts`. */
	readonly force: boolean;
	/** RFC 3339, whole seconds. */
	readonly time: string;
};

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
	{live, previous, desired}: Omit<ClientSidePatchInput, 'time'>,
	{method, force, time}: ResourceApplyContext,
): ResourceApplyResult => {
	if (method === 'csa') {
		const value = patchClientSideInMemory({live, previous, desired, time});
		const validationError = validateSimulatedUpdate(object, live, desired, value);
		return validationError === null
			? {ok: true, value}
			: {ok: false, error: `cannot patch "${object.name}" with kind ${object.kind}: ${validationError}`};
	}

	const resourceName = formatHelmResourceName(object);
	const result = applyServerSideInMemory({live, previous, desired, force, migrates: true, time});
	if (!result.ok) {
		const conflicts = formatApplyConflictMessage(toApplyConflicts(result.conflicts));
		return {ok: false, error: `conflict occurred while applying object ${resourceName}: ${conflicts}`};
	}

	const validationError = validateSimulatedUpdate(object, live, desired, result.value);
	return validationError === null
		? result
		: {ok: false, error: `server-side apply failed for object ${resourceName}: ${validationError}`};
};

/**
 * Applies the target revision's resources, then deletes those that exist only in the previous revision, unless their
 * live resource policy is exactly `keep`.
 * If a resource is rejected, Helm 3 and 4 both apply the rest but delete nothing. Returns Helm's error message, or null
 * on success.
 */
const applyResources = (
	before: readonly ManifestObject[],
	after: readonly ManifestObject[],
	context: ResourceApplyContext,
): string | null => {
	const {live, kinds, release} = context;
	const buildDesired = ({document, apiVersion, kind}: ManifestObject): JsonValue => {
		const namespaced = isNamespaced(apiVersion, kind, kinds);
		return buildDesiredObject(document.value, {release: release.name, namespace: release.namespace, namespaced});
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
			if (!context.hasControllers) {
				completeRevertedRollout(live, object, context.time);
			}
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
			deleteObject(live, object, context);
		}
	}

	return null;
};

export type DeployRequest = ReleaseName & {
	/** The timeout in milliseconds, or null without `--wait`. */
	readonly wait: number | null;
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
	/** Null if the recording does not say how its containers behave. */
	readonly controllers: Controllers | null;
	readonly renders: readonly RecordedRender[];
	/** The simulated Helm version. Helm 3 drops the apply method, and `rollback_revision` was added in 4.3. */
	readonly major: number;
	readonly minor: number;
};

/** Null on success. Otherwise the message that Helm prints after `Error: `, or the signal that terminated it. */
export type DeployResult = {readonly error: string} | {readonly signal: 'SIGINT'} | null;

/** Delays that make each step of the demo visible. */
const delaysMs = {build: 900, apply: 700, wait: 1400};

export const findUnservedResource = (
	objects: readonly ManifestObject[],
	kinds: readonly ServedKind[],
): ManifestObject | undefined => objects.find(object => !kinds.some(served => isSameKindVersion(served, object)));

/** Helm's error for a manifest that uses a removed API (identical in 3.22.0 and 4.3.1). */
const formatManifestBuildError = (
	manifestLabel: 'current release' | 'new release',
	{apiVersion, kind, name, document}: ManifestObject,
): string =>
	`unable to build kubernetes objects from ${manifestLabel} manifest: resource mapping not found for name: ` +
	`"${name}" namespace: "${document.namespace ?? ''}" from "": ` +
	`no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`;

/** Helm 3 always applies client-side. Helm 4 uses the target revision's method unless `--server-side` overrides it. */
const selectApplyMethod = (
	{serverSide}: DeployRequest,
	{release: {applyMethod}}: SimulatedRelease,
	major: number,
): 'ssa' | 'csa' => (major >= 4 && (serverSide ?? applyMethod === 'ssa') ? 'ssa' : 'csa');

/**
 * After a rejected apply, Helm marks the previous revision superseded regardless of its status (verified with 3.22.0
 * and 4.3.1).
 */
const markSuperseded = ({release}: SimulatedRelease): string =>
	setReleaseFields(release.json, {'info.status': 'superseded'});

export const listManifestObjects = (
	{release, object}: SimulatedRelease,
	kinds: readonly ServedKind[],
): readonly ManifestObject[] => resolveManifestObjects(splitManifest(release.manifest), object.namespace ?? '', kinds);

/** Simulated pods start within seconds or never, so there is no point in sitting out Helm's five minutes. */
const maxWaitMs = 20_000;

/** Returns Helm's error if a workload does not become ready. */
const waitForWorkloads = async (
	objects: readonly ManifestObject[],
	timeoutMs: number | null,
	{controllers, clock}: HelmSimulation,
	signal: AbortSignal,
): Promise<string | null> => {
	if (controllers === null || timeoutMs === null) {
		await clock.sleep(delaysMs.wait, signal);
		return null;
	}

	const deadline = clock.now() + Math.min(timeoutMs, maxWaitMs);
	while (clock.now() < deadline && !signal.aborted) {
		await clock.sleep(reconcileIntervalMs, signal);
		controllers.reconcile();
		if (objects.every(controllers.isReady)) {
			return null;
		}
	}

	return signal.aborted ? null : 'context deadline exceeded';
};

type NewRevision = {
	readonly operation: 'rollback' | 'upgrade';
	/** The pending record. */
	readonly json: string;
	/** The revision that Helm takes to be in the cluster. */
	readonly current: SimulatedRelease;
	/** The revision whose custom labels and apply method carry over. */
	readonly source: SimulatedRelease;
};

/**
 * Deploys a revision with the same sequence of writes as Helm 3.22 or 4.3.
 * The record stays pending if a manifest cannot be built or Helm is interrupted, and becomes `failed` if a resource is
 * rejected or not ready. On success, every deployed record becomes `superseded`, and then the new one `deployed`.
 */
export const deployRevision = async (
	{operation, json: pending, current, source}: NewRevision,
	request: DeployRequest,
	simulation: HelmSimulation,
	signal: AbortSignal,
): Promise<DeployResult> => {
	if (request.dryRun) {
		return null;
	}

	const {records, live, kinds, clock, major, controllers} = simulation;
	const release = createReleaseRecords(records, clock, request, major);
	const isDeployed = ({object}: SimulatedRelease): boolean => object.labels['status'] === 'deployed';
	for (const oldest of selectRecordsToPrune(release.history(), request.historyMax, isDeployed)) {
		release.remove(oldest);
	}

	const labels = getCustomLabels(source.object);
	let json = pending;
	if (!release.create(json, labels).ok) {
		return {error: 'release: already exists'};
	}

	const created = release.history().at(-1)!;
	await clock.sleep(delaysMs.build, signal);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const before = listManifestObjects(current, kinds);
	const after = listManifestObjects(created, kinds);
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

	const markFailed = (subject: string, error: string): DeployResult => {
		const description = `${operation === 'upgrade' ? 'Upgrade' : subject} "${request.name}" failed: ${error}`;
		save(setReleaseFields(json, {'info.status': 'failed', 'info.description': description}));
		return {error};
	};

	const hooks = request.hooks ? created.release.hooks : [];
	// Simulated hooks succeed and leave nothing behind, not even the Job of an earlier run.
	for (const hook of hooks.filter(({events}) => events.some(event => event.endsWith(operation)))) {
		for (const object of resolveManifestObjects(splitManifest(hook.manifest), request.namespace, kinds)) {
			if (object.kind === 'Job') {
				deleteObject(live, object, {time: formatServerTimestamp(clock.now())});
			}
		}
	}

	const hookContext = {hooks, clock, signal, save};
	json = await runHooks(`pre-${operation}`, json, hookContext);
	await clock.sleep(delaysMs.apply, signal);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const applyError = applyResources(before, after, {
		live,
		kinds,
		release: request,
		hasControllers: controllers !== null,
		method: selectApplyMethod(request, source, major),
		force: request.forceConflicts,
		time: formatServerTimestamp(clock.now()),
	});
	if (applyError !== null) {
		if (operation === 'rollback') {
			release.update(markSuperseded(current), current.object.labels);
		}

		return markFailed('Rollback', applyError);
	}

	const waitError = await waitForWorkloads(after, request.wait, simulation, signal);
	if (waitError !== null) {
		return markFailed('Release', waitError);
	}

	json = await runHooks(`post-${operation}`, json, hookContext);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	release.supersedeDeployed();
	if (operation === 'upgrade') {
		release.update(markSuperseded(current), current.object.labels);
		json = setReleaseFields(json, {'info.description': request.description ?? 'Upgrade complete'});
	}

	save(setReleaseFields(json, {'info.status': 'deployed'}));
	return null;
};
