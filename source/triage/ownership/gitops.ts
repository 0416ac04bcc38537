import {splitManifest} from '../../manifest/split.ts';
import {getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {parseDescription} from '../../release/history/status.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {helmSdkFieldManagers} from '../../release/history/writers.ts';
import {
	getNonEmptyStringField,
	getObjectField,
	getStringField,
	getStringMapField,
	isApiObject,
	type ApiObject,
	type JsonValue,
} from '../../shared/json.ts';
import {findHelmReleaseInLabels} from './flux.ts';
import {findToolMarkers, toolTrackingKeys, type DeploymentTool, type ExternalOwner} from './owner.ts';

/** A custom resource kind that tells a controller to manage a Helm release. */
type ReleaseControllerKind = {readonly tool: DeploymentTool; readonly group: string; readonly kind: string};

/** Covers Flux, the k3s and RKE2 Helm controller, and Crossplane's Helm provider. */
export const releaseControllerKinds: readonly ReleaseControllerKind[] = [
	{tool: 'flux', group: 'helm.toolkit.fluxcd.io', kind: 'HelmRelease'},
	{tool: 'k3s', group: 'helm.cattle.io', kind: 'HelmChart'},
	{tool: 'crossplane', group: 'helm.crossplane.io', kind: 'Release'},
];

type ManagedRelease = {readonly name: string | null; readonly namespaces: readonly string[]};

const dropNulls = (values: ReadonlyArray<string | null>): readonly string[] => values.filter(value => value !== null);

/** Returns the name of the managed release and the namespaces that may contain its records or resources. */
const getManagedRelease = (kind: string, object: ApiObject): ManagedRelease => {
	const [metadata, spec] = [getObjectField(object, 'metadata'), getObjectField(object, 'spec')];
	const [name, namespace] = [getNonEmptyStringField(metadata, 'name'), getNonEmptyStringField(metadata, 'namespace')];
	const target = getNonEmptyStringField(spec, 'targetNamespace');
	switch (kind) {
		case 'HelmRelease': {
			// Flux defaults the release name to `TARGET_NAMESPACE-NAME` when `targetNamespace` is set.
			return {
				name:
					getNonEmptyStringField(spec, 'releaseName') ??
					(target === null || name === null ? name : `${target}-${name}`),
				namespaces: dropNulls([target, namespace, getNonEmptyStringField(spec, 'storageNamespace')]),
			};
		}

		case 'HelmChart': {
			return {name, namespaces: dropNulls([target ?? namespace])};
		}

		case 'Release': {
			return {
				name: getStringMapField(metadata, 'annotations')['crossplane.io/external-name'] ?? name,
				namespaces: dropNulls([getNonEmptyStringField(getObjectField(spec, 'forProvider'), 'namespace')]),
			};
		}

		default: {
			return {name: null, namespaces: []};
		}
	}
};

export const managesRelease = (
	kind: string,
	object: JsonValue,
	release: {readonly name: string; readonly namespace: string},
): boolean => {
	const managed: ManagedRelease = isApiObject(object)
		? getManagedRelease(kind, object)
		: {name: null, namespaces: []};
	return managed.name === release.name && managed.namespaces.includes(release.namespace);
};

/** Label and annotation prefixes that appear on a release record only if the given tool added them. */
const toolPrefixesOnRecords: ReadonlyArray<readonly [string, DeploymentTool]> = [
	['helm.toolkit.fluxcd.io/', 'flux'],
	['argocd.argoproj.io/', 'argocd'],
	['app.terraform.io/', 'terraform'],
	['fleet.cattle.io/', 'fleet'],
	['catalog.cattle.io/', 'rancher'],
	['helm.cattle.io/', 'k3s'],
	['helmcharts.helm.cattle.io/', 'k3s'],
	['pulumi.com/', 'pulumi'],
	['crossplane.io/', 'crossplane'],
];

const formatRecordSource = ({revision, record}: Revision): string =>
	revision === null ? record.object.name : `revision ${revision}`;

const findOwnersByFieldManager = (revision: Revision): readonly ExternalOwner[] =>
	revision.record.object.writers.flatMap(({manager}) => {
		const name = Object.keys(helmSdkFieldManagers).find(candidate => manager.startsWith(candidate));
		return name === undefined
			? []
			: [
					{
						tool: helmSdkFieldManagers[name as keyof typeof helmSdkFieldManagers],
						mark: `written by ${manager}`,
						where: formatRecordSource(revision),
					},
				];
	});

const findOwnersByRecordMetadata = (revision: Revision): readonly ExternalOwner[] => {
	const {labels, annotations} = revision.record.object;
	return [...Object.keys(labels), ...Object.keys(annotations)].flatMap(key => {
		const found = toolPrefixesOnRecords.find(([prefix]) => key.startsWith(prefix));
		return found === undefined ? [] : [{tool: found[1], mark: key, where: formatRecordSource(revision)}];
	});
};

const findOwnersByDescription = (revision: Revision): readonly ExternalOwner[] =>
	parseDescription(revision.description).kind === 'unlocked-by-flux'
		? [{tool: 'flux', mark: 'unlock message in the description', where: formatRecordSource(revision)}]
		: [];

const getJsonProperty = (value: JsonValue | undefined, key: string): JsonValue | undefined =>
	value !== null && typeof value === 'object' && !Array.isArray(value) && Object.hasOwn(value, key)
		? (value as Readonly<Record<string, JsonValue>>)[key]
		: undefined;

/** Parses the whole body, which can be megabytes, so callers first check that the text contains a relevant key. */
const parseChartAnnotations = (json: string): JsonValue | undefined => {
	try {
		const chart = getJsonProperty(JSON.parse(json) as JsonValue, 'chart');
		return getJsonProperty(getJsonProperty(chart, 'metadata'), 'annotations');
	} catch {
		return undefined;
	}
};

/** Charts packaged with k3s and RKE2 have a bundle ID although Fleet does not manage them. */
const k3sBundleIds = new Set(['k3s', 'rke2']);

/** The Rancher catalog and Fleet add chart annotations at install time. */
const findOwnersByChart = (revision: Revision): readonly ExternalOwner[] => {
	const json = revision.record.decoded?.release?.json ?? '';
	const keys = ['fleet.cattle.io/bundle-id', 'catalog.cattle.io/ui-source-repo'].filter(key =>
		json.includes(`"${key}"`),
	);
	const annotations = keys.length === 0 ? undefined : parseChartAnnotations(json);
	return keys.flatMap(key => {
		const value = getJsonProperty(annotations, key);
		if (typeof value !== 'string' || value === '') {
			return [];
		}

		const tool: DeploymentTool = key.startsWith('catalog') ? 'rancher' : k3sBundleIds.has(value) ? 'k3s' : 'fleet';
		return [{tool, mark: `${key}=${value}`, where: `chart in ${formatRecordSource(revision)}`}];
	});
};

const findOwnersByManifest = (revision: Revision): readonly ExternalOwner[] => {
	const manifest = revision.record.decoded?.release?.manifest ?? '';
	const markers = toolTrackingKeys.filter(([key]) => manifest.includes(key));
	if (markers.length === 0) {
		return [];
	}

	const documents = splitManifest(manifest, text => markers.some(([key]) => text.includes(key)));
	return markers.flatMap(([key, tool]) => {
		const document = documents.find(
			({labels, annotations}) => Object.hasOwn(labels, key) || Object.hasOwn(annotations, key),
		);
		return document === undefined
			? []
			: [
					{
						tool,
						mark: key,
						where: `${document.kind ?? 'object'}/${document.name ?? '?'} in ${formatRecordSource(revision)}`,
					},
				];
	});
};

const findOwnersByLiveResource = (object: JsonValue): readonly ExternalOwner[] =>
	isApiObject(object)
		? findToolMarkers(object).map(({tool, mark}) => ({
				tool,
				mark,
				where:
					'live ' +
					`${getStringField(object, 'kind') ?? 'object'}/${getStringField(getObjectField(object, 'metadata'), 'name') ?? '?'}`,
			}))
		: [];

/** Returns the revisions from the latest back to the previous successful one. Owners of older revisions are ignored. */
const getRecentRevisions = (history: History): readonly Revision[] => {
	const revisions = getRevisionsVisibleToHelm(history);
	const completed = revisions.findIndex(({completed}, index) => index > 0 && completed === true);
	return revisions.slice(0, completed === -1 ? 2 : completed + 1);
};

/**
 * Finds the tools that manage the release besides the Helm CLI. Each is listed once, with the first marker found.
 *
 * Only tool-specific markers count, because a false positive would block every rollback. Argo CD writes no release
 * records, so it is detected only on resources. `live` is needed because metadata added at apply time is not in the
 * stored manifest. `declaredOwners` are owners already identified from their own custom resources.
 */
export const findExternalOwners = (
	history: History,
	live: readonly JsonValue[] = [],
	declaredOwners: readonly ExternalOwner[] = [],
): readonly ExternalOwner[] => {
	const revisions = getRecentRevisions(history);
	const [last] = revisions;
	const found = [
		...revisions.flatMap(revision => [
			...findOwnersByRecordMetadata(revision),
			...findOwnersByFieldManager(revision),
			...findOwnersByDescription(revision),
		]),
		...(last === undefined ? [] : [...findOwnersByChart(last), ...findOwnersByManifest(last)]),
		...live.flatMap(object => findOwnersByLiveResource(object)),
		...declaredOwners,
	];
	const helmRelease =
		declaredOwners.find(({tool}) => tool === 'flux')?.helmRelease ??
		findHelmReleaseInLabels([
			...live
				.filter(object => isApiObject(object))
				.map(object => getStringMapField(getObjectField(object, 'metadata'), 'labels')),
			last?.record.object.labels ?? {},
		]);
	return found
		.filter(({tool}, index) => found.findIndex(owner => owner.tool === tool) === index)
		.map(owner => (owner.tool === 'flux' && helmRelease !== null ? {...owner, helmRelease} : owner));
};
