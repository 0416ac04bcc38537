import {isNamespaced, type ResourceAddress} from '../manifest/address.ts';

/**
 * A kind named in an error message. If the message gives only an unknown plural resource name, `kind` holds that name.
 */
type ParsedGroupKind = {
	readonly kind: string;
	/** Null if the message omits the group and the kind is not built in. */
	readonly group: string | null;
};

/** A kind served by two groups is listed under the one that Helm charts use. */
const builtInKindsByGroup: Readonly<Record<string, readonly string[]>> = {
	'': [
		'ConfigMap',
		'Endpoints',
		'Event',
		'LimitRange',
		'Namespace',
		'Node',
		'PersistentVolume',
		'PersistentVolumeClaim',
		'Pod',
		'PodTemplate',
		'ReplicationController',
		'ResourceQuota',
		'Secret',
		'Service',
		'ServiceAccount',
	],
	apps: ['ControllerRevision', 'DaemonSet', 'Deployment', 'ReplicaSet', 'StatefulSet'],
	batch: ['CronJob', 'Job'],
	autoscaling: ['HorizontalPodAutoscaler'],
	'networking.k8s.io': ['Ingress', 'IngressClass', 'NetworkPolicy'],
	policy: ['PodDisruptionBudget', 'PodSecurityPolicy'],
	'rbac.authorization.k8s.io': ['ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding'],
	'apiextensions.k8s.io': ['CustomResourceDefinition'],
	'admissionregistration.k8s.io': [
		'MutatingAdmissionPolicy',
		'MutatingWebhookConfiguration',
		'ValidatingAdmissionPolicy',
		'ValidatingAdmissionPolicyBinding',
		'ValidatingWebhookConfiguration',
	],
	'apiregistration.k8s.io': ['APIService'],
	'certificates.k8s.io': ['CertificateSigningRequest'],
	'coordination.k8s.io': ['Lease'],
	'discovery.k8s.io': ['EndpointSlice'],
	'flowcontrol.apiserver.k8s.io': ['FlowSchema', 'PriorityLevelConfiguration'],
	'node.k8s.io': ['RuntimeClass'],
	'scheduling.k8s.io': ['PriorityClass'],
	'storage.k8s.io': ['CSIDriver', 'CSINode', 'CSIStorageCapacity', 'StorageClass', 'VolumeAttachment'],
};

const builtInKinds = Object.entries(builtInKindsByGroup).flatMap(([group, kinds]) =>
	kinds.map(kind => ({kind, group})),
);
const kindsByLowercaseName = new Map(builtInKinds.map(entry => [entry.kind.toLowerCase(), entry]));

/** Returns the plural resource name, such as `services` or `networkpolicies`. `endpoints` is already plural. */
const pluralizeKind = (kind: string): string => {
	const name = kind.toLowerCase();
	if (name === 'endpoints') {
		return name;
	}

	return name.endsWith('y') ? `${name.slice(0, -1)}ies` : `${name}${name.endsWith('s') ? 'es' : 's'}`;
};

const kindsByResourceName = new Map(builtInKinds.map(entry => [pluralizeKind(entry.kind), entry]));

/** Resolves a kind case-insensitively. The group defaults to that of the built-in kind. */
const resolveKindName = (name: string, group: string | null): ParsedGroupKind => {
	const builtIn = kindsByLowercaseName.get(name.toLowerCase());
	return {kind: builtIn?.kind ?? name, group: group ?? builtIn?.group ?? null};
};

/**
 * Resolves a resource name such as `configmaps` or `jobs.batch`. Custom resources keep their plural name, because the
 * kind cannot be derived from it.
 */
const resolveResourceName = (resource: string): ParsedGroupKind => {
	const dot = resource.indexOf('.');
	const [name, group] = dot === -1 ? [resource, null] : [resource.slice(0, dot), resource.slice(dot + 1)];
	const builtIn = kindsByResourceName.get(name);
	return builtIn !== undefined &&
		(group === null || Object.hasOwn(builtInKindsByGroup, group) || group === 'extensions')
		? {kind: builtIn.kind, group: group ?? builtIn.group}
		: {kind: name, group};
};

