import {desiredOf} from '../../core/drift/desired.ts';
import type {ManagedEntry} from '../../core/drift/fields/types.ts';
import {plannedMethods} from '../../core/drift/next/method.ts';
import {createNextWrites, type NextWrites} from '../../core/drift/next/next-writes.ts';
import {isTyped} from '../../core/drift/next/typed.ts';
import type {RawChange} from '../../core/drift/types.ts';
import {deployedRevision, lastRevision, readByHelm, revisionByNumber} from '../../core/ledger/believed.ts';
import type {History, Revision} from '../../core/ledger/types.ts';
import type {KindScope} from '../../core/manifest/address.ts';
import {manifestObjects, type ManifestObject} from '../../core/manifest/objects.ts';
import type {StoredApis} from '../../core/manifest/stored-apis.ts';
import type {Known} from '../../core/problem/known.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {recommendRevision} from '../../core/runbook/recommend.ts';
import type {Look} from '../look.ts';

type WrittenObject = Pick<ManifestObject, 'address' | 'apiVersion' | 'kind' | 'namespace'> & {
	/** The stored document with Helm's metadata, or null if the resource is not in the manifest. */
	readonly desired: JsonValue;
	/** Null if the resource is missing. */
	readonly live: JsonValue;
	readonly managers: readonly ManagedEntry[];
	readonly ours: string | null;
};

/** Creates a function that predicts the upgrade and rollback outcomes for one resource's differences. */
export type JudgeWrites = (object: WrittenObject) => (change: RawChange) => NextWrites;

type Place = {readonly release: string; readonly namespace: string; readonly served: readonly KindScope[] | null};

type Documents = ReadonlyMap<string, JsonValue>;

const manifestOf = (revision: Revision | null): string | null => revision?.record.decoded?.release?.manifest ?? null;

/**
 * Returns the rollback target to use in predictions, which is normally the recommended revision.
 *
 * If none is recommended because all successful revisions have the deployed manifest, returns the newest of those. Such
 * a rollback still reapplies every resource and can fail like an upgrade (verified on Helm 4.3.1).
 */
export const judgedTarget = (history: History, apis: Known<StoredApis>): number | null => {
	const {revision} = recommendRevision(history, apis);
	const [last = null, ...below] = readByHelm(history);
	const isAmiss = history.anomalies.some(({code}) => code === 'elsewhere');
	return revision !== null || isAmiss || last?.status !== 'deployed' || manifestOf(last) === null ? revision : below.find(older => older.completed === true && manifestOf(older) === manifestOf(last))?.revision ?? null;
};

const appliedBy = (revision: Revision | null): string | null => revision?.record.decoded?.release?.applyMethod ?? null;

/**
 * Prepares predictions for an upgrade with the same chart and for a rollback to the recommended revision.
 *
 * Parses the deployed, latest and target manifests once each. If no Helm binary is found and a release record used
 * server-side apply, Helm 4 is assumed.
 */
export const prepareWrites = async ({helm, documents, apis}: Pick<Look, 'helm' | 'documents' | 'apis'>, history: History, {release, namespace, served}: Place, signal: AbortSignal): Promise<JudgeWrites> => {
	const last = lastRevision(history);
	const deployed = deployedRevision(history) ?? last;
	const judged = judgedTarget(history, await apis(history, signal));
	const target = judged === null ? null : revisionByNumber(history, judged);
	const read = new Map<Revision, Documents>();
	for (const revision of [deployed, last, target]) {
		if (revision === null || read.has(revision)) {
			continue;
		}

		const stored = await documents(manifestOf(revision) ?? '', signal);
		read.set(revision, new Map(manifestObjects(stored, namespace, served).map(({address, document: {value}}) => [address, value])));
	}

	const documentOf = (revision: Revision | null, address: string): JsonValue => revision === null ? null : read.get(revision)?.get(address) ?? null;
	const found = await helm?.find(signal) ?? null;
	const wroteServerSide = [last, deployed, target].some(revision => appliedBy(revision) === 'ssa');
	const methods = plannedMethods({
		major: found?.ok === true ? found.value.major : (wroteServerSide ? 4 : null),
		last: appliedBy(last),
		deployed: appliedBy(deployed),
		target: appliedBy(target),
	});
	return object => {
		const {address, apiVersion, kind, desired, live, managers, ours} = object;
		const wanted = documentOf(target, address);
		return createNextWrites({
			typed: isTyped(apiVersion, kind),
			entries: managers,
			ours,
			live,
			upgrade: {
				...methods.upgrade,
				forced: false,
				previous: documentOf(deployed, address),
				desired,
			},
			rollback: target === null || judged === null
				? null
				: {
					...methods.rollback,
					forced: false,
					previous: documentOf(last, address),
					desired: wanted === null ? null : desiredOf(wanted, {release, namespace, namespaced: object.namespace !== null}),
					revision: judged,
				},
		});
	};
};
