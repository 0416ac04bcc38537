/** Errors from creating a resource that only make sense next to the failed revision's manifest. */
import type {ManifestObject} from '../../../manifest/objects.ts';
import {getTargetNamespace} from '../../../release/history/identity.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {getLatestRelease, offerRetry} from '../../options/upgrade-options.ts';
import {offerValueEdit} from '../../options/value-edits.ts';
import {getHelmError} from '../../resources/lookup.ts';
import {getReleaseResources} from '../../revisions.ts';
import type {Facts} from '../../types.ts';
import {buildChartFix, buildFix, createCause, formatResource, observe} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';

const impact = {level: 'blocked', summary: 'Helm stopped before it had created all resources.'} as const;
const symptoms = ['no-deployed-release', 'failed-but-serving', 'object-invalid'] as const;

function detectMissingNamespace(facts: Facts, resources: readonly ManifestObject[], error: string): Cause | null {
	const name = /namespaces "([^"]+)" not found/u.exec(error)?.[1];
	const resource = resources.find(({namespace}) => namespace === name);
	if (name === undefined || resource === undefined) {
		return null;
	}

	const create = buildFix(
		`Create namespace ${name}, then repeat the upgrade`,
		buildKubectlCommand(facts, ['create', 'namespace', name], null),
		'--create-namespace creates only the namespace of the release.',
		'Delete the namespace.',
	);
	const move = offerValueEdit(facts, resource.name, {
		key: /namespace(?:Override)?$/iu,
		from: name,
		to: getTargetNamespace(facts.release),
	});
	return createCause({
		code: 'namespace-missing',
		rule: 'cluster-blocks',
		resource,
		reason: 'NotFound',
		summary: `${formatResource(resource)} is rendered into namespace ${name}, which was not found`,
		impact,
		fixes: [create, move ?? offerRetry(facts, 'Creates the remaining resources.')],
		symptoms,
	});
}

function detectDuplicateResource(resources: readonly ManifestObject[], error: string): Cause | null {
	const rejected = resources.filter(({name}) => error.includes(`"${name}" already exists`));
	const copies = Map.groupBy(rejected, ({address}) => address)
		.values()
		.find(group => group.length > 1);
	if (copies === undefined) {
		return null;
	}

	const resource = copies[0]!;
	return createCause({
		code: 'duplicate-resource',
		rule: 'ownership-refused',
		resource,
		reason: 'AlreadyExists',
		summary: `${formatResource(resource)} is rendered ${copies.length} times by the chart`,
		impact,
		evidence: copies.map(({document}) => observe(resource, `rendered by ${document.source ?? 'a template'}`)),
		fixes: [
			buildChartFix(
				`Rename or disable all but one ${formatResource(resource)}`,
				'If subcharts collide, set fullnameOverride on one of them.',
			),
		],
		symptoms,
		avoid: ['Do not retry unchanged: one copy would overwrite the other.'],
	});
}

export const detectFailedCreates: Detector = facts => {
	const error = getHelmError(facts);
	const release = getLatestRelease(facts);
	const resources = error === '' || release === null ? [] : getReleaseResources(release);
	return [detectMissingNamespace(facts, resources, error), detectDuplicateResource(resources, error)].filter(
		cause => cause !== null,
	);
};