/** Accepts a kind or a plural resource name. */
export const isBuiltInKindName = (name: string): boolean =>
	kindsByLowercaseName.has(name.toLowerCase()) || kindsByResourceName.has(name);

/** A resource named in a message, with its start and end offsets. */
export type ResourceMention = ParsedGroupKind & {
	readonly name: string;
	/** Null if the message omits the namespace, and empty for a cluster-scoped resource. */
	readonly namespace: string | null;
	readonly from: number;
	readonly to: number;
};

type CaptureGroups = Readonly<Record<string, string | undefined>>;

/** One format for naming a resource. Names are double-quoted or unquoted. */
type MentionFormat = {readonly pattern: RegExp; readonly read: (captures: CaptureGroups) => ParsedGroupKind};

const resourceNamePattern = String.raw`"?(?<name>[^\s":;,\(\)\[\]\{\}<>\/]{1,253}(?::[^\s":;,\(\)\[\]\{\}<>\/]{1,253}){0,4})"?`;
const quotedNamePattern = String.raw`"(?<name>[^\s"]{1,253})"`;
const kindPattern = '(?<kind>[A-Z][0-9A-Za-z]{1,62})';
const apiGroupPattern = String.raw`(?:\.(?<group>[0-9a-z][\-.0-9a-z]{0,252}))?`;
const apiVersionPattern = String.raw`(?<version>(?:[\-.0-9a-z]{0,253}\/)?v\d\w{0,20})`;
const namespacePattern = String.raw`(?<namespace>[^\s"\/\(]{0,63})`;

const resolveCapturedKind = ({kind: kindName, group: apiGroup}: CaptureGroups): ParsedGroupKind =>
	resolveKindName(kindName!, apiGroup ?? null);

const resolveCapturedVersion = ({kind: kindName, version: apiVersion}: CaptureGroups): ParsedGroupKind =>
	resolveKindName(kindName!, apiVersion!.includes('/') ? apiVersion!.slice(0, apiVersion!.lastIndexOf('/')) : '');

const resolveCapturedResource = ({resource}: CaptureGroups): ParsedGroupKind => resolveResourceName(resource!);

const createMentionFormat = (source: string, read: MentionFormat['read'] = resolveCapturedKind): MentionFormat => ({
	pattern: new RegExp(source, 'gu'),
	read,
});

const apiErrorSuffixPattern = String.raw`(?:is\s+invalid|is\s+forbidden|already\s+exists|not\s+found|exists\s+and\s+cannot)`;

