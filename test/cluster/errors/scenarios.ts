/** Ways to make a real Helm fail. Each scenario names the cause, or else the rule, that explain must report. */
import type {Major} from '../harness/trial.ts';

export type Scenario = {
	readonly title: string;
	readonly expected: string;
	readonly majors?: readonly Major[];
	/** A template that is installed first. */
	readonly installed?: string;
	/** Resources that kubectl applies after that. `NS` stands for the namespace of the test. */
	readonly applied?: string;
	/** kubectl commands to run after that. */
	readonly kubectl?: ReadonlyArray<readonly string[]>;
	/** The template of the `upgrade --install` that fails. */
	readonly template?: string;
	/** Other files of the chart. */
	readonly files?: Readonly<Record<string, string>>;
	readonly flags?: readonly string[];
	/** Replaces `upgrade --install`. `CHART` stands for the chart's directory. */
	readonly command?: readonly string[];
	readonly environment?: Readonly<Record<string, string>>;
	/** Registers a webhook for ConfigMaps with this behavior. */
	readonly webhook?: 'deny' | 'untrusted' | 'missing-path' | 'crash' | 'hang' | 'no-service';
};

const resource = (type: string, body: string, metadata = 'name: web'): string => {
	const [apiVersion, kind] = type.split(' ');
	return `{apiVersion: ${apiVersion!}, kind: ${kind!}, metadata: {${metadata}}, ${body} }\n`;
};

const join = (...documents: readonly string[]): string => documents.join('---\n');
const configMap = (data = 'a: b', metadata?: string): string => resource('v1 ConfigMap', `data: {${data} }`, metadata);
const podSpec = (container = '', spec = ''): string =>
	`{containers: [{name: web, image: "registry.example.test/web:1", ${container} }], ${spec} }`;
const pod = (container?: string, spec?: string): string => resource('v1 Pod', `spec: ${podSpec(container, spec)}`);
const deployment = ({container = '', spec = '', selector = 'web', label = 'web', annotations = ''} = {}): string =>
	resource(
		'apps/v1 Deployment',
		`spec: {selector: {matchLabels: {app: ${selector}} }, template: {metadata: {labels: {app: ${label}}, annotations: {${annotations}} }, spec: ${podSpec(container)} }, ${spec} }`,
	);
const service = (spec = '', port = '', name = 'web'): string =>
	resource('v1 Service', `spec: {ports: [{port: 80, ${port} }], ${spec} }`, `name: ${name}`);
const claim = (size: string): string =>
	resource(
		'v1 PersistentVolumeClaim',
		`spec: {accessModes: [ReadWriteOnce], storageClassName: NS, resources: {requests: {storage: ${size}} } }`,
	);
const volume = resource(
	'v1 PersistentVolume',
	'spec: {accessModes: [ReadWriteOnce], storageClassName: NS, capacity: {storage: 2Gi}, hostPath: {path: /data} }',
	'name: NS',
);
const waitUntilBound = ['wait', 'pvc/web', '--for=jsonpath={.status.phase}=Bound', '--timeout=90s'];
const job = (annotations: string, fate = 'fail'): string =>
	resource(
		'batch/v1 Job',
		`spec: {backoffLimit: 0, template: {metadata: {annotations: {fate: ${fate}} }, spec: ${podSpec('', 'restartPolicy: Never')} } }`,
		`name: migrate, annotations: {${annotations}}`,
	);
const crd = (version = 'v1'): string =>
	resource(
		'apiextensions.k8s.io/v1 CustomResourceDefinition',
		`spec: {group: NS.example.test, scope: Namespaced, names: {kind: Rule, plural: rules}, versions: [{name: ${version}, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: integer, maximum: 9} } } } } } }] }`,
		'name: rules.NS.example.test',
	);
const rule = (spec: string): string => resource('NS.example.test/v1 Rule', `spec: {${spec}}`);
const quota = (hard: string): string => resource('v1 ResourceQuota', `spec: {hard: {${hard}} }`);
const waitForQuota = ['wait', 'quota/web', '--for=jsonpath={.status.used}', '--timeout=60s'];
const role = (verbs: string, name: string): string =>
	resource(
		'rbac.authorization.k8s.io/v1 Role',
		`rules: [{apiGroups: ["", rbac.authorization.k8s.io], resources: [secrets, roles], verbs: [${verbs}]}]`,
		`name: ${name}`,
	);
