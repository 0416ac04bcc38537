/** Manifest and live resources recorded from healthy releases. */
import {existsSync, readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import {parseAllDocuments} from 'yaml';
import {buildDesiredObject} from '../../source/drift/desired.ts';
import type {Release} from '../../source/helm/types.ts';
import {formatResourceAddress, isNamespaced} from '../../source/manifest/address.ts';
import {resolveManifestObjects} from '../../source/manifest/objects.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import {parseObjectDump} from '../../source/release/input/read-objects.ts';
import {decodeRecord} from '../../source/release/record/decode-record.ts';
import type {JsonValue} from '../../source/shared/json.ts';

export type RecordedResource = {
	/** The scenario or fixture file. */
	readonly source: string;
	/** The source and the resource name, for test titles. */
	readonly name: string;
	readonly desired: JsonValue;
	/** Null if the resource does not exist. */
	readonly live: JsonValue;
};

type ResourceHeader = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: {readonly name: string; readonly namespace?: string};
};

const fixtures = path.join(import.meta.dirname, '../../fixtures');
const scenarios = path.join(fixtures, 'scenarios');

const formatLiveAddress = ({apiVersion, kind, metadata}: ResourceHeader): string =>
	formatResourceAddress({
		apiVersion,
		kind,
		namespace: isNamespaced(apiVersion, kind, null) ? (metadata.namespace ?? null) : null,
		name: metadata.name,
	});

const readLatestRelease = (scenario: string): Release | null => {
	const {records} = parseObjectDump(
		readFileSync(path.join(scenarios, scenario, 'records.yaml'), 'utf8'),
		'records.yaml',
	);
	const releases = records
		.map(record => decodeRecord(record, {maxBytes: 64 * 1024 * 1024}).release)
		.filter(release => release !== null);
	return releases.toSorted((a, b) => (b.version ?? 0) - (a.version ?? 0))[0] ?? null;
};

const readScenarioResources = (scenario: string): readonly RecordedResource[] => {
	const release = readLatestRelease(scenario);
	const file = path.join(scenarios, scenario, 'objects.yaml');
	if (release === null || !existsSync(file)) {
		return [];
	}

	const {name, namespace} = release;
	const live = new Map(
		parseAllDocuments(readFileSync(file, 'utf8'))
			.map(document => document.toJS() as ResourceHeader)
			.map(object => [formatLiveAddress(object), object as JsonValue]),
	);
	return resolveManifestObjects(splitManifest(release.manifest), namespace!, null).map(object => ({
		source: scenario,
		name: `${scenario} ${object.address}`,
		desired: buildDesiredObject(object.document.value, {
			release: name!,
			namespace: namespace!,
			namespaced: object.namespace !== null,
		}),
		live: live.get(object.address) ?? null,
	}));
};

/** The resources of every recorded healthy release, from Helm 3 and Helm 4. */
export const healthyReleases: readonly RecordedResource[] = readdirSync(scenarios)
	.filter(name => name.startsWith('healthy-'))
	.flatMap(name => readScenarioResources(name));

/** Minimal and unusual resources of each kind, as applied by Helm 3 and Helm 4. */
export const defaultedResources: readonly RecordedResource[] = readdirSync(path.join(fixtures, 'defaults'))
	.filter(name => name.endsWith('.jsonl'))
	.flatMap(file =>
		readFileSync(path.join(fixtures, 'defaults', file), 'utf8')
			.trim()
			.split('\n')
			.map(line => {
				const {desired, live} = JSON.parse(line) as {
					readonly desired: ResourceHeader & Readonly<Record<string, JsonValue>>;
					readonly live: JsonValue;
				};
				return {source: file, name: `${file} ${desired.kind} ${desired.metadata.name}`, desired, live};
			}),
	);