const mentionFormats: readonly MentionFormat[] = [
	// Server-side apply errors from Helm and the API server: `NS/NAME apps/v1, Kind=Deployment`, `(NS/NAME; /v1,
	// Kind=Service)`. `/NAME` is cluster-scoped.
	createMentionFormat(
		String.raw`(?:object\s+|\()${namespacePattern}\/(?<name>[^\s;\/]{1,253})[;\s]\s*(?:\/?${apiVersionPattern}),\s*Kind=${kindPattern}`,
		resolveCapturedVersion,
	),
	createMentionFormat(
		String.raw`namespace:\s*(?<namespace>[^\s,]{0,63}),\s*name:\s*(?<name>[^\s,]{1,253}),\s*existing_kind:\s*\/?${apiVersionPattern},\s*Kind=${kindPattern}`,
		resolveCapturedVersion,
	),
	createMentionFormat(
		String.raw`existing\s+resource\s+conflict:\s*kind:\s*${kindPattern},\s*namespace:\s*(?<namespace>[^\s,]{0,63}),\s*name:\s*(?<name>[^\s,]{1,253})`,
	),
	createMentionFormat(
		String.raw`resource\s+mapping\s+not\s+found\s+for\s+name:\s*"(?<name>[^\s"]{1,253})"\s*namespace:\s*"(?<namespace>[^\s"]{0,63})"\s*from\s*"[^"]{0,300}":\s*no\s+matches\s+for\s+kind\s*"(?<kind>\w{1,63})"\s*in\s+version\s*"${apiVersionPattern}"`,
		resolveCapturedVersion,
	),
	// Ownership errors and API errors: `Deployment.apps "x" is invalid`, `jobs.batch "x" already exists`.
	createMentionFormat(
		String.raw`(?<![\w.])${kindPattern}${apiGroupPattern}\s+${quotedNamePattern}\s+in\s+namespace\s+"(?<namespace>[^\s"]{0,63})"`,
	),
	createMentionFormat(
		String.raw`(?<![\w.])${kindPattern}${apiGroupPattern}\s+${quotedNamePattern}\s+${apiErrorSuffixPattern}`,
	),
	createMentionFormat(
		String.raw`\b${kindPattern}${apiGroupPattern}\s+(?<name>[0-9a-z][\-.0-9a-z]{0,252})\s+(?:is\s+invalid:|in\s+namespace\s+"?(?<namespace>[\-0-9a-z]{1,63})"?\s+exists)`,
	),
	createMentionFormat(
		String.raw`(?<![\w.\-])(?<resource>[a-z][0-9a-z]{1,61}s(?:\.[\-.0-9a-z]{1,253})?)\s+${quotedNamePattern}\s+${apiErrorSuffixPattern}`,
		resolveCapturedResource,
	),
	createMentionFormat(
		String.raw`\bfulfilled\s+on\s+(?<resource>[a-z][0-9a-z]{2,62}(?:\.[\-.0-9a-z]{1,253})?)\s+${resourceNamePattern}`,
		resolveCapturedResource,
	),
	// Helm's watcher, Flux and policy engines: `resource Job/NS/x not ready`, `Kind/NS/x dry-run failed`.
	createMentionFormat(
		String.raw`\b[Rr]esource\s+${kindPattern}${apiGroupPattern}\/(?:(?<namespace>[^\s"\/]{1,63})\/)?(?<name>[^\s"\/:,]{1,253}?)(?=[\s:,]|\.\s|$)`,
	),
	createMentionFormat(
		String.raw`\b(?:policy|resource)\s+${kindPattern}\/(?<namespace>[^\s"\/]{1,63})\/(?<name>[^\s"\/:,]{1,253})`,
	),
	createMentionFormat(
		String.raw`\b${kindPattern}\/(?<namespace>[^\s"\/]{1,63})\/(?<name>[^\s"\/:,]{1,253})\s+(?:dry-run\s+failed|namespace\s+not|not\s+found|is\s+invalid|invalid)`,
	),
	createMentionFormat(
		String.raw`\bapplying\s+resource\s+"${kindPattern}${apiGroupPattern}\/(?<name>[^\s"\/]{1,253})"`,
	),
	// Helm 3 readiness checks and patch errors.
	createMentionFormat(
		String.raw`\b${kindPattern}\s+(?:is\s+(?:not\s+)?(?:ready|bound|failed|completed)|does\s+not\s+have\s+[^:]{1,60}):\s*(?<namespace>[^\s"\/]{1,63})\/(?<name>[^\s"\/,]{1,253}?)(?=\.?(?:\s|$))`,
	),
	createMentionFormat(String.raw`\bcannot\s+patch\s+${resourceNamePattern}\s+with\s+kind\s+${kindPattern}`),
	createMentionFormat(String.raw`\b[Cc]annot\s+patch\s+${kindPattern}:\s*${resourceNamePattern}`),
	createMentionFormat(String.raw`\bno\s+${kindPattern}\s+with\s+the\s+name\s+${resourceNamePattern}`),
	createMentionFormat(String.raw`\bkind\s+${kindPattern}\s+with\s+the\s+name\s+${resourceNamePattern}`),
	createMentionFormat(
		String.raw`requested\s+resource\s+(?<namespace>[^\s"\/]{1,63})\/(?<name>[^\s"\/,]{1,253}?)\.(?:\s|$)`,
		() => ({kind: '', group: null}),
	),
	// Failed hooks, missing service accounts and API request URLs.
	createMentionFormat(String.raw`\bjob\s+(?<name>[0-9a-z][\-.0-9a-z]{0,252})\s+failed\b`, () =>
		resolveKindName('Job', null),
	),
	createMentionFormat(String.raw`\bpod\s+(?<name>[0-9a-z][\-.0-9a-z]{0,252})\s+failed\b`, () =>
		resolveKindName('Pod', null),
	),
	createMentionFormat(
		String.raw`looking\s+up\s+service\s+account\s+(?<namespace>[^\s"\/]{1,63})\/(?<name>[^\s"\/:]{1,253})`,
		() => resolveKindName('ServiceAccount', null),
	),
	createMentionFormat(
		String.raw`\/apis?\/(?:(?<apigroup>[\-.0-9a-z]{1,253})\/)?v\d\w{0,20}\/namespaces\/(?<namespace>[\-0-9a-z]{1,63})\/(?<resource>[a-z]{3,63})\/(?<name>[0-9a-z][\-.0-9a-z]{0,252})`,
		({resource, apigroup}) => resolveResourceName(apigroup === undefined ? resource! : `${resource!}.${apigroup}`),
	),
];

