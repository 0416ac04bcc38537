import {executeAction} from '../../actions/registry.ts';
import type {HelmFound} from '../../core/helm/found.ts';
import {groupRecords, rowOf} from '../../core/ledger/group-releases.ts';
import {releaseNameOf} from '../../core/ledger/identity.ts';
import type {ReleaseRow} from '../../core/ledger/types.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {fail, ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Steps} from '../../ports/step.ts';
import {executeGroup} from '../../use-cases/execute-group.ts';
import {listReleases} from '../../use-cases/list-releases.ts';
import {asKnown, readRecords} from '../../use-cases/read-records.ts';
import {rehearseGroup} from '../../use-cases/rehearse-group.ts';
import {triageRelease} from '../../use-cases/triage-release.ts';
import {triageWatched} from '../../use-cases/triage-watched.ts';
import type {Uses} from '../state/effect.ts';
import {readDiff} from './read-diff.ts';
import {readDrift} from './read-drift.ts';
import {readObject} from './read-object.ts';
import {listBackups, readActs} from './read-own.ts';
import {readPart} from './read-part.ts';
import {readPlan} from './read-plan.ts';
import {offersOf} from './read-repairs.ts';
import type {UseTable} from './runner.ts';

/** How long the cursor must stay on a release before its preview is loaded. */
const rest = 150;

/** Enough to load one screen of releases in two batches. */
const limit = 16;

const keyOf = (driver: string, namespace: string | null, name: string): string => `${driver}/${namespace ?? ''}/${name}`;

/** Caches the storage objects of each listing by release, because every page of rows looks some of them up. */
const indexes = new WeakMap<readonly StoredObject[], ReadonlyMap<string, readonly StoredObject[]>>();

const byRelease = (objects: readonly StoredObject[]): ReadonlyMap<string, readonly StoredObject[]> => {
	const known = indexes.get(objects);
	if (known !== undefined) {
		return known;
	}

	const index = Map.groupBy(objects, object => keyOf(object.driver, object.namespace, releaseNameOf(object)));
	indexes.set(objects, index);
	return index;
};

async function * findHelm({helm}: Session, signal: AbortSignal): Steps<HelmFound> {
	yield {
		kind: 'progress', what: 'looking for Helm', done: 0, total: null,
	};
	return helm === null ? fail('helm-missing', 'Helm is not available in this session.') : helm.find(signal);
}

/** Decodes the latest record of each given release and rebuilds its list row. */
async function * checkReleases(session: Session, {rows, objects}: Uses['check-releases']['input'], signal: AbortSignal): Steps<readonly ReleaseRow[]> {
	const read = yield * readRecords(session, rows.map(({newest}) => newest.object), {limit, what: 'reading records'}, signal);
	if (!read.ok) {
		return read;
	}

	const index = byRelease(objects);
	const theirs = rows.flatMap(({driver, namespace, name}) => index.get(keyOf(driver, namespace, name)) ?? []);
	return ok(groupRecords(theirs.map(object => asKnown(session, object))).map(group => rowOf(group)));
}

/** How long to watch a pending release for Helm client activity, unless `--watch-for` is set. */
const watchFor = 20;

/** Diagnoses a release. If it is pending, yields a preliminary diagnosis and then watches for Helm client activity. */
async function * openRelease(session: Session, {namespace, name, clientDead, settle}: Uses['triage-release']['input'], signal: AbortSignal): Steps<Uses['triage-release']['value']> {
	if (settle) {
		await session.clock.sleep(rest, signal);
	}

	const query = {namespace, name, live: !settle};
	const judging = {...session, clientDead};
	return yield * (settle ? triageRelease(judging, query, signal) : triageWatched(judging, {...query, watchFor: session.watchFor ?? watchFor}, signal));
}

/**
 * Binds the effect handlers to a session. The `clientDead` override is passed per effect because it applies to one
 * pending revision, not to the whole session.
 */
export const usesOf = (session: Session): UseTable => ({
	'find-helm': (_, signal) => findHelm(session, signal),
	'list-releases': ({namespace}, signal) => listReleases(session, {namespace, check: false}, signal),
	'check-releases': (input, signal) => checkReleases(session, input, signal),
	'triage-release': (input, signal) => openRelease(session, input, signal),
	'read-part': (input, signal) => readPart(session, input, signal),
	'read-drift': (input, signal) => readDrift(session, input, signal),
	'read-object': (input, signal) => readObject(session, input, signal),
	'read-diff': (input, signal) => readDiff(session, input, signal),
	'read-acts': input => readActs(session, input),
	'list-repairs': ({clientDead, ...release}, signal) => offersOf({...session, clientDead}, release, signal),
	'list-backups': ({release}) => listBackups(session, release),
	rehearse: ({clientDead, ...input}, signal) => readPlan({...session, clientDead}, input, signal),
	'rehearse-group': ({releases, ...input}, signal) => rehearseGroup(session, {...input, releases: releases.map(release => ({...release, to: null}))}, signal),
	'execute-group': (input, signal) => executeGroup(session, input, signal),
	execute: ({clientDead, goal, plan}, signal) => executeAction({...session, clientDead}, goal, plan, signal),
});
