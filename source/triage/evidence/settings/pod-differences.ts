/** What admission changed in a pod after it was made from its template. */
import {compareValues} from '../../../diff/values.ts';
import {findOwner} from '../../../graph/owners.ts';
import type {EvaluatedPod} from '../../../health/pods.ts';
import {getName, getPodTemplate, objectAt, timeAt} from '../../../kubernetes/fields.ts';
import {isSameQuantity} from '../../../kubernetes/quantity.ts';
import type {FieldChange} from '../../../shared/diff/change.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import type {ApiObject, JsonValue} from '../../../shared/json.ts';
import {formatNames, formatResource, toReference} from '../../causes/cause.ts';
import {evaluateWorkloadPods} from '../../facts/workloads.ts';
import type {Facts, Setting} from '../../types.ts';
import {referTo} from '../calls.ts';
import {flattenChange, formatValue} from '../field-changes.ts';
import {listActingOn} from '../outside.ts';
import type {Symptom} from '../symptoms.ts';

/** Matches `spec.containers[name=web].resources.limits.memory`. Every pod gains mounts, tolerations and requests. */
const comparedPattern =
	/^spec\.(?:(?:initC|c)ontainers\[[^\]]+\](?:$|\.(?:image$|command|args|env|securityContext|resources\.))|nodeSelector|dnsConfig|hostAliases|securityContext)/u;

const maxShownDifferences = 2;

const findSubject = (facts: Facts, {workload, pod, errors}: Symptom): EvaluatedPod | undefined =>
	pod ?? evaluateWorkloadPods(facts, workload).find(({name}) => name === errors?.log.source.pod);

/** The values are redacted. Empty if the template that the pod was made from is not known. */
export function listPodDifferences(facts: Facts, symptom: Symptom): readonly FieldChange[] {
	const {workload} = symptom;
	const subject = findSubject(facts, symptom);
	const ownerName = subject && findOwner(subject.live)?.to.name;
	const isDirect = ownerName === workload.name && subject?.current === true;
	const owner = isDirect ? workload.live : workload.podOwners.find(item => getName(item) === ownerName);
	if (subject === undefined || owner === undefined || !('spec' in getPodTemplate(owner))) {
		return [];
	}

	const read = (object: ApiObject): JsonValue => facts.redactor.json({spec: objectAt(object, 'spec')} as JsonValue);
	const isDefault = ({path, before, after}: FieldChange): boolean =>
		isSameQuantity(before, after) ||
		(before === null && (path.includes('requests') || formatFieldPath(path).includes('JOB_COMPLETION_INDEX')));
	return [...compareValues(read(getPodTemplate(owner)), read(subject.live), {group: '', kind: 'Pod'})]
		.flatMap(change => flattenChange(change))
		.filter(change => comparedPattern.test(formatFieldPath(change.path)) && !isDefault(change))
		.toSorted((a, b) => Number(a.before === null) - Number(b.before === null));
}

/** Names what can have made these differences when the pod was created, or returns null if nothing was found. */
export function describeMutators(facts: Facts, symptom: Symptom, differences: readonly FieldChange[]): string | null {
	const pod = findSubject(facts, symptom);
	// A LimitRange only fills in what is not set.
	const hasDefault = differences.some(({path, before}) => before === null && path.includes('resources'));
	const mutators = listActingOn(facts, pod ? [pod.live] : [])
		.filter(({kind}) => kind === 'MutatingWebhookConfiguration' || (kind === 'LimitRange' && hasDefault))
		.filter(object => (timeAt(object, 'metadata.creationTimestamp') ?? 0) <= (pod?.created ?? Infinity))
		.map(object => formatResource(referTo(object)));
	return mutators.length === 0
		? null
		: `${formatNames(mutators)} ${mutators.length === 1 ? 'applies' : 'apply'} to its pods`;
}

function describeDifference({path, before, after}: FieldChange): string {
	const field = formatFieldPath(path).replace(/^spec\.(?:containers\[[^\]]+\]\.)?/u, '');
	if (typeof path.at(-1) === 'object' && before === null) {
		return `${field} added`;
	}

	return `${field} ${formatValue(after) ?? '(unset)'} (template: ${formatValue(before) ?? 'unset'})`;
}

export function describePodDifferences(facts: Facts, symptom: Symptom): readonly Setting[] {
	const differences = listPodDifferences(facts, symptom);
	if (differences.length === 0) {
		return [];
	}

	const shown = differences.slice(0, maxShownDifferences).map(item => describeDifference(item));
	const rest = differences.length > shown.length ? [`${differences.length - shown.length} more`] : [];
	const summary = `Pod differs from its template: ${[...shown, ...rest].join(', ')}`;
	return [
		{
			topic: 'pod-differs',
			resource: toReference(symptom.workload),
			summary: [summary, describeMutators(facts, symptom, differences)].filter(Boolean).join('; '),
			isMismatch: differences[0]!.before !== null,
			isDecisive: differences.some(
				({path, before}) =>
					before !== null &&
					(path.at(-1) === 'image'
						? symptom.pod?.problem?.code === 'image-pull'
						: !path.includes('resources')),
			),
		},
	];
}
