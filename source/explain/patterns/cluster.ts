import type {ErrorSignature} from '../types.ts';
import {
	buildCausePattern,
	chartRepositoryPattern,
	defineBroadSignature,
	defineCauseSignature,
	defineExactSignature,
	errorDepths,
	helmErrorPattern,
	helmErrorPrefixSource,
	helmOrGenericErrorPattern,
	kubernetesApiUrlPattern,
} from './pattern.ts';

/**
 * Connection errors from Go's HTTP client and etcd. They point to the cluster only within a Kubernetes API request or a
 * Helm error.
 */
const connectionErrorTexts = [
	'http2: client connection lost',
	'connection refused',
	'connection reset by peer',
	'tls handshake timeout',
	'i/o timeout',
	'no such host',
	'x509: certificate',
	'etcdserver: request timed out',
	'no route to host',
	'network is unreachable',
	'client.timeout exceeded',
	'unexpected eof',
	'server sent goaway',
	'502 bad gateway',
	'503 service unavailable',
	'the server is currently unable to handle the request',
] as const;

const failedRequestTexts = [
	'could not get information about the resource',
	'could not get server version from kubernetes',
	'could not get apiversions from kubernetes',
	'could not get kubernetes discovery client',
	'unable to generate config for kubernetes client',
	'failed to download openapi',
	'unable to get data for current object',
	'unable to verify resource ownership',
	'failed to refresh resource information',
	'failed to refresh object after replace',
	'failed to upgrade managed fields for object',
	'failed to patch object to upgrade csa field manager',
	'unable to cleanup resources',
	'deletion errors. first is',
	'get: failed to get',
	'list: failed to list',
	'query: failed to query with labels',
	'create: failed to create',
] as const;

/** Matches connections to something other than the cluster, such as a chart repository or a database. */
const nonClusterEndpointPattern = new RegExp(
	String.raw`${chartRepositoryPattern.source}|\b(?!https?:)[a-z][\-+.0-9a-z]{1,20}:\/\/`,
	'iu',
);

const connectionCausePattern = String.raw`(?:an\s+error\s+on\s+the\s+server|connect|dial\s+tcp|etcdserver|http2|net\/http|read\s+tcp|write\s+tcp|tls|x509|EOF|unexpected\s+EOF|502|503|the\s+server\s+is\s+currently)\b`;

const clusterConnectionPattern = new RegExp(
	String.raw`${buildCausePattern(connectionCausePattern)}|(?:${helmErrorPrefixSource}|(?:^|\n)Error:\s)[\s\S]{0,600}${kubernetesApiUrlPattern.source}`,
	'u',
);

/**
 * An API version must have been served once if it belongs to a built-in group or appears in the stored release
 * manifest.
 */
const removedApiPattern =
	/current\s+release\s+manifest|\bin\s+version\s+"(?:(?:apps|extensions|policy|batch|autoscaling)\/\s*|[-.a-z]{1,200}\.k8s\.io\/\s*)?v\d\w{0,20}"/u;

