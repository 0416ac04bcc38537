import {readByHelm} from '../../../ledger/believed.ts';
import type {History} from '../../../ledger/types.ts';
import {addressOf, type ObjectName} from '../../../manifest/address.ts';
import {splitManifest} from '../../../manifest/split.ts';

/** A hook manifest shared by several revisions counts once. */
const most = 500;

/** Returns the hook Jobs defined in any readable revision, keyed by address. */
export const storedJobs = (history: History): ReadonlyMap<string, ObjectName> => {
	const namespace = history.release.namespace ?? '';
	const texts = new Set(readByHelm(history).flatMap(({record}) => record.decoded?.release?.hooks.map(({manifest}) => manifest) ?? []));
	return new Map(texts.values()
		.take(most)
		.flatMap(text => splitManifest(text))
		.filter(({kind, name}) => kind === 'Job' && name !== null)
		.map((document): ObjectName => ({
			apiVersion: document.apiVersion ?? 'batch/v1', kind: 'Job', namespace: document.namespace ?? namespace, name: document.name!,
		}))
		.map(job => [addressOf(job), job]));
};
