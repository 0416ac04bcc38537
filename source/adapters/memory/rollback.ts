import {isStatus} from '../../core/ledger/status.ts';
import {startOf} from '../../core/ledger/transitions.ts';
import {manifestObjects, type ManifestObject} from '../../core/manifest/objects.ts';
import {splitManifest} from '../../core/manifest/split.ts';
import type {Clock} from '../../ports/clock.ts';
import type {ServedKind} from '../../ports/cluster.ts';
import {serverSeconds} from './identifiers.ts';
import type {LiveObjects} from './live-objects.ts';
import {prune} from './prune.ts';
import type {Records} from './records.ts';
import {changed, createReleaseRecords, customLabels, type HeldRelease, type ReleaseName} from './release-records.ts';
import {runHooks} from './run-hooks.ts';
import {statusWrites} from './status-writes.ts';
import {writeObjects} from './write-objects.ts';

export type RollbackRequest = ReleaseName & {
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

export type RollbackWorld = {
	readonly records: Records;
	readonly live: LiveObjects;
	readonly kinds: readonly ServedKind[];
	readonly clock: Clock;
	/** The simulated Helm version. Helm 3 drops the apply method, and `rollback_revision` was added in 4.3. */
	readonly major: number;
	readonly minor: number;
};

/** Null on success. Otherwise the message that Helm prints after `Error: `, or the signal that terminated it. */
type RollbackEnd = {readonly error: string} | {readonly signal: 'SIGINT'} | null;

/** Delays that make each step of the demo visible. */
const pace = {build: 900, apply: 700, wait: 1400};

const written = statusWrites('rollback');

const missingKind = (objects: readonly ManifestObject[], kinds: readonly ServedKind[]): ManifestObject | undefined => objects
	.find(({apiVersion, kind}) => !kinds.some(served => served.apiVersion === apiVersion && served.kind === kind));

/** Helm's error for a manifest that uses a removed API (identical in 3.22.0 and 4.3.1). */
const cannotBuild = (which: 'current release' | 'new release', {apiVersion, kind, name, document}: ManifestObject): string => `unable to build kubernetes objects from ${which} manifest: resource mapping not found for name: "${name}" namespace: "${document.namespace ?? ''}" from "": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`;

/** Finds the latest and the target revision, or returns Helm's error message. */
const prepare = (history: readonly HeldRelease[], exist: boolean, {name, to}: RollbackRequest): {readonly last: HeldRelease; readonly target: HeldRelease} | {readonly error: string} => {
	if (to < 0) {
		return {error: 'invalid release revision'};
	}

	const last = history.at(-1);
	if (last === undefined) {
		return {error: exist ? `no revision for release "${name}"` : 'release: not found'};
	}

	const wanted = to === 0 ? last.version - 1 : to;
	const target = history.find(({version}) => version === wanted);
	return target === undefined ? {error: `release has no ${wanted} version`} : {last, target};
};

/** Helm 3 always applies client-side. Helm 4 uses the target revision's method unless `--server-side` overrides it. */
const methodOf = ({serverSide}: RollbackRequest, {release: {applyMethod}}: HeldRelease, major: number): 'ssa' | 'csa' => major >= 4 && (serverSide ?? (applyMethod === 'ssa')) ? 'ssa' : 'csa';

/**
 * After a rejected apply, Helm marks the previous revision superseded regardless of its status (verified with 3.22.0
 * and 4.3.1).
 */
const supersededLast = ({release: {json, status}}: HeldRelease): string => isStatus(status) && status !== 'superseded'
	? changed(json, {'info.status': written('last', status, 'superseded')})
	: json;

/**
 * Simulates `helm rollback` with the same sequence of writes as Helm 3.22 or 4.3 (`pkg/action/rollback.go`).
 * Helm first creates a `pending-rollback` record with the target's chart, values, manifest, hooks, notes, custom labels
 * and apply method. The record stays pending if a manifest cannot be built or Helm is interrupted. If a resource is
 * rejected, it becomes `failed` and the previous revision `superseded`. On success, every deployed record becomes
 * `superseded`, and then the new one `deployed`.
 */
export const rollBack = async (request: RollbackRequest, {records, live, kinds, clock, major, minor}: RollbackWorld, signal: AbortSignal): Promise<RollbackEnd> => {
	const release = createReleaseRecords(records, clock, request, major);
	const prepared = prepare(release.history(), release.exist(), request);
	if ('error' in prepared) {
		return prepared;
	}

	if (request.dryRun) {
		return null;
	}

	const {last, target} = prepared;
	for (const oldest of prune(release.history(), request.historyMax)) {
		release.remove(oldest);
	}

	const labels = customLabels(target.object);
	const now = new Date(clock.now()).toISOString();
	let json = changed(target.release.json, {
		version: last.version + 1,
		'info.first_deployed': last.release.firstDeployed ?? now,
		'info.last_deployed': now,
		'info.description': request.description ?? `Rollback to ${target.version}`,
		'info.status': startOf('rollback')?.to ?? null,
		...(major === 4 && minor >= 3 && {'info.rollback_revision': target.version}),
	});
	if (!release.create(json, labels).ok) {
		return {error: 'release: already exists'};
	}

	await clock.sleep(pace.build, signal);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const before = manifestObjects(splitManifest(last.release.manifest), request.namespace, kinds);
	const after = manifestObjects(splitManifest(target.release.manifest), request.namespace, kinds);
	for (const [which, objects] of [['current release', before], ['new release', after]] as const) {
		const missing = missingKind(objects, kinds);
		if (missing !== undefined) {
			return {error: cannotBuild(which, missing)};
		}
	}

	const save = (text: string): void => {
		json = text;
		release.update(json, labels);
	};

	const hookWorld = {
		hooks: request.hooks ? target.release.hooks : [],
		clock,
		signal,
		save,
	};
	json = await runHooks('pre-rollback', json, hookWorld);
	await clock.sleep(pace.apply, signal);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const refused = writeObjects(before, after, {
		live,
		kinds,
		release: request,
		method: methodOf(request, target, major),
		force: request.forceConflicts,
		time: serverSeconds(clock.now()),
	});
	if (refused !== null) {
		release.update(supersededLast(last), last.object.labels);
		save(changed(json, {'info.status': written('new', 'pending-rollback', 'failed'), 'info.description': `Rollback "${request.name}" failed: ${refused}`}));
		return {error: refused};
	}

	await clock.sleep(pace.wait, signal);
	json = await runHooks('post-rollback', json, hookWorld);
	if (signal.aborted) {
		return {signal: 'SIGINT'};
	}

	const deployed = release.history().filter(({object}) => object.labels['status'] === 'deployed');
	for (const held of deployed) {
		release.update(changed(held.release.json, {'info.status': written('every-deployed', 'deployed', 'superseded')}), held.object.labels);
	}

	save(changed(json, {'info.status': written('new', 'pending-rollback', 'deployed')}));
	return null;
};
