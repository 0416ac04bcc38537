/** Describes a resolved resource, and selects what to diagnose if it has no readable release. */
import {applicationKind, getListedNamespace, parseApplication} from '../../gitops/application.ts';
import {getAnnotations, getLabels, objectAt} from '../../kubernetes/fields.ts';
import {parseFieldManagerEntries} from '../../kubernetes/object-metadata.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import type {Session} from '../../session/types.ts';
import {formatResource} from '../causes/cause.ts';
import {findToolMarkers, toolDisplayNames} from '../owners.ts';
import {formatName, hasPods, type TriageTarget} from './resolve.ts';
import {readBackends, createSearch} from './search.ts';

/** Names what manages a resource outside Helm, from the strongest evidence available. */
export const findManager = ({path, objects}: TriageTarget): string | null => {
	const top = objects.at(-1) ?? {};
	const [marker] = findToolMarkers(top);
	if (marker !== undefined) {
		const source = {...getLabels(top), ...getAnnotations(top)}[marker.mark]?.split(':')[0];
		return toolDisplayNames[marker.tool] + (source === undefined ? '' : ` (${source})`);
	}

	const owner = path.at(-1)!;
	if (path.length > 1 && (!hasPods(top) || top['kind'] !== owner.kind)) {
		return formatResource(owner);
	}

	const label = getLabels(top)['app.kubernetes.io/managed-by'];
	const writers = parseFieldManagerEntries(objectAt(top, 'metadata'))
		.filter(({subresource, manager}) => subresource === null && manager !== 'kube-controller-manager')
		.map(({manager}) => manager.replace(/^kubectl-.*/u, 'kubectl'));
	// `helm template | kubectl apply` leaves this label too.
	return label !== undefined && label !== 'Helm' ? label : [...new Set(writers)].join(', ') || null;
};

export const describeTarget = (target: TriageTarget): string => {
	const {path, release, isInferred = false, readError, members} = target;
	const resource = formatResource(path[0]!);
	const owner = path.length > 1 ? ` of ${formatResource(path.at(-1)!)}` : '';
	const subject = `${resource}${owner}${isInferred ? ' (not found; matched by name)' : ''}`;
	if (release !== null) {
		const ownership = members === undefined ? `${subject} belongs to release ${formatName(release)}.` : '';
		return readError === undefined
			? ownership
			: `${ownership} The records of release ${formatName(release)} cannot be read, so only live resources are checked: ${readError}`.trim();
	}

	return readError === undefined
		? `${subject} is not managed by Helm. Its manager is ${findManager(target) ?? 'unknown'}.`
		: `${subject} has no Helm ownership metadata, and its owners could not all be checked: ${readError}`;
};

/** Selects the target's workload and what is behind it, the members of its release, or what an Application deploys. */
export async function toStandInQuery(
	session: Session,
	{objects, members}: TriageTarget,
	signal: AbortSignal,
): Promise<ReleaseQuery> {
	const live = objects.findLast(object => hasPods(object)) ?? objects[0]!;
	const resource = getLiveObjectName(live);
	if (resource.kind === applicationKind.kind && resource.apiVersion === applicationKind.apiVersion) {
		return {
			namespace: getListedNamespace(parseApplication(live)),
			name: resource.name,
			standIn: {type: 'application'},
		};
	}

	const all = members ?? [live, ...(await readBackends(await createSearch(session, signal), live))];
	// The first resource decides which Argo CD application's syncs are shown.
	const resources = all
		.toSorted((a, b) => Number(hasPods(b)) - Number(hasPods(a)))
		.map(object => getLiveObjectName(object));
	return {namespace: resource.namespace, name: formatResource(resource), standIn: {type: 'resources', resources}};
}