const binding = (roleName: string): string =>
	resource(
		'rbac.authorization.k8s.io/v1 RoleBinding',
		`roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ${roleName}}, subjects: [{kind: User, name: ci}]`,
	);
const limitedUser = join(role('get, list, create, update, patch', 'ci'), binding('ci'));
const keptHook =
	'name: setup, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: hook-failed}';
const envValue = (value: string): string => deployment({container: `env: [{name: MODE, value: ${value}}]`});

type Details = Omit<Scenario, 'title' | 'expected'>;

const table: ReadonlyArray<readonly [title: string, expected: string, details: Details | string]> = [
	// Arguments, chart and values.
	['invalid release name', 'command-line', {command: ['install', 'Shop_1', 'CHART']}],
	['no release name', 'command-line', {command: ['install', 'CHART']}],
	['name and --generate-name', 'command-line', {command: ['install', 'shop', 'CHART', '--generate-name']}],
	['reserved label', 'command-line', {flags: ['--labels=owner=me']}],
	['--hide-secret without a dry run', 'command-line', {flags: ['--hide-secret']}],
	['unknown driver', 'storage-driver', {environment: {HELM_DRIVER: 'etcd'}}],
	['missing chart', 'chart-unavailable', {command: ['install', 'shop', './absent']}],
	['missing values file', 'values-unreadable', {flags: ['--values=absent.yaml']}],
	[
		'missing dependency',
		'chart-dependency-missing',
		{
			files: {
				'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: db, version: 1.0.0}]',
			},
		},
	],
	[
		'kubeVersion',
		'kube-version',
		{files: {'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\nkubeVersion: <1.20.0'}},
	],
	['values schema', 'values-schema', {files: {'values.schema.json': '{"required": ["host"]}'}}],
	['required value', 'chart-check-failed', '{{ required "host is required" .Values.host }}'],
	['nil pointer', 'template-value-missing', '{{ .Values.image.tag }}'],
	['undefined function', 'template-error', '{{ nope }}'],
	['undefined template', 'template-error', '{{ include "nope" . }}'],
	['invalid YAML', 'template-yaml', 'a: b\n c: d'],
	['post-renderer', 'post-render-failed', {majors: [3], flags: ['--post-renderer=false']}],
	['flag of Helm 4', 'flags-conflict', {majors: [3], flags: ['--force-conflicts']}],
	['exclusive flags', 'flags-conflict', {majors: [4], flags: ['--force-conflicts', '--force-replace']}],
	[
		'--force-conflicts, client-side',
		'force-needs-server-side',
		{majors: [4], installed: configMap(), flags: ['--force-conflicts', '--server-side=false']},
	],
	[
		'--force-replace, server-side',
		'force-needs-client-side',
		{majors: [4], installed: configMap(), flags: ['--force-replace']},
	],
	// Connection and permissions.
	['unknown context', 'kube-context-missing', {flags: ['--kube-context=absent']}],
	[
		'malformed kubeconfig',
		'kubeconfig-invalid',
		{files: {config: 'YXBpVmVyc2lvbjogdjEK'}, flags: ['--kubeconfig=CHART/config']},
	],
	['wrong server name', 'certificate-untrusted', {flags: ['--kube-tls-server-name=other.example.test']}],
	['no permission for records', 'forbidden', {flags: ['--kube-as-user=ci']}],
	['no permission for a resource', 'forbidden', {applied: limitedUser, flags: ['--kube-as-user=ci']}],
	[
		'role escalation',
		'rbac-escalation',
		{applied: limitedUser, template: role('delete', 'web'), flags: ['--kube-as-user=ci']},
	],
	// Release history.
	['name in use', 'name-in-use', {installed: configMap(), command: ['install', 'shop', 'CHART']}],
	['upgrade without a release', 'no-deployed-release', {command: ['upgrade', 'shop', 'CHART']}],
	['rollback without a release', 'release-not-found', {command: ['rollback', 'shop']}],
	['uninstall without a release', 'release-not-found', {command: ['uninstall', 'shop']}],
	['missing revision', 'wrong-rollback-target', {installed: configMap(), command: ['rollback', 'shop', '7']}],
	[
		'revision already stored',
		'revision-exists',
		{installed: configMap(), applied: resource('v1 Secret', '', 'name: sh.helm.release.v1.shop.v2')},
	],
	// Ownership.
	['unowned resource', 'ownership-refused', {applied: configMap()}],
	[
		'resource of another release',
		'owned-by-another-release',
		{installed: configMap(), command: ['install', 'blog', 'CHART']},
	],
	['resource rendered twice', 'resource-exists', {majors: [3], template: join(configMap(), configMap())}],
	['field manager conflict', 'apply-conflict', {majors: [4], installed: configMap(), applied: configMap('a: c')}],
	// Validation.
	['no kind', 'manifest-incomplete', 'apiVersion: v1\nmetadata: {name: web}'],
	['no name', 'manifest-incomplete', configMap('a: b', '')],
	['empty file in crds/', 'crd-file-empty', {files: {'crds/a.yaml': '# none'}}],
	['removed API', 'chart-uses-removed-api', resource('policy/v1beta1 PodSecurityPolicy', '')],
	['missing CRD', 'kind-not-served', rule('size: 1')],
	['number in env', 'string-expected', envValue('8080')],
	['boolean in env on upgrade', 'string-expected', {installed: envValue('a'), template: envValue('true')}],
	['boolean annotation', 'string-expected', configMap('a: b', 'name: web, annotations: {a: true}')],
	['string for a number', 'field-wrong-type', deployment({spec: 'replicas: "2"'})],
	['map for a list', 'field-wrong-type', deployment({container: 'env: {a: b}'})],
	['unknown field', 'field-unknown', {majors: [4], template: deployment({spec: 'replica: 2'})}],
	['duplicate env', 'duplicate-key', {majors: [4], template: deployment({container: 'env: [{name: A}, {name: A}]'})}],
	[
		'missing merge key',
		'merge-key-missing',
		{majors: [3], installed: envValue('a'), template: deployment({container: 'env: [{value: a}]'})},
	],
	['plain text in a Secret', 'secret-not-base64', resource('v1 Secret', 'data: {a: "not base64"}')],
	['quantity', 'quantity-invalid', deployment({container: 'resources: {limits: {memory: 1GB} }'})],
	['capital in a name', 'name-invalid', configMap('a: b', 'name: Web')],
	['plus in a label', 'name-invalid', configMap('a: b', 'name: web, labels: {chart: 1.0.0+a}')],
	['long name', 'name-too-long', service('', '', 'w'.repeat(64))],
	['large ConfigMap', 'resource-too-large', configMap('a: {{ repeat 1100000 "a" }}')],
	[
		'large annotation',
		'resource-too-large',
		configMap('a: b', 'name: web, annotations: {a: {{ repeat 300000 "a" }} }'),
	],
	['large record', 'record-too-large', configMap('a: "{{ randBytes 1100000 }}"')],
	['selector and labels', 'selector-mismatch', deployment({label: 'api'})],
	[
		'nodePort in use',
		'address-allocated',
		{
			applied: service('type: NodePort', 'nodePort: 3199MAJOR', 'old'),
			template: service('type: NodePort', 'nodePort: 3199MAJOR'),
		},
	],
	[
		'two probe handlers',
		'exclusive-fields',
		deployment({container: 'livenessProbe: {tcpSocket: {port: 80}, httpGet: {port: 80} }'}),
	],
	['Service without ports', 'field-required', resource('v1 Service', 'spec: {}')],
	['port out of range', 'object-invalid', service('', 'targetPort: 70000')],
	[
		'request above limit',
		'object-invalid',
		deployment({container: 'resources: {limits: {cpu: 1}, requests: {cpu: 2} }'}),
	],
	['unsupported value', 'object-invalid', service('type: Public')],
	['schema of a CRD', 'object-invalid', {applied: crd(), template: rule('size: 10')}],
	['field that a CRD lacks', 'crd-outdated', {majors: [4], applied: crd(), template: rule('color: red')}],
	['stored version', 'stored-version-dropped', {installed: crd(), template: crd('v2')}],
	[
		'managedFields',
		'server-fields-in-template',
		{majors: [4], template: configMap('a: b', 'name: web, managedFields: [{manager: a}]')},
	],
	[
		'old resourceVersion',
		'write-conflict',
		{installed: configMap(), template: configMap('a: c', 'name: web, resourceVersion: "1"')},
	],
	// Immutable fields.
	['selector', 'immutable-field', {installed: deployment(), template: deployment({selector: 'api', label: 'api'})}],
	['clusterIP', 'immutable-field', {installed: service(), template: service('clusterIP: None')}],
	['roleRef', 'immutable-field', {installed: binding('a'), template: binding('b')}],
	[
		'smaller claim',
		'claim-shrunk',
		{installed: join(volume, claim('2Gi')), kubectl: [waitUntilBound], template: join(volume, claim('1Gi'))},
	],
	[
		'larger claim',
		'claim-not-expandable',
		{installed: join(volume, claim('2Gi')), kubectl: [waitUntilBound], template: join(volume, claim('3Gi'))},
	],
	[
		'--force on a claim',
		'replace-rejected',
		{majors: [3], installed: join(volume, claim('2Gi')), kubectl: [waitUntilBound], flags: ['--force']},
	],
	// Admission.
	['missing namespace', 'namespace-missing', configMap('a: b', 'name: web, namespace: NS-absent')],
	['quota', 'quota-exceeded', {applied: quota('services: 0'), kubectl: [waitForQuota], template: service()}],
	[
		'quota without requests',
		'quota-needs-resources',
		{applied: quota('requests.cpu: 1'), kubectl: [waitForQuota], template: pod()},
	],
	[
		'LimitRange',
		'limit-range',
		{
			applied: resource('v1 LimitRange', 'spec: {limits: [{type: Container, max: {cpu: 1} }]}'),
			template: pod('resources: {limits: {cpu: 2} }'),
		},
	],
	[
		'Pod Security',
		'pod-security',
		{kubectl: [['label', 'namespace', 'NS', 'pod-security.kubernetes.io/enforce=restricted']], template: pod()},
	],
	['PriorityClass', 'class-missing', pod('', 'priorityClassName: absent')],
	['RuntimeClass', 'class-missing', pod('', 'runtimeClassName: absent')],
	['ServiceAccount', 'service-account-missing', pod('', 'serviceAccountName: absent')],
	['webhook denies', 'admission-denied', {webhook: 'deny'}],
	['webhook without caBundle', 'webhook-certificate', {webhook: 'untrusted'}],
	['webhook with a wrong path', 'webhook-path-not-served', {webhook: 'missing-path'}],
	['webhook fails', 'webhook-bad-response', {webhook: 'crash'}],
	['webhook hangs', 'webhook-timeout', {webhook: 'hang'}],
	['webhook without Service', 'webhook-service-missing', {webhook: 'no-service'}],
	// Hooks and waits.
	['failed hook', 'hook-failed', job('helm.sh/hook: pre-install')],
	['leftover hook', 'hook-resource-exists', {majors: [3], installed: join(configMap(), configMap('a: b', keptHook))}],
	['failed Job', 'waited-job-failed', {majors: [3], template: job(''), flags: ['--wait', '--wait-for-jobs']}],
	['timeout', 'wait-timed-out', {template: claim('1Gi'), flags: ['--wait', '--timeout=2s']}],
	[
		'timeout with --atomic',
		'wait-timed-out',
		{installed: configMap(), template: claim('1Gi'), flags: ['--atomic', '--timeout=3s']},
	],
];

export const scenarios: readonly Scenario[] = table.map(([title, expected, details]) => {
	const given = typeof details === 'string' ? {template: details} : details;
	return {title, expected, template: given.installed ?? configMap(), ...given};
});
