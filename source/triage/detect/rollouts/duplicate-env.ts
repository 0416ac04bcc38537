import {getAllContainers, getPodTemplate, listAt, textAt} from '../../../kubernetes/fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {findStored, getHelmError, listManifestResources, listReleaseResources} from '../../resources/lookup.ts';
import {buildChartFix, buildReapplyFix, createCause, formatNames, formatResource, observe} from '../../causes/cause.ts';
import {getWorkloads, isSameResource} from '../../facts/workloads.ts';
import type {Detector} from '../../causes/types.ts';

type Variable = {readonly container: string; readonly name: string};

const listVariables = (workload: ApiObject | null): readonly Variable[] =>
	getAllContainers(getPodTemplate(workload)).flatMap(container =>
		listAt(container, 'env').map(item => ({
			container: textAt(container, 'name') ?? '',
			name: textAt(item, 'name') ?? '',
		})),
	);

const listDuplicates = (workload: ApiObject | null): readonly Variable[] =>
	[...Map.groupBy(listVariables(workload), ({container, name}) => `${container}/${name}`).values()].flatMap(
		group => group[1] ?? [],
	);

const hasVariable = (workload: ApiObject, {container, name}: Variable): boolean =>
	listVariables(workload).some(other => other.container === container && other.name === name);

/** A strategic merge patch deletes by name, so removing one duplicate from the chart removes both from the cluster. */
export const detectErasedEnv: Detector = facts =>
	listReleaseResources(facts).flatMap(resource => {
		const erased = (resource.changes.length === 0 ? [] : listDuplicates(findStored(facts, resource))).filter(
			variable => hasVariable(resource.desired, variable) && !hasVariable(resource.live, variable),
		);
		if (erased.length === 0) {
			return [];
		}

		return createCause({
			code: 'duplicate-env-erased',
			rule: 'duplicate-env',
			resource,
			summary:
				`${formatResource(resource)} lost env ${formatNames(erased.map(({name}) => name))}: ` +
				'removing a duplicate entry deleted both',
			impact: {level: 'degraded', summary: 'Its pods run without a variable that the manifest sets.'},
			evidence: erased.map(({container, name}) =>
				observe(
					resource,
					`container ${container} listed ${name} twice in the previous revision, and now has it only in the manifest`,
				),
			),
			fixes: [buildReapplyFix(facts)],
			prefersFix: true,
			explains: getWorkloads(facts).filter(
				workload => isSameResource(workload, resource) && workload.health.pods.every(({started}) => started),
			),
			symptoms: ['drift'],
		});
	});

/** Duplicates are valid, and are reported only once they have broken a patch or a server-side apply. */
export const detectRejectedDuplicateEnv: Detector = facts => {
	const description = getHelmError(facts);
	const error = /\$setElementOrder|duplicate entries for key|may not be specified when `value` is not empty/u.exec(
		description,
	)?.[0];
	return (error === undefined ? [] : listManifestResources(facts)).flatMap(resource => {
		const duplicates = listDuplicates(resource.document!.value as ApiObject);
		if (duplicates.length === 0 || ![resource, ...duplicates].some(({name}) => description.includes(name))) {
			return [];
		}

		const names = formatNames(duplicates.map(({name}) => name));
		return createCause({
			code: 'duplicate-env',
			rule: 'duplicate-env',
			resource,
			summary: `${formatResource(resource)} has duplicate env entries for ${names}`,
			impact: {level: 'blocked', summary: 'Kubernetes merges env by name, so Helm cannot apply the resource.'},
			evidence: duplicates.map(({container, name}) =>
				observe(resource, `container ${container} lists ${name} more than once; Helm failed with "${error}"`),
			),
			fixes: [
				buildChartFix(
					`Remove the duplicate ${names} from the chart or values`,
					'Run triage after the upgrade: a client-side patch can delete both entries, and a second ' +
						'upgrade restores the variable.',
				),
			],
			prefersFix: true,
			symptoms: ['object-invalid', 'failed-but-serving', 'no-deployed-release'],
		});
	});
};
