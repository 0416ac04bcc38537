/** Failures that keep a pod from reaching a node: admission, unresolved references and scheduling. */
import type {PodProblem} from '../../../health/types.ts';
import {getContainers, listAt, mapAt, textAt} from '../../../kubernetes/fields.ts';
import {getStringList} from '../../../kubernetes/object-fields.ts';
import {joinWithAnd} from '../../../shared/format.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatLabels} from '../../causes/cause.ts';
import type {PodFailure} from '../../causes/types.ts';

export const capture = (pattern: RegExp, text: string): string | null => pattern.exec(text)?.[1] ?? null;

const referenceFields = {
	containerFields: ['env', 'envFrom'],
	podFields: ['volumes', 'serviceAccount', 'priorityClassName', 'runtimeClassName'],
};

/** The wording of the kubelet, the scheduler and admission plugins for a reference that does not resolve. */
const missingResourcePatterns: ReadonlyArray<readonly [kind: string, pattern: RegExp]> = [
	['Secret', /secrets? "([^"]+)" not found/iu],
	['ConfigMap', /configmaps? "([^"]+)" not found/iu],
	['ServiceAccount', /serviceaccounts? "([^"]+)" not found/iu],
	['PersistentVolumeClaim', /persistentvolumeclaims? "([^"]+)" not found/iu],
	['PriorityClass', /no PriorityClass with name (\S+) was found/u],
	['RuntimeClass', /RuntimeClass "([^"]+)" not found/u],
];

export function classifyMissingReference(reason: string | null, text: string): PodFailure | null {
	const [, key, owner, ownerName] =
		/couldn't find key (\S+) in (Secret|ConfigMap) [^\s/]+\/([\w.-]+)/u.exec(text) ?? [];
	if (owner !== undefined && ownerName !== undefined) {
		return {
			...referenceFields,
			code: 'missing-key',
			reason,
			message: `needs key ${key}, which is missing from ${owner}/${ownerName} (${reason})`,
			fix: {title: `Add key ${key} to ${owner}/${ownerName}, or correct the reference`, edits: []},
			dependency: {kind: owner, name: ownerName},
			groupKey: `${owner}/${ownerName} ${key}`,
		};
	}

	for (const [kind, pattern] of missingResourcePatterns) {
		const name = capture(pattern, text);
		if (name !== null) {
			return {
				...referenceFields,
				code: `missing-${kind.toLowerCase()}`,
				reason,
				message: `needs ${kind}/${name}, which does not exist (${reason})`,
				dependency: {kind, name},
				groupKey: `${kind}/${name}`,
			};
		}
	}

	return null;
}

const securityFields = {
	containerFields: ['securityContext', 'ports'],
	podFields: ['securityContext', 'volumes', 'host', 'serviceAccount'],
};
const allFields = {podFields: ['']};

/** Classifies the message of a `FailedCreate` event or a `ReplicaFailure` condition. */
export function classifyCreationFailure(text: string): PodFailure {
	const reason = 'FailedCreate';
	const reject = (code: string, why: string): PodFailure => ({code, reason, message: `cannot create pods: ${why}`});
	const level = capture(/violates PodSecurity "([^":]+)/u, text);
	if (level !== null) {
		return {...reject('pod-security', `they violate the PodSecurity ${level} level`), ...securityFields};
	}

	const [, outcome, quota] = /(exceeded|failed) quota: ([\w.-]+)/u.exec(text) ?? [];
	if (quota !== undefined) {
		const limits = capture(/limited: (\S+)/u, text);
		// Example: `must specify limits.memory for: init,web; requests.cpu for: web`.
		const containers = [...new Set(text.matchAll(/ for: ([\w,-]+)/gu).flatMap(([, names]) => names!.split(',')))];
		const subject = containers.length === 0 ? '' : ` for ${joinWithAnd(containers)}`;
		return {
			...(outcome === 'exceeded'
				? reject('quota-exceeded', `ResourceQuota/${quota} is exceeded${limits === null ? '' : ` (${limits})`}`)
				: reject('quota-exceeded', `ResourceQuota/${quota} requires resource requests or limits${subject}`)),
			containers,
			containerFields: ['resources'],
			podFields: outcome === 'exceeded' ? ['replicas'] : [],
			dependency: {kind: 'ResourceQuota', name: quota},
		};
	}

	if (/(?:usage|ratio) per (?:Container|Pod)/u.test(text)) {
		return {...reject('limit-range', 'their resources violate a LimitRange'), containerFields: ['resources']};
	}

	const webhook = capture(/failed calling webhook "([^"]+)"/u, text);
	if (webhook !== null) {
		// Matches the end of `Post "https://policy.ops.svc:443/": x509: certificate has expired`.
		const why = capture(/Post "[^"]+": ([^(]+)/u, text)?.trim();
		return reject(
			'webhook-unavailable',
			`the call to admission webhook ${webhook} fails${why === undefined ? '' : `: ${why}`}`,
		);
	}

	const policy = capture(
		/(admission webhook "[^"]+"|ValidatingAdmissionPolicy '[^']+'|security context constraint)/u,
		text,
	);
	return policy === null
		? (classifyMissingReference(reason, text) ?? {
				...reject('pod-rejected', text.replace(/^.*? is (?:forbidden|invalid): /u, '')),
				...allFields,
			})
		: {...reject('admission-denied', `denied by ${policy}`), ...allFields, detail: text};
}

function describeNodeSelection(pod: ApiObject): string {
	const terms = listAt(
		pod,
		'spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms',
	).map(term =>
		listAt(term, 'matchExpressions')
			.map(item =>
				[textAt(item, 'key'), textAt(item, 'operator'), getStringList(item, 'values').join(',')]
					.join(' ')
					.trim(),
			)
			.join(', '),
	);
	return [formatLabels(mapAt(pod, 'spec.nodeSelector')), terms.join(' or ')].filter(part => part !== '').join('; ');
}

