/** Another major version of a program may reject the data on its claim, or convert it for good. */
import {getClaimsByVolume} from '../graph/claims.ts';
import {getAllContainers, getContainerStatuses, getName, getPodTemplate, listAt, textAt} from '../kubernetes/fields.ts';
import {getIntegerField} from '../kubernetes/object-fields.ts';
import {formatWorkload} from '../kubernetes/workloads.ts';
import type {Sides} from '../shared/diff/change.ts';
import type {ApiObject} from '../shared/json.ts';
import {describeEffect, listOwnedPods} from './lookup.ts';
import type {Consequence, RelatedLookup, ResourceChange} from './types.ts';

/** A container that can write to a claim. `name` and `major` are those of its image. */
type ClaimWriter = {
	readonly workload: ApiObject;
	readonly container: ApiObject;
	readonly claims: readonly string[];
	readonly name: string;
	readonly major: number;
};

/** Build numbers, dates and commit hashes are not versions. The registry may differ, as with a mirror. */
function parseImageVersion(image: string | null): {readonly name: string; readonly major: number} | null {
	const [, name, major] =
		/([^/:@]+):(?:v|pg)?(\d{1,2}(?=$|[-.@_])|\d{4}(?=[-.][^-]*$|\.))[^/]*$/u.exec(image ?? '') ?? [];
	return name === undefined ? null : {name, major: Number(major)};
}

/** Init containers are left out: most only prepare the volume, with a shell image whose version says nothing. */
function listClaimWriters(workload: ApiObject): readonly ClaimWriter[] {
	const claimsByVolume = getClaimsByVolume(workload);
	const templates = new Set(listAt(workload, 'spec.volumeClaimTemplates').map(template => getName(template)));
	return listAt(getPodTemplate(workload), 'spec.containers').flatMap(container => {
		const version = parseImageVersion(textAt(container, 'image'));
		const claims = listAt(container, 'volumeMounts')
			.filter(({readOnly}) => readOnly !== true)
			.flatMap(({name}) => claimsByVolume.get(name) ?? [])
			.map(claim => (templates.has(claim) ? `${claim}-${getName(workload)}-0` : claim));
		return version === null || claims.length === 0 ? [] : [{workload, container, claims, ...version}];
	});
}

/** A calendar version counts up every year, whatever has changed. */
const isLaterYear = ({before, after}: Sides<ClaimWriter>): boolean =>
	before.major >= 1000 && after.major > before.major;

/** Follows the claim, so the workload and its container may be renamed or recreated. */
export function findMajorVersionChanges(resources: Sides<readonly ApiObject[]>): ReadonlyArray<Sides<ClaimWriter>> {
	const writers = resources.before.flatMap(resource => listClaimWriters(resource));
	return resources.after
		.flatMap(resource => listClaimWriters(resource))
		.flatMap(after => {
			const earlier = writers.filter(
				({name, claims}) => name === after.name && claims.some(claim => after.claims.includes(claim)),
			);
			const own = earlier.filter(({workload}) => formatWorkload(workload) === formatWorkload(after.workload));
			const candidates = own.length > 0 ? own : earlier;
			const before =
				candidates.find(({container}) => container['name'] === after.container['name']) ?? candidates[0];
			return before === undefined || before.major === after.major ? [] : [{before, after}];
		})
		.filter(change => !isLaterYear(change));
}

export const describeMajorVersion = ({before, after}: Sides<ClaimWriter>): string =>
	`starts ${after.major < before.major ? 'an older' : 'a newer'} major version of ${after.name} ` +
	`(${before.major} → ${after.major}) on an existing PersistentVolumeClaim`;

/** Pods of an earlier template, which a stalled rollout leaves running, say nothing about this image. */
function listStatuses({workload, container: {name, image}}: ClaimWriter, lookup: RelatedLookup): readonly ApiObject[] {
	return (listOwnedPods(lookup, workload) ?? [])
		.filter(pod =>
			getAllContainers(getPodTemplate(pod)).some(other => other['name'] === name && other['image'] === image),
		)
		.flatMap(pod => getContainerStatuses(pod).filter(status => status['name'] === name));
}

/** An image that could not be pulled has written nothing. */
const wasNeverPulled = (status: ApiObject): boolean =>
	/Image/u.test(textAt(status, 'state.waiting.reason') ?? '') && getIntegerField(status, 'restartCount') === 0;

export function describeVersionChanges(
	changes: readonly ResourceChange[],
	lookup: RelatedLookup,
): readonly Consequence[] {
	const resources = {before: changes.map(({before}) => before ?? {}), after: changes.map(({after}) => after ?? {})};
	const newClaims = new Set(
		changes.flatMap(({before, after}) =>
			before === null && after?.['kind'] === 'PersistentVolumeClaim' && textAt(after, 'spec.volumeName') === null
				? getName(after)
				: [],
		),
	);
	return findMajorVersionChanges(resources).flatMap(change => {
		const {before, after} = change;
		const statuses = listStatuses(before, lookup);
		const hasNeverRun = statuses.length > 0 && statuses.every(status => wasNeverPulled(status));
		if (hasNeverRun || after.claims.every(claim => newClaims.has(claim))) {
			return [];
		}

		const isDowngrade = after.major < before.major;
		const effect = isDowngrade
			? `It may not read the data if version ${before.major} has written there.`
			: `It may reject data of version ${before.major}, or convert it so that a rollback cannot read it. Back it up first.`;
		const message = `${formatWorkload(after.workload)} ${describeMajorVersion(change)}. ${effect}`;
		return {
			...describeEffect(before.workload, isDowngrade ? 'downgrade' : 'major-upgrade', 'outage', message),
			replacesReadyVersion: statuses.some(({ready}) => ready === true),
		};
	});
}
