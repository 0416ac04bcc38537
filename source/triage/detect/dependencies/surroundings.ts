/** Traces the failure of an application to something that acts on its pods from outside their template. */
import {getName, timeAt} from '../../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import {
	buildChartFix,
	buildFix,
	formatKubectlTarget,
	formatNames,
	formatResource,
	suspect,
} from '../../causes/cause.ts';
import type {Cause, ChangeSearch} from '../../causes/types.ts';
import {listCalls, referTo} from '../../evidence/calls.ts';
import {formatValue} from '../../evidence/field-changes.ts';
import {listWrites} from '../../evidence/outside-changes.ts';
import {findDenial} from '../../evidence/settings/connections.ts';
import {describeMutators, listPodDifferences} from '../../evidence/settings/pod-differences.ts';
import {listUnreadWrites} from '../../evidence/settings/unread-writes.ts';
import {findSymptomOf, maxLeadMs} from '../../evidence/symptoms.ts';
import {getTimeline} from '../../evidence/timeline.ts';
import {authenticationErrorPattern, nameResolutionErrorPattern} from '../../facts/failure-kinds.ts';
import {isSameResource} from '../../facts/workloads.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {isInManifest} from '../../resources/lookup.ts';
import type {Facts} from '../../types.ts';
import {buildRestartFix} from '../rollouts/configuration.ts';
import {cannotReach} from './clients.ts';
import {explainFailure} from './explain-failure.ts';

/** No change to the template is to blame for a memory limit that the template does not have. */
export function traceToAdmission(facts: Facts, cause: Cause): Cause | null {
	const symptom = cause.code === 'oom-killed' ? findSymptomOf(facts, cause.resource) : undefined;
	const field = `ontainers[name=${cause.error?.container}].resources.limits.memory`;
	const limit = (symptom ? listPodDifferences(facts, symptom) : []).find(({path}) =>
		formatFieldPath(path).endsWith(field),
	);
	// A limit in the chart overrides the default of a LimitRange, so that failure has its usual fix.
	if (limit === undefined || limit.before === null) {
		return null;
	}

	const mutators = describeMutators(facts, symptom!, [limit]);
	return {
		...cause,
		summary: `${cause.summary}, but its template says ${formatValue(limit.before)}${mutators === null ? '' : `. ${mutators}`}`,
		unquoted: undefined,
		setting: 'pod-differs',
		changes: [],
		fixes: [],
		avoid: [],
		explains: [cause.resource],
	};
}

/** A server gets a new password first, and the Secret of its clients a little later. */
const maxRotationMs = 60_000;

/** The container still has the old value, so the write can only be a sign that its server changed too. */
export function traceToUnreadWrite(facts: Facts, cause: Cause, search: ChangeSearch): Cause | null {
	const onset = findSymptomOf(facts, cause.resource)?.onset;
	const isLogin = authenticationErrorPattern.test(cause.error?.text ?? '');
	const write = listUnreadWrites(facts).find(({workload, container, isFrozen, entry, config}) => {
		const delay = (onset?.kind === 'first-error' ? onset.time : Infinity) - entry.time!;
		const fits = (isLogin && config.kind === 'Secret') || (delay >= -maxRotationMs && delay <= maxLeadMs);
		// What Helm wrote is reported whether or not the container fails.
		return (
			entry.source !== 'revision' &&
			isFrozen &&
			fits &&
			isSameResource(workload, cause.resource) &&
			container === cause.error?.container
		);
	});
	// Without a failed login, a change that the application did see is the better lead.
	if (write === undefined || (!isLogin && search.blameCause(cause).server !== undefined)) {
		return null;
	}

	return explainFailure(cause, {
		code: 'config-not-reloaded',
		rule: 'stale-config',
		setting: 'stale-config',
		summary: `${cause.summary}. It started before ${formatResource(write.config)} was changed`,
		quote: cause.quote,
		changes: search
			.describeEntry(write.entry)
			.filter(({resource}) => isSameResource(resource, write.config))
			.map(change => ({...change, confidence: isLogin ? 'likely' : 'cannot-tell', reason: ''})),
		fixes: [
			{...buildRestartFix(facts, [cause.resource], 'The new pods read the current data.'), isGuess: !isLogin},
		],
		avoid: [],
	});
}

export function traceToPolicy(facts: Facts, cause: Cause, search: ChangeSearch): Cause | null {
	const symptom = cannotReach(cause) ? findSymptomOf(facts, cause.resource) : undefined;
	const calls = symptom ? listCalls(facts, symptom.workload) : [];
	const named = calls.filter(({isInError}) => isInError);
	// A client that got as far as connecting has resolved the name.
	const isLookup = nameResolutionErrorPattern.test(cause.error?.text ?? '');
	const denial = (named.length > 0 ? named : calls)
		.flatMap(call => {
			const found = findDenial(facts, symptom!.workload, call);
			return found === null ? [] : {call, ...found};
		})
		.find(({isOfDns}) => !isOfDns || isLookup);
	if (denial === undefined) {
		return null;
	}

	const {call, policies, isOfDns} = denial;
	const lastChange = Math.max(
		...policies.flatMap(policy => listWrites(policy)).map(({time}) => time),
		...[...(symptom!.workload.pods ?? []), ...(call.pods ?? [])].map(
			pod => timeAt(pod, 'metadata.creationTimestamp') ?? 0,
		),
	);
	// If the call worked for long in spite of the policy, the network plugin does not enforce it.
	if (cause.wasHealthy === true && (cause.since ?? 0) - lastChange > maxLeadMs) {
		return null;
	}

	const resources = policies.map(policy => referTo(policy));
	const names = formatNames(resources.map(resource => formatResource(resource)));
	const outside = policies.find(policy => !isInManifest(facts, referTo(policy)));
	const title = `Allow the traffic from ${cause.resource.name} to ${isOfDns ? 'DNS' : getName(call.service)} in ${names}`;
	const writes = getTimeline(facts).filter(
		entry => entry.source === 'write' && resources.some(resource => isSameResource(resource, entry.resource)),
	);
	return explainFailure(cause, {
		code: 'network-policy-denies-call',
		rule: 'traffic-blocked',
		setting: 'call',
		summary: `${cause.summary}. ${names} ${policies.length === 1 ? 'does' : 'do'} not allow it to reach ${isOfDns ? 'DNS' : formatResource(referTo(call.service))}`,
		quote: cause.quote,
		suspects: [
			...resources.map(resource => suspect(resource, /^spec/u)),
			...[cause.resource, ...call.workloads].map(workload => suspect(workload, /template\.metadata\.labels/u)),
		],
		...(writes.length > 0 && {changes: search.describeEntry(writes[0]!)}),
		fixes: [
			outside === undefined
				? buildChartFix(title)
				: buildFix(
						title,
						buildKubectlCommand(
							facts,
							['edit', formatKubectlTarget(getLiveObjectName(outside))],
							referTo(outside).namespace,
						),
						'The policy is not part of this release. First ask its owner whether the isolation is intended.',
						'Remove the rule again.',
					),
		],
		avoid: [],
	});
}