/** Errors caused by the cluster: admission denials, quotas, terminating namespaces, RBAC and connectivity. */
export const clusterErrorSignatures: readonly ErrorSignature[] = [
	defineBroadSignature(
		'cluster-blocks',
		errorDepths.admission,
		['failed calling webhook', 'failed calling admission webhook'],
		{needs: /failed\s+calling\s+(?:admission\s+)?webhook\s+"[^\s"]{1,253}"/u},
	),
	defineBroadSignature('cluster-blocks', errorDepths.admission, ['failed to call webhook:'], {
		needs: /failed\s+to\s+call\s+webhook:\s+(?:Post|an\s+error|the\s+server)/u,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.admission, ['denied the request'], {
		needs: /\badmission\s+webhook\s+"[^\s"]{1,253}"\s+denied\s+the\s+request/u,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.admission, ['validatingadmissionpolicy'], {
		needs: /ValidatingAdmissionPolicy\s+"[^"]{1,253}"\s+with\s+binding\s+"[^"]{1,253}"\s+denied\s+request/u,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.admission, ['conversion webhook for'], {
		needs: /\bconversion\s+webhook\s+for\s+\S{1,253},\s+Kind=\w{1,63}\s+failed/u,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.admission, ['no endpoints available for service'], {
		confidence: 'likely',
	}),
	defineBroadSignature(
		'cluster-blocks',
		errorDepths.namespace,
		['is forbidden: exceeded quota:', 'is forbidden: failed quota:', 'violates podsecurity'],
		{unless: /\bwould\s+violate/u},
	),
	defineBroadSignature('cluster-blocks', errorDepths.namespace, ['unable to create new content in namespace'], {
		needs: /because\s+it\s+is\s+being\s+terminated/u,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.namespace, ['usage per', 'request ratio per'], {
		needs: /is\s+forbidden:[^\n]{0,100}\sper\s+(?:Container|Pod|PersistentVolumeClaim)/u,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.namespace, ['not found'], {
		needs: /(?:failed\s+to\s+create|FAILED|server-side\s+apply\s+failed\s+for\s[^\n:]{1,400}|failed\s+to\s+create\s+resource|failed\s+to\s+apply,\s+reason|error\s+when\s+creating\s+[^\n:]{1,300}|Error(?=:\s+\d+\s+errors?\s+occurred)):[^\n]{0,300}(?:\n\s*\*\s+)?\bnamespaces\s+"[^"]{1,63}"\s+not\s+found/u,
	}),
	defineCauseSignature('class-missing', errorDepths.namespace, [
		'no priorityclass with name',
		'pod rejected: runtimeclass',
	]),
	defineCauseSignature('security-constraint', errorDepths.namespace, [
		'unable to validate against any',
		'unable to admit pod',
	]),
	defineCauseSignature('crd-terminating', errorDepths.namespace, ['custom resource definition is terminating']),
	defineCauseSignature('webhook-rejects-dry-run', errorDepths.admission, ['does not support dry run']),
	defineCauseSignature('server-side-unsupported', errorDepths.owner, [
		'server-side apply not available on the server',
	]),
	defineBroadSignature('cluster-blocks', errorDepths.owner, [
		'kubernetes cluster unreachable',
		'unable to connect to the server:',
		'cluster reachability check failed',
	]),
	defineBroadSignature(
		'cluster-blocks',
		errorDepths.owner,
		['was refused - did you specify the right host or port'],
		{},
	),
	defineBroadSignature(
		'cluster-blocks',
		errorDepths.owner,
		['the server has asked for the client to provide credentials'],
		{confidence: 'likely', alternatives: ['forbidden', 'final-write-lost']},
	),
	defineBroadSignature('cluster-blocks', errorDepths.owner, ['unable to retrieve the complete list of server apis']),
	defineBroadSignature('cluster-blocks', errorDepths.field, ['the kubernetes api could not find'], {
		needs: /Make\s+sure\s+the\s+"[^"]{1,100}"\s+CRD/u,
		alternatives: ['removed-api'],
	}),
	defineBroadSignature('cluster-blocks', errorDepths.connection, connectionErrorTexts, {
		confidence: 'likely',
		needs: clusterConnectionPattern,
		unless: nonClusterEndpointPattern,
		alternatives: ['final-write-lost'],
	}),
	defineBroadSignature('cluster-blocks', errorDepths.connection, [': eof'], {
		confidence: 'likely',
		needs: new RegExp(
			String.raw`(?:${helmErrorPrefixSource}|(?:^|\n)Error:\s)[\s\S]{0,900}"https?:\/\/[^"\s]{1,900}":\s+EOF\b`,
			'u',
		),
		unless: chartRepositoryPattern,
		alternatives: ['final-write-lost'],
	}),
	defineBroadSignature('cluster-blocks', errorDepths.connection, ['getting credentials: exec'], {
		confidence: 'likely',
		alternatives: ['forbidden'],
	}),
	defineBroadSignature('cluster-blocks', errorDepths.connection, ['context deadline exceeded'], {
		confidence: 'likely',
		needs: new RegExp(
			String.raw`(?:${helmErrorPrefixSource}|(?:^|\n)Error:\s)[\s\S]{0,900}${kubernetesApiUrlPattern.source}`,
			'u',
		),
		unless: chartRepositoryPattern,
		alternatives: ['final-write-lost', 'wait-timed-out'],
	}),
	defineBroadSignature(
		'cluster-blocks',
		errorDepths.connection,
		[
			'etcdserver: leader changed',
			'etcdserver: no leader',
			'etcdserver: too many requests',
			'mvcc: database space exceeded',
			'apiserver is shutting down',
			'the server has received too many requests',
			'unable to return a response in the time allotted',
			'request did not complete within',
			'timed out evaluating quota',
			'resource quota evaluat',
		],
		{confidence: 'likely', needs: helmOrGenericErrorPattern, alternatives: ['final-write-lost']},
	),
	defineBroadSignature('cluster-blocks', errorDepths.connection, ['transport is closing'], {
		confidence: 'likely',
		needs: helmErrorPattern,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.connection, [
		'you must be logged in to the server',
		'exec plugin: invalid apiversion',
		'no configuration has been provided',
		'could not find tiller',
		'could not find a ready tiller pod',
		'incompatible versions client[',
	]),
	// RBAC.
	defineExactSignature('forbidden', errorDepths.permissions, ['is forbidden: user'], {
		needs: /is\s+forbidden:\s+User\s+"[^"]{1,300}"\s+cannot\s+\w{1,30}\s+(?:resource|[\w.]{1,253}\s+(?:in\s+the\s+namespace|at\s+the\s+cluster))/u,
		unless: /failed\s+to\s+(?:list|watch)\s+\*(?!v1\.(?:Secret|ConfigMap)\b)/u,
	}),
	defineBroadSignature('forbidden', errorDepths.permissions, [
		'is attempting to grant rbac permissions not currently held',
		'attempt to grant extra privileges',
	]),
	defineBroadSignature('forbidden', errorDepths.connection, ['unauthorized'], {
		confidence: 'likely',
		needs: /(?:list|query|get):\s+failed\s+to\s+[^\n]{0,120}:\s+Unauthorized\b/u,
		unless: chartRepositoryPattern,
		alternatives: ['cluster-blocks'],
	}),
	// Helm could not write the final status to the release record.
	defineExactSignature(
		'final-write-lost',
		errorDepths.record,
		['update: failed to update', 'failed to record the release', 'failed to store updated release'],
		{confidence: 'likely', alternatives: ['stale-upgrade-lock', 'cluster-blocks', 'forbidden']},
	),
	defineBroadSignature('final-write-lost', errorDepths.connection, ['unauthorized'], {
		confidence: 'likely',
		needs: /(?:(?:UPGRADE|INSTALLATION)\s+FAILED|"\s+failed|Helm\s+\w{1,20}\s+failed[^\n:]{0,200}):\s+(?:[^\n]{0,200}:\s+)?Unauthorized\s*$/mu,
		unless: chartRepositoryPattern,
		alternatives: ['forbidden', 'cluster-blocks'],
	}),
	// The release history takes too long to list.
	defineBroadSignature(
		'huge-ledger',
		errorDepths.record,
		['stream error:', 'internal_error', 'context deadline exceeded', 'client.timeout', 'in the time allotted'],
		{
			confidence: 'likely',
			needs: /\b(?:list|query):\s+failed\s+to\s+(?:list|query)[^\n]{0,600}(?:INTERNAL_ERROR|stream\s+error|deadline\s+exceeded|Client\.Timeout|time\s+allotted)|time\s+allotted[^\n]{0,80}\(get\s+(?:secrets|configmaps)\)/u,
			alternatives: ['cluster-blocks'],
		},
	),
	// An unknown built-in kind was probably removed, while an unknown custom kind probably lacks its CRD. The message
	// alone proves neither.
	defineExactSignature('removed-api', errorDepths.field, ['no matches for kind'], {
		confidence: 'likely',
		needs: removedApiPattern,
		unless: /\bfrom\s*"[^\s"]/u,
		alternatives: ['cluster-blocks'],
	}),
	defineBroadSignature('cluster-blocks', errorDepths.field, ['no matches for kind'], {
		confidence: 'likely',
		alternatives: ['removed-api'],
	}),
	// The second line of the same error, which some loggers emit as a separate entry.
	defineBroadSignature('cluster-blocks', errorDepths.act, ['ensure crds are installed first'], {
		confidence: 'likely',
		isWeak: true,
		alternatives: ['removed-api'],
	}),
	// Helm names the request that failed, and the API server's answer is not a known one.
	defineBroadSignature('cluster-blocks', errorDepths.act, failedRequestTexts, {
		confidence: 'cannot-tell',
		needs: helmOrGenericErrorPattern,
	}),
	defineBroadSignature('cluster-blocks', errorDepths.act, ['failed to install crd'], {
		confidence: 'likely',
		needs: helmErrorPattern,
		alternatives: ['object-invalid', 'apply-conflict'],
	}),
];
