import {objectAt, textsAt, type ApiObject} from '../object/api-value.ts';
import {writersOf} from '../object/writers.ts';

/** A tool other than the Helm CLI that manages releases or their resources. */
export type Tool = 'flux' | 'argocd' | 'terraform' | 'rancher' | 'fleet' | 'pulumi' | 'crossplane' | 'k3s';

/** A tool and the label, annotation or field manager that identified it. */
type ToolMark = {readonly tool: Tool; readonly mark: string};

/**
 * Labels and annotations that tools add to the resources they manage.
 * Flux labels everything it creates, and Argo CD tracks resources by one of two keys. Other keys (`sync-wave`,
 * `driftDetection`, `hook`) prove nothing, because many charts set them.
 */
export const objectKeys: ReadonlyArray<readonly [string, Tool]> = [
	['helm.toolkit.fluxcd.io/name', 'flux'],
	['kustomize.toolkit.fluxcd.io/name', 'flux'],
	['argocd.argoproj.io/tracking-id', 'argocd'],
	['argocd.argoproj.io/instance', 'argocd'],
];

/** Field manager name prefixes of deployment tools. Helm and interactive clients are not included. */
const objectManagers: ReadonlyArray<readonly [string, Tool]> = [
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

export const toolOfManager = (manager: string): Tool | null => objectManagers.find(([name]) => manager.startsWith(name))?.[1] ?? null;

/**
 * Rancher libraries set this annotation together with `owner-gvk` on everything they apply. The Fleet agent sets only
 * the ID.
 */
const objectSet = 'objectset.rio.cattle.io/id';

const isOfFleet = (annotations: Readonly<Record<string, string>>): boolean => (annotations[objectSet] ?? '') !== '' && annotations['objectset.rio.cattle.io/owner-gvk'] === undefined;

/**
 * Detects tools from the labels, annotations and field managers of a live resource. Writes to subresources such as
 * status are ignored.
 */
export const toolMarks = (object: ApiObject): readonly ToolMark[] => {
	const metadata = objectAt(object, 'metadata');
	const annotations = textsAt(metadata, 'annotations');
	const keys = new Set([...Object.keys(textsAt(metadata, 'labels')), ...Object.keys(annotations)]);
	return [
		...objectKeys.filter(([key]) => keys.has(key)).map(([key, tool]) => ({tool, mark: key})),
		...(isOfFleet(annotations) ? [{tool: 'fleet', mark: objectSet} as const] : []),
		...writersOf(metadata).filter(({subresource}) => subresource === null).flatMap(({manager}) => {
			const tool = toolOfManager(manager);
			return tool === null ? [] : [{tool, mark: `written by ${manager}`}];
		}),
	];
};
