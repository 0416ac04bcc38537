/** What a change does to the values in Secrets and ConfigMaps. */
import {Buffer} from 'node:buffer';
import type {Release} from '../helm/types.ts';
import {getName, mapAt} from '../kubernetes/fields.ts';
import {formatWorkload} from '../kubernetes/workloads.ts';
import {resolveManifestObjects} from '../manifest/objects.ts';
import {splitManifest} from '../manifest/split.ts';
import type {History} from '../release/history/types.ts';
import {joinWithAnd} from '../shared/format.ts';
import {isApiObject, type ApiObject} from '../shared/json.ts';
import {describeEffect} from './lookup.ts';
import {isTokenSecret} from './service-accounts.ts';
import type {Consequence, ResourceChange} from './types.ts';

export const isConfig = ({apiVersion, kind}: ApiObject): boolean =>
	apiVersion === 'v1' && (kind === 'Secret' || kind === 'ConfigMap');

/** Returns the values in canonical Base64, because decoding them as text would make different binary values equal. */
export function readEncodedData(config: ApiObject | null): ReadonlyMap<string, string> {
	const [encoded, plain] = config?.['kind'] === 'Secret' ? ['data', 'stringData'] : ['binaryData', 'data'];
	const read = (field: string, encoding: BufferEncoding): ReadonlyArray<[string, string]> =>
		Object.entries(mapAt(config, field)).map(([key, text]) => [
			key,
			Buffer.from(text, encoding).toString('base64'),
		]);
	return new Map([...read(encoded, 'base64'), ...read(plain, 'utf8')]);
}

/** Returns a Secret or ConfigMap with these Base64 values in place of its own. */
export const withEncodedData = (config: ApiObject, values: Iterable<readonly [string, string]>): ApiObject => ({
	...config,
	data: {},
	stringData: {},
	[config['kind'] === 'Secret' ? 'data' : 'binaryData']: Object.fromEntries(values),
});

const storedConfigs = new WeakMap<Release, ReadonlyMap<string, readonly ApiObject[]>>();

/** Indexes the Secrets and ConfigMaps of a revision, including hooks, by `KIND/NAME`. */
function indexStoredConfigs(release: Release): ReadonlyMap<string, readonly ApiObject[]> {
	const index =
		storedConfigs.get(release) ??
		Map.groupBy(
			[release, ...release.hooks]
				.flatMap(({manifest}) => resolveManifestObjects(splitManifest(manifest), '', null))
				.flatMap(({document: {value}}): ApiObject[] => (isApiObject(value) && isConfig(value) ? [value] : [])),
			config => formatWorkload(config),
		);
	storedConfigs.set(release, index);
	return index;
}

/** Lists the keys whose current value is changed or removed. Losing an empty value is no loss. */
export function listOverwrittenKeys(before: ApiObject, after: ApiObject | null): readonly string[] {
	const next = readEncodedData(after);
	return [...readEncodedData(before)].flatMap(([key, value]) => (value === '' || next.get(key) === value ? [] : key));
}

/** Lists the keys that lose a value which no revision has, such as one that the application generated. */
export function listUnrecordedKeys(
	before: ApiObject,
	after: ApiObject | null,
	history: History | null,
): readonly string[] {
	// The control plane fills in a token, which is of no use without its ServiceAccount.
	if (!isConfig(before) || isTokenSecret(before)) {
		return [];
	}

	const values = readEncodedData(before);
	const releases = (history?.revisions ?? []).flatMap(({record}) => record.decoded?.release ?? []);
	const isRecorded = (key: string, release: Release): boolean =>
		[release, ...release.hooks].some(({manifest}) => manifest.includes(getName(before))) &&
		(indexStoredConfigs(release).get(formatWorkload(before)) ?? []).some(
			stored => readEncodedData(stored).get(key) === values.get(key),
		);
	return listOverwrittenKeys(before, after).filter(key => releases.every(release => !isRecorded(key, release)));
}

const formatKeys = (keys: readonly string[]): string => `${keys.length === 1 ? 'key' : 'keys'} ${joinWithAnd(keys, 5)}`;

/** Completes a sentence about the resource. */
export const describeUnrecordedKeys = (keys: readonly string[]): string =>
	`the ${keys.length === 1 ? 'value' : 'values'} of ${formatKeys(keys)} ${keys.length === 1 ? 'is' : 'are'} ` +
	'in no release record, so only the backup will have a copy';

/** Covers Secrets and ConfigMaps that continue to exist. A plan lists the changed fields of all but hooks itself. */
export function describeOverwrittenData(
	{before, after, isHook = false}: ResourceChange,
	history: History | null,
): readonly Consequence[] {
	if (before === null || after === null || !isConfig(before)) {
		return [];
	}

	const label = `${isHook ? 'Hook ' : ''}${formatWorkload(before)}`;
	const keys = listUnrecordedKeys(before, after, history);
	if (keys.length > 0) {
		const message = `${label} is overwritten; ${describeUnrecordedKeys(keys)}.`;
		return [{...describeEffect(before, 'values', 'data-loss', message), keys, live: before}];
	}

	const changed = isHook ? listOverwrittenKeys(before, after) : [];
	const message = `${label} runs again, which changes ${formatKeys(changed)}.`;
	return changed.length === 0 ? [] : [{...describeEffect(before, 'values', 'note', message), live: before}];
}
