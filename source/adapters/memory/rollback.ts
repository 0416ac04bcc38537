import {isReleaseStatus} from '../../core/ledger/status.ts';
import {getInitialTransition} from '../../core/ledger/transitions.ts';
import {resolveManifestObjects, type ManifestObject} from '../../core/manifest/objects.ts';
import {splitManifest} from '../../core/manifest/split.ts';
import type {Clock} from '../../ports/clock.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import {formatServerTimestamp} from './identifiers.ts';
import type {LiveObjects} from './live-objects.ts';
import {selectReleasesToPrune} from './prune.ts';
import type {MemoryRecordStorage} from './records.ts';
import {setReleaseFields, createReleaseRecords, getCustomLabels, type SimulatedRelease, type ReleaseName} from './release-records.ts';
import {runHooks} from './run-hooks.ts';
import {createTransitionCheck} from './status-writes.ts';
import {applyRollbackResources} from './write-objects.ts';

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

const findUnservedResource = (objects: readonly ManifestObject[], kinds: readonly ServedKind[]): ManifestObject | undefined => objects
	.find(({apiVersion, kind}) => !kinds.some(served => served.apiVersion === apiVersion && served.kind === kind));

/** Helm's error for a manifest that uses a removed API (identical in 3.22.0 and 4.3.1). */
const formatManifestBuildError = (manifestLabel: 'current release' | 'new release', {apiVersion, kind, name, document}: ManifestObject): string => `unable to build kubernetes objects from ${manifestLabel} manifest: resource mapping not found for name: "${name}" namespace: "${document.namespace ?? ''}" from "": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`;

/** Finds the latest and the target revision, or returns Helm's error message. */
const resolveRollbackRevisions = (history: readonly SimulatedRelease[], hasRecords: boolean, {name, to}: SimulatedRollbackRequest): {readonly last: SimulatedRelease; readonly target: SimulatedRelease} | {readonly error: string} => {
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
const selectApplyMethod = ({serverSide}: SimulatedRollbackRequest, {release: {applyMethod}}: SimulatedRelease, major: number): 'ssa' | 'csa' => major >= 4 && (serverSide ?? (applyMethod === 'ssa')) ? 'ssa' : 'csa';

/**
 * After a rejected apply, Helm marks the previous revision superseded regardless of its status (verified with 3.22.0
 * and 4.3.1).
 */
const markSuperseded = ({release: {json, status}}: SimulatedRelease): string => isReleaseStatus(status) && status !== 'superseded'
	? setReleaseFields(json, {'info.status': checkRollbackTransition('last', status, 'superseded')})
	: json;

/**
 * Simulates `helm rollback` with the same sequence of writes as Helm 3.22 or 4.3 (`pkg/action/rollback.go`).
 * Helm first creates a `pending-rollback` record with the target's chart, values, manifest, hooks, notes, custom labels
 * and apply method. The record stays pending if a manifest cannot be built or Helm is interrupted. If a resource is
 * rejected, it becomes `failed` and the previous revision `superseded`. On success, every deployed record becomes
 * `superseded`, and then the new one `deployed`.
 */
export const simulateRollback = async (request: SimulatedRollbackRequest, {records, live, kinds, clock, major, minor}: HelmSimulation, signal: AbortSignal): Promise<SimulatedRollbackResult> => {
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
	for (const [manifestLabel, objects] of [['current release', before], ['new release', after]] as const) {
		const missing = findUnservedResource(objects, kinds);
		if (missing !== undefined) {
			return {error: formatManifestBuildError(manifestLabel, missing)};
		}
	}

	const save = (text: string): void => {
		json = text;
		release.update(json, labels);
	};

	const hookContext = {
		hooks: request.hooks ? target.release.hooks : [],
		clock,
		signal,
		save,
	};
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
		save(setReleaseFields(json, {'info.status': checkRollbackTransition('new', 'pending-rollback', 'failed'), 'info.description': `Rollback "${request.name}" failed: ${applyError}`}));
		return {error: applyError};
	}

	await clock.sleep(rollbackDelaysMs.wait, signal);
	json = await runHooks('post-rollback', json, hookContext);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const deployed = release.history().filter(({object}) => object.labels['status'] === 'deployed');
	for (const record of deployed) {
		release.update(setReleaseFields(record.release.json, {'info.status': checkRollbackTransition('every-deployed', 'deployed', 'superseded')}), record.object.labels);
	}

	save(setReleaseFields(json, {'info.status': checkRollbackTransition('new', 'pending-rollback', 'deployed')}));
	return null;
};
