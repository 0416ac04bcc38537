import {executeAction} from '../../actions/registry.ts';
import type {HelmBinary} from '../../core/helm/found.ts';
import {groupRecordsByRelease, buildReleaseRow} from '../../core/ledger/group-releases.ts';
import {getRecordReleaseName} from '../../core/ledger/identity.ts';
import type {ReleaseRow} from '../../core/ledger/types.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {executeGroup} from '../../use-cases/execute-group.ts';
import {listReleases} from '../../use-cases/list-releases.ts';
import {withCachedPayload, readRecords} from '../../use-cases/read-records.ts';
import {planGroup} from '../../use-cases/rehearse-group.ts';
import {triageRelease} from '../../use-cases/triage-release.ts';
import {triageAndWatchLock} from '../../use-cases/triage-watched.ts';
import type {EffectSignatures} from '../state/effect.ts';
import {loadRevisionDiff} from './read-diff.ts';
import {loadDriftText} from './read-drift.ts';
import {loadResourceYaml} from './read-object.ts';
import {loadBackupList, loadAuditEntries} from './read-own.ts';
import {loadRecordPart} from './read-part.ts';
import {loadFormattedPlan} from './read-plan.ts';
import {loadRepairOptions} from './read-repairs.ts';
import type {EffectHandlers} from './runner.ts';

/** How long the cursor must stay on a release before its preview is loaded. */
const previewDebounceMs = 150;

/** Enough to load one screen of releases in two batches. */
const maxConcurrentRecordReads = 16;

const buildReleaseKey = (driver: string, namespace: string | null, name: string): string => `${driver}/${namespace ?? ''}/${name}`;

/** Caches the storage objects of each listing by release, because every page of rows looks some of them up. */
const releaseIndexCache = new WeakMap<readonly StoredObject[], ReadonlyMap<string, readonly StoredObject[]>>();

const indexByRelease = (objects: readonly StoredObject[]): ReadonlyMap<string, readonly StoredObject[]> => {
	const cached = releaseIndexCache.get(objects);
	if (cached !== undefined) {
		return cached;
	}

	const index = Map.groupBy(objects, object => buildReleaseKey(object.driver, object.namespace, getRecordReleaseName(object)));
	releaseIndexCache.set(objects, index);
	return index;
};

async function * findHelm({helm}: Session, signal: AbortSignal): AsyncTask<HelmBinary> {
	yield {
		kind: 'progress', what: 'looking for Helm', done: 0, total: null,
	};
	return helm === null ? fail('helm-missing', 'Helm is not available in this session.') : helm.find(signal);
}

/** Decodes the latest record of each given release and rebuilds its list row. */
async function * loadReleaseDetails(session: Session, {rows, objects}: EffectSignatures['check-releases']['input'], signal: AbortSignal): AsyncTask<readonly ReleaseRow[]> {
	const result = yield * readRecords(session, rows.map(({newest}) => newest.object), {limit: maxConcurrentRecordReads, what: 'reading records'}, signal);
	if (!result.ok) {
		return result;
	}

	const index = indexByRelease(objects);
	const releaseObjects = rows.flatMap(({driver, namespace, name}) => index.get(buildReleaseKey(driver, namespace, name)) ?? []);
	return ok(groupRecordsByRelease(releaseObjects.map(object => withCachedPayload(session, object))).map(group => buildReleaseRow(group)));
}

/** How long to watch a pending release for Helm client activity, unless `--watch-for` is set. */
const defaultLockWatchSeconds = 20;

/** Diagnoses a release. If it is pending, yields a preliminary diagnosis and then watches for Helm client activity. */
async function * loadReleaseTriage(session: Session, {namespace, name, clientDead, settle}: EffectSignatures['triage-release']['input'], signal: AbortSignal): AsyncTask<EffectSignatures['triage-release']['value']> {
	if (settle) {
		await session.clock.sleep(previewDebounceMs, signal);
	}

	const query = {namespace, name, live: !settle};
	const triageSession = {...session, clientDead};
	return yield * (settle ? triageRelease(triageSession, query, signal) : triageAndWatchLock(triageSession, {...query, watchFor: session.watchFor ?? defaultLockWatchSeconds}, signal));
}

/**
 * Binds the effect handlers to a session. The `clientDead` override is passed per effect because it applies to one
 * pending revision, not to the whole session.
 */
export const createEffectHandlers = (session: Session): EffectHandlers => ({
	'find-helm': (_, signal) => findHelm(session, signal),
	'list-releases': ({namespace}, signal) => listReleases(session, {namespace, check: false}, signal),
	'check-releases': (input, signal) => loadReleaseDetails(session, input, signal),
	'triage-release': (input, signal) => loadReleaseTriage(session, input, signal),
	'read-part': (input, signal) => loadRecordPart(session, input, signal),
	'read-drift': (input, signal) => loadDriftText(session, input, signal),
	'read-object': (input, signal) => loadResourceYaml(session, input, signal),
	'read-diff': (input, signal) => loadRevisionDiff(session, input, signal),
	'read-acts': input => loadAuditEntries(session, input),
	'list-repairs': ({clientDead, ...release}, signal) => loadRepairOptions({...session, clientDead}, release, signal),
	'list-backups': ({release}) => loadBackupList(session, release),
	planAction: ({clientDead, ...input}, signal) => loadFormattedPlan({...session, clientDead}, input, signal),
	'plan-group': ({releases, ...input}, signal) => planGroup(session, {...input, releases: releases.map(release => ({...release, to: null}))}, signal),
	'execute-group': (input, signal) => executeGroup(session, input, signal),
	execute: ({clientDead, actionRequest, plan}, signal) => executeAction({...session, clientDead}, actionRequest, plan, signal),
});
