import {toLiveHelmRelease} from '../../gitops/collect.ts';
import {helmReleaseKind, managesRecords} from '../../gitops/helm-release.ts';
import {getAnnotations, getName, mapAt, textAt} from '../../kubernetes/fields.ts';
import {splitManifest} from '../../manifest/split.ts';
import {getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {parseDescription} from '../../release/history/status.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {helmSdkFieldManagers} from '../../release/history/writers.ts';
import {isApiObject, isMapping, parseJson, type JsonValue, type Mapping} from '../../shared/json.ts';
import {findToolMarkers, toolTrackingKeys, type DeploymentTool, type ExternalOwner} from '../owners.ts';

/** A custom resource kind that tells a controller to manage a Helm release. */
type ReleaseControllerKind = {
	readonly tool: DeploymentTool;
	readonly apiVersion: string;
	readonly kind: string;
	readonly manages: (object: Mapping, release: {readonly name: string; readonly namespace: string}) => boolean;
};

export const releaseControllerKinds: readonly ReleaseControllerKind[] = [
	{
		tool: 'flux',
		...helmReleaseKind,
		manages: (object, release) => managesRecords(toLiveHelmRelease(object), release),
	},
	{
		tool: 'k3s',
		apiVersion: 'helm.cattle.io/v1',
		kind: 'HelmChart',
		manages: (object, {name, namespace}) =>
			getName(object) === name &&
			(textAt(object, 'spec.targetNamespace') ?? textAt(object, 'metadata.namespace')) === namespace,
	},
	{
		tool: 'crossplane',
		apiVersion: 'helm.crossplane.io/v1beta1',
		kind: 'Release',
		manages: (object, {name, namespace}) =>
			(getAnnotations(object)['crossplane.io/external-name'] ?? getName(object)) === name &&
			textAt(object, 'spec.forProvider.namespace') === namespace,
	},
];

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
	revision.record.object.writers.flatMap(({manager}) =>
		Object.entries(helmSdkFieldManagers)
			.filter(([prefix]) => manager.startsWith(prefix))
			.map(([, tool]) => ({tool, mark: `written by ${manager}`, where: formatRecordSource(revision)})),
	);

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

/** Charts packaged with k3s and RKE2 have a bundle ID although Fleet does not manage them. */
const k3sBundleIds = new Set(['k3s', 'rke2']);

/** The Rancher catalog and Fleet add chart annotations at install time. */
const findOwnersByChart = (revision: Revision): readonly ExternalOwner[] => {
	const json = revision.record.decoded?.release?.json ?? '';
	const keys = ['fleet.cattle.io/bundle-id', 'catalog.cattle.io/ui-source-repo'].filter(key =>
		json.includes(`"${key}"`),
	);
	// The body can be megabytes, so it is parsed only if it contains a key.
	const body = keys.length === 0 ? null : parseJson(json);
	return keys.flatMap(key => {
		const value = isMapping(body) ? (mapAt(body, 'chart.metadata.annotations')[key] ?? '') : '';
		if (value === '') {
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
				where: `live ${textAt(object, 'kind') ?? 'object'}/${textAt(object, 'metadata.name') ?? '?'}`,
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
	return found.filter(({tool}, index) => found.findIndex(owner => owner.tool === tool) === index);
};