/** Argo CD's error for a missing CRD gives the kind separately from `requested resource NS/NAME`. */
const argoMissingKindPattern = /could\s+not\s+find\s+(?<group>[-.0-9a-z]{1,253})\/(?<kind>[A-Z]\w{1,62})\s+for/u;

const fillInArgoKind = (text: string, read: ParsedGroupKind): ParsedGroupKind => {
	const groups = read.kind === '' ? argoMissingKindPattern.exec(text)?.groups : undefined;
	return groups === undefined ? read : {kind: groups['kind']!, group: groups['group']!};
};

const matchMentions = (text: string, pattern: RegExp, read: MentionFormat['read']): readonly ResourceMention[] =>
	text
		.matchAll(pattern)
		.map(match => ({
			...fillInArgoKind(text, read(match.groups!)),
			name: match.groups!['name']!,
			namespace: match.groups!['namespace'] ?? null,
			from: match.index,
			to: match.index + match[0].length,
		}))
		.toArray();

const matchLogField = (text: string, key: string): RegExpExecArray | null =>
	new RegExp(String.raw`\b${key}="?(?<value>[^\s,"']{1,253})`, 'u').exec(text);

/** Matches logger fields in any order: `kind=Deployment name=x namespace=y`. */
const findMentionInLogFields = (text: string): readonly ResourceMention[] => {
	const [kindField, nameField] = [matchLogField(text, 'kind'), matchLogField(text, 'name')];
	return kindField === null || nameField === null
		? []
		: [
				{
					...resolveKindName(kindField.groups!['value']!, null),
					name: nameField.groups!['value']!.replace(/[,:]$/u, ''),
					namespace: matchLogField(text, 'namespace')?.groups!['value'] ?? null,
					from: Math.min(kindField.index, nameField.index),
					to: Math.max(kindField.index, nameField.index) + 1,
				},
			];
};

/** Returns every resource named in the text, in order of appearance. */
export const findResourceMentions = (text: string): readonly ResourceMention[] =>
	[
		...mentionFormats.flatMap(({pattern, read}) => matchMentions(text, pattern, read)),
		...findMentionInLogFields(text),
	]
		.filter(mention => mention.kind !== '')
		.toSorted((a, b) => a.from - b.from);

/** Name and kind must match. Group and namespace must match only if both mentions include them. */
export const mayBeSameResource = (a: ResourceMention, b: ResourceMention): boolean =>
	a.name === b.name &&
	a.kind === b.kind &&
	(a.group === null || b.group === null || a.group === b.group) &&
	(a.namespace === null || b.namespace === null || a.namespace === b.namespace);

/** An unknown namespace is omitted, as it is for cluster-scoped resources. */
export const getMentionAddress = ({kind, group, namespace, name}: ResourceMention): ResourceAddress => {
	const apiVersion = group === null || group === '' ? 'v1' : `${group}/v1`;
	const hasNamespace = namespace !== '' && isNamespaced(apiVersion, kind, null);
	return {group: group ?? '', kind, namespace: hasNamespace ? namespace : null, name};
};
