import {getRevisionsVisibleToHelm} from '../../../ledger/believed.ts';
import type {History} from '../../../ledger/types.ts';
import {formatResourceAddress, type ObjectName} from '../../../manifest/address.ts';
import {splitManifest} from '../../../manifest/split.ts';

/** A hook manifest shared by several revisions counts once. */
const maxParsedHookManifests = 500;

/** Returns the hook Jobs defined in any readable revision, keyed by address. */
export const findStoredHookJobs = (history: History): ReadonlyMap<string, ObjectName> => {
	const namespace = history.release.namespace ?? '';
	const manifests = new Set(getRevisionsVisibleToHelm(history).flatMap(({record}) => record.decoded?.release?.hooks.map(({manifest}) => manifest) ?? []));
	return new Map(manifests.values()
		.take(maxParsedHookManifests)
		.flatMap(text => splitManifest(text))
		.filter(({kind, name}) => kind === 'Job' && name !== null)
		.map((document): ObjectName => ({
			apiVersion: document.apiVersion ?? 'batch/v1', kind: 'Job', namespace: document.namespace ?? namespace, name: document.name!,
		}))
		.map(job => [formatResourceAddress(job), job]));
};