/** Lists the pod's requests for the resources that nodes lack. */
const describeRequests = (pod: ApiObject, error: string): string =>
	[
		mapAt(pod, 'spec.resources.requests'),
		...getContainers(pod).map(container => mapAt(container, 'resources.requests')),
	]
		.flatMap(requests => Object.entries(requests))
		.filter(([name]) => error.includes(`Insufficient ${name}`))
		.map(([name, amount]) => `requests.${name} ${amount}`)
		.join(', ');

/** Lists the values of one field in a list of the pod's spec. */
const describeField =
	(listPath: string, field: string) =>
	(pod: ApiObject): string =>
		listAt(pod, `spec.${listPath}`)
			.flatMap(item => textAt(item, field) ?? [])
			.join(', ');

/** Scheduler filters in reverse order of execution: the last one to reject a node is the most specific. */
const schedulerReasons: ReadonlyArray<
	Pick<PodFailure, 'podFields' | 'containerFields'> & {
		readonly pattern: RegExp;
		readonly label?: string;
		readonly appliesToAllNodes?: boolean;
		/** Names the setting that no node satisfies. */
		readonly describe?: (pod: ApiObject, error: string) => string;
	}
> = [
	{
		pattern: /anti-affinity rules/u,
		label: 'no node satisfies pod anti-affinity',
		appliesToAllNodes: true,
		podFields: ['affinity', 'replicas', 'strategy'],
	},
	{
		pattern: /pod affinity rules/u,
		label: 'no node satisfies pod affinity',
		appliesToAllNodes: true,
		podFields: ['affinity'],
	},
	{
		pattern: /topology spread/u,
		label: 'no node satisfies its topology spread constraints',
		appliesToAllNodes: true,
		describe: describeField('topologySpreadConstraints', 'topologyKey'),
		podFields: ['topologySpreadConstraints', 'replicas'],
	},
	{
		pattern: /unbound (?:immediate )?PersistentVolumeClaim|available persistent volumes|enough free storage/u,
		label: 'a PersistentVolumeClaim is unbound',
		describe: describeField('volumes', 'persistentVolumeClaim.claimName'),
		podFields: ['volumes'],
	},
	{
		pattern: /volume node affinity|PersistentVolume's node affinity|no available volume zone/u,
		label: 'volume node affinity conflict',
		podFields: ['volumes', 'affinity', 'nodeSelector'],
	},
	{pattern: /max volume count/u, label: 'nodes exceed their max volume count', podFields: ['volumes', 'replicas']},
	{
		pattern: /ReadWriteOncePod/u,
		label: 'its ReadWriteOncePod volume is in use',
		podFields: ['volumes', 'replicas', 'strategy'],
	},
	{
		pattern: /Insufficient [\w./-]*\w|Too many pods/gu,
		describe: describeRequests,
		containerFields: ['resources'],
		podFields: ['replicas', 'resources'],
	},
	{
		pattern: /free ports/u,
		label: 'its host port is in use on every eligible node',
		describe: pod =>
			getContainers(pod)
				.flatMap(container => listAt(container, 'ports'))
				.flatMap(port => textAt(port, 'hostPort') ?? [])
				.map(port => `hostPort ${port}`)
				.join(', '),
		containerFields: ['ports'],
		podFields: ['hostNetwork', 'replicas', 'strategy'],
	},
	{
		pattern: /node affinity\/selector|node selector/u,
		label: 'no node matches its node selector or affinity',
		appliesToAllNodes: true,
		describe: describeNodeSelection,
		podFields: ['nodeSelector', 'affinity', 'tolerations'],
	},
	{pattern: /(?:untolerated )?taint \{node\.kubernetes\.io\/(?:unreachable|not-ready|\w+-pressure)[^}]*\}/gu},
	{
		// Newer schedulers do not name the taint.
		pattern: /untolerated taint\(s\)/gu,
		podFields: ['tolerations', 'nodeSelector', 'affinity'],
	},
	{
		pattern:
			/(?:untolerated )?taint(?!\(s\)| \{node\.kubernetes\.io\/(?:unreachable|not-ready|\w+-pressure))(?: \{[^}]*\})?/gu,
		podFields: ['tolerations', 'nodeSelector', 'affinity'],
	},
	{pattern: /were unschedulable/u, label: 'the nodes are cordoned'},
];

export function describeSchedulingFailure({code, reason, detail}: PodProblem, pod: ApiObject): PodFailure {
	if (detail === undefined) {
		const scheduler = textAt(pod, 'spec.schedulerName') ?? 'default-scheduler';
		return {code, reason, message: `is waiting for scheduler ${scheduler}`, podFields: ['schedulerName']};
	}

	const text = detail.split(/\.? preemption:/u)[0]!;
	const matches = schedulerReasons.filter(({pattern}) => text.search(pattern) !== -1);
	const [main] = matches;
	// Nodes that a later filter rejected passed the earlier ones, so "no node" is only true of the last.
	const labels = matches
		.filter(match => match === main || !match.appliesToAllNodes)
		.slice(0, 2)
		.map(({pattern, describe, label = [...new Set(text.match(pattern))].join(', ')}) => {
			const setting = describe?.(pod, text) ?? '';
			return setting === '' ? label : `${label} (${setting})`;
		});
	return (
		classifyMissingReference(reason, text) ?? {
			code,
			reason,
			message: `cannot be scheduled: ${main === undefined ? text : labels.join('; ')}`,
			containerFields: matches.flatMap(({containerFields = []}) => containerFields),
			podFields: matches.flatMap(({podFields = []}) => podFields),
		}
	);
}
