import {getObjectField, getStringMapField, type ApiObject} from '../object/api-value.ts';
import {parseFieldManagerEntries} from '../object/writers.ts';

/** A tool other than the Helm CLI that manages releases or their resources. */
export type DeploymentTool = 'flux' | 'argocd' | 'terraform' | 'rancher' | 'fleet' | 'pulumi' | 'crossplane' | 'k3s';

/** A tool and the label, annotation or field manager that identified it. */
type ToolMarker = {readonly tool: DeploymentTool; readonly mark: string};

/**
 * Labels and annotations that tools add to the resources they manage.
 * Flux labels everything it creates, and Argo CD tracks resources by one of two keys. Other keys (`sync-wave`,
 * `driftDetection`, `hook`) prove nothing, because many charts set them.
 */
export const toolTrackingKeys: ReadonlyArray<readonly [string, DeploymentTool]> = [
	['helm.toolkit.fluxcd.io/name', 'flux'],
	['kustomize.toolkit.fluxcd.io/name', 'flux'],
	['argocd.argoproj.io/tracking-id', 'argocd'],
	['argocd.argoproj.io/instance', 'argocd'],
];

/** Field manager name prefixes of deployment tools. Helm and interactive clients are not included. */
const toolManagerPrefixes: ReadonlyArray<readonly [string, DeploymentTool]> = [
	['helm-controller', 'flux'],
	['kustomize-controller', 'flux'],
	['argocd-controller', 'argocd'],
	['argocd-application-controller', 'argocd'],
	['fleetagent', 'fleet'],
	['terraform-provider-helm', 'terraform'],
	['pulumi-resource-kubernetes', 'pulumi'],
	['pulumi-kubernetes', 'pulumi'],
	['crossplane-helm-provider', 'crossplane'],
];

export const findToolByFieldManager = (manager: string): DeploymentTool | null => toolManagerPrefixes.find(([name]) => manager.startsWith(name))?.[1] ?? null;

/**
 * Rancher libraries set this annotation together with `owner-gvk` on everything they apply. The Fleet agent sets only
 * the ID.
 */
const objectSetIdAnnotation = 'objectset.rio.cattle.io/id';

const isManagedByFleet = (annotations: Readonly<Record<string, string>>): boolean => (annotations[objectSetIdAnnotation] ?? '') !== '' && annotations['objectset.rio.cattle.io/owner-gvk'] === undefined;

/**
 * Detects tools from the labels, annotations and field managers of a live resource. Writes to subresources such as
 * status are ignored.
 */
export const findToolMarkers = (object: ApiObject): readonly ToolMarker[] => {
	const metadata = getObjectField(object, 'metadata');
	const annotations = getStringMapField(metadata, 'annotations');
	const keys = new Set([...Object.keys(getStringMapField(metadata, 'labels')), ...Object.keys(annotations)]);
	return [
		...toolTrackingKeys.filter(([key]) => keys.has(key)).map(([key, tool]) => ({tool, mark: key})),
		...(isManagedByFleet(annotations) ? [{tool: 'fleet', mark: objectSetIdAnnotation} as const] : []),
		...parseFieldManagerEntries(metadata).filter(({subresource}) => subresource === null).flatMap(({manager}) => {
			const tool = findToolByFieldManager(manager);
			return tool === null ? [] : [{tool, mark: `written by ${manager}`}];
		}),
	];
};
