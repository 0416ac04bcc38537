/** Relates an application's errors to the Job or hook that should have prepared its database or CRDs. */
import {getAllContainers, getPodTemplate} from '../../../kubernetes/fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {isApiObject} from '../../../shared/json.ts';
import {formatResource} from '../../causes/cause.ts';
import type {Cause} from '../../causes/types.ts';
import {missingSchemaPattern, migrationPattern} from '../../facts/failure-kinds.ts';
import {getStoredGraph} from '../../resources/graphs.ts';
import {findStoredDocument} from '../../resources/lookup.ts';
import type {Facts, ResourceReference} from '../../types.ts';

const missingCrdPattern = /no matches for kind|could not find the requested resource|\bCRDs?\b/u;

/** Returns a resource's manifest, and the images, Secrets and Services that it uses. */
function describeStored(facts: Facts, resource: ResourceReference): {text: string; inputs: ReadonlySet<unknown>} {
	const release = getLastRevision(facts.history)?.record.decoded?.release;
	const {text = resource.name, value} = (release && findStoredDocument(release, resource)) ?? {};
	const stored = {...(isApiObject(value) && value), metadata: resource};
	const targets = (release ? getStoredGraph(release).edgesFrom(stored, 'address', 'config') : [])
		.filter(({to}) => to.kind !== 'ConfigMap')
		.map(({to}) => formatResource(to));
	return {text, inputs: new Set([...getAllContainers(getPodTemplate(stored)).map(({image}) => image), ...targets])};
}

/** Whatever its name, a task probably prepares a client's database if it has the same image, Secret or server. */
export function isMissingSetup(
	facts: Facts,
	error: string,
	client: ResourceReference,
	task: ResourceReference,
): boolean {
	if (!missingSchemaPattern.test(error)) {
		return missingCrdPattern.test(error) && /crd|CustomResourceDefinition/iu.test(describeStored(facts, task).text);
	}

	const {text, inputs} = describeStored(facts, task);
	return migrationPattern.test(text) || !inputs.isDisjointFrom(describeStored(facts, client).inputs);
}

/** Pods do not wait for an ordinary Job, so they roll out even if the migration that they need has failed. */
export function dependsOnSetupJob(facts: Facts, {error, resource}: Cause, job: Cause): boolean {
	if (job.resource.kind !== 'Job' || resource.kind === 'Job') {
		return false;
	}

	// A Job that misses the schema too, such as a smoke test, is only another client.
	const isClient =
		missingSchemaPattern.test(job.error?.text ?? '') &&
		!migrationPattern.test(describeStored(facts, job.resource).text);
	return !isClient && isMissingSetup(facts, error?.text ?? '', resource, job.resource);
}
