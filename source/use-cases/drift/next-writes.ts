import {buildDesiredObject} from '../../core/drift/desired.ts';
import type {ManagedFieldsEntry} from '../../core/drift/fields/types.ts';
import {predictApplyMethods} from '../../core/drift/next/method.ts';
import {createApplyPredictor, type ApplyPredictions} from '../../core/drift/next/next-writes.ts';
import {isInHelmScheme} from '../../core/drift/next/typed.ts';
import type {FieldDifference} from '../../core/drift/types.ts';
import {getDeployedRevision, getLastRevision, getRevisionsVisibleToHelm, getRevisionByNumber} from '../../core/ledger/believed.ts';
import type {History, Revision} from '../../core/ledger/types.ts';
import type {KindScope} from '../../core/manifest/address.ts';
import {resolveManifestObjects, type ManifestObject} from '../../core/manifest/objects.ts';
import type {StoredApis} from '../../core/manifest/stored-apis.ts';
import type {MaybeKnown} from '../../core/problem/known.ts';
import type {JsonValue} from '../../core/record/types.ts';
import {recommendRevision} from '../../core/runbook/recommend.ts';
import type {CachedSession} from '../look.ts';

type PredictionResource = Pick<ManifestObject, 'address' | 'apiVersion' | 'kind' | 'namespace'> & {
	/** The stored document with Helm's metadata, or null if the resource is not in the manifest. */
	readonly desired: JsonValue;
	/** Null if the resource is missing. */
	readonly live: JsonValue;
	readonly managers: readonly ManagedFieldsEntry[];
	readonly releaseManager: string | null;
};

/** Creates a function that predicts the upgrade and rollback outcomes for one resource's differences. */
export type ApplyPredictorFactory = (object: PredictionResource) => (change: FieldDifference) => ApplyPredictions;

type ReleaseScope = {readonly release: string; readonly namespace: string; readonly served: readonly KindScope[] | null};

type DocumentsByAddress = ReadonlyMap<string, JsonValue>;

const getRevisionManifest = (revision: Revision | null): string | null => revision?.record.decoded?.release?.manifest ?? null;

/**
 * Returns the rollback target to use in predictions, which is normally the recommended revision.
 *
 * If none is recommended because all successful revisions have the deployed manifest, returns the newest of those. Such
 * a rollback still reapplies every resource and can fail like an upgrade (verified on Helm 4.3.1).
 */
export const selectPredictedRollbackTarget = (history: History, apis: MaybeKnown<StoredApis>): number | null => {
	const {revision} = recommendRevision(history, apis);
	const [last = null, ...olderRevisions] = getRevisionsVisibleToHelm(history);
	const hasMisplacedRecord = history.anomalies.some(({code}) => code === 'elsewhere');
	return revision !== null || hasMisplacedRecord || last?.status !== 'deployed' || getRevisionManifest(last) === null ? revision : olderRevisions.find(older => older.completed === true && getRevisionManifest(older) === getRevisionManifest(last))?.revision ?? null;
};

const getRecordedApplyMethod = (revision: Revision | null): string | null => revision?.record.decoded?.release?.applyMethod ?? null;

/**
 * Prepares predictions for an upgrade with the same chart and for a rollback to the recommended revision.
 *
 * Parses the deployed, latest and target manifests once each. If no Helm binary is found and a release record used
 * server-side apply, Helm 4 is assumed.
 */
export const prepareApplyPredictions = async ({helm, documents, apis}: Pick<CachedSession, 'helm' | 'documents' | 'apis'>, history: History, {release, namespace, served}: ReleaseScope, signal: AbortSignal): Promise<ApplyPredictorFactory> => {
	const last = getLastRevision(history);
	const deployed = getDeployedRevision(history) ?? last;
	const targetNumber = selectPredictedRollbackTarget(history, await apis(history, signal));
	const target = targetNumber === null ? null : getRevisionByNumber(history, targetNumber);
	const documentsByRevision = new Map<Revision, DocumentsByAddress>();
	for (const revision of [deployed, last, target]) {
		if (revision === null || documentsByRevision.has(revision)) {
			continue;
		}

		const stored = await documents(getRevisionManifest(revision) ?? '', signal);
		documentsByRevision.set(revision, new Map(resolveManifestObjects(stored, namespace, served).map(({address, document: {value}}) => [address, value])));
	}

	const findDocument = (revision: Revision | null, address: string): JsonValue => revision === null ? null : documentsByRevision.get(revision)?.get(address) ?? null;
	const helmBinary = await helm?.find(signal) ?? null;
	const wroteServerSide = [last, deployed, target].some(revision => getRecordedApplyMethod(revision) === 'ssa');
	const methods = predictApplyMethods({
		major: helmBinary?.ok === true ? helmBinary.value.major : (wroteServerSide ? 4 : null),
		last: getRecordedApplyMethod(last),
		deployed: getRecordedApplyMethod(deployed),
		target: getRecordedApplyMethod(target),
	});
	return object => {
		const {address, apiVersion, kind, desired, live, managers, releaseManager} = object;
		const targetDocument = findDocument(target, address);
		return createApplyPredictor({
			typed: isInHelmScheme(apiVersion, kind),
			entries: managers,
			releaseManager,
			live,
			upgrade: {
				...methods.upgrade,
				forced: false,
				previous: findDocument(deployed, address),
				desired,
			},
			rollback: target === null || targetNumber === null
				? null
				: {
					...methods.rollback,
					forced: false,
					previous: findDocument(last, address),
					desired: targetDocument === null ? null : buildDesiredObject(targetDocument, {release, namespace, namespaced: object.namespace !== null}),
					revision: targetNumber,
				},
		});
	};
};
