/** Minimal Kubernetes manifests for the detector tests. */
export type Manifest = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: {readonly name: string; readonly [key: string]: unknown};
	readonly [key: string]: unknown;
};

export const resource = (
	apiVersion: string,
	kind: string,
	name: string,
	{metadata, ...fields}: {readonly metadata?: object; readonly [key: string]: unknown} = {},
): Manifest => ({apiVersion, kind, metadata: {name, ...metadata}, ...fields});

export type WorkloadInput = {
	readonly kind?: string;
	readonly name?: string;
	readonly tag?: string;
	/** How the test cluster simulates the pods. */
	readonly fate?: string;
	readonly labels?: object;
	readonly container?: object;
	readonly pod?: object;
	readonly spec?: object;
};

export const workload = ({
	kind = 'Deployment',
	name = 'web',
	tag = '1',
	fate,
	labels,
	container,
	pod,
	spec,
}: WorkloadInput = {}): Manifest =>
	resource('apps/v1', kind, name, {
		spec: {
			selector: {matchLabels: {app: name}},
			template: {
				metadata: {labels: {app: name, ...labels}, ...(fate !== undefined && {annotations: {fate}})},
				spec: {
					containers: [
						{
							name: 'main',
							image: `example.test/${name}:${tag}`,
							ports: [{name: 'http', containerPort: 8080}],
							...container,
						},
					],
					...pod,
				},
			},
			...spec,
		},
	});

export const service = (spec: object = {}, name = 'web'): Manifest =>
	resource('v1', 'Service', name, {spec: {selector: {app: 'web'}, ports: [{port: 80, targetPort: 'http'}], ...spec}});

const httpPort = {number: 80};

export const ingress = (name = 'web', port: object = httpPort, spec: object = {}): Manifest =>
	resource('networking.k8s.io/v1', 'Ingress', 'web', {
		spec: {rules: [{http: {paths: [{path: '/', pathType: 'Prefix', backend: {service: {name, port}}}]}}], ...spec},
	});

export const claimSpec = {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}};

export const claim = (spec: object = {}): Manifest =>
	resource('v1', 'PersistentVolumeClaim', 'data', {spec: {...claimSpec, ...spec}});

export const claimUser = workload({pod: {volumes: [{name: 'data', persistentVolumeClaim: {claimName: 'data'}}]}});

export const networkPolicy = (port: number | string, app = 'web', name = 'web'): Manifest =>
	resource('networking.k8s.io/v1', 'NetworkPolicy', name, {
		spec: {podSelector: {matchLabels: {app}}, policyTypes: ['Ingress'], ingress: [{ports: [{port}]}]},
	});

export const autoscaler = (name: string): Manifest =>
	resource('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
		spec: {
			scaleTargetRef: {apiVersion: 'apps/v1', kind: 'Deployment', name},
			maxReplicas: 2,
			metrics: [
				{type: 'Resource', resource: {name: 'cpu', target: {type: 'Utilization', averageUtilization: 80}}},
			],
		},
	});

export const widgetCrd = (group: string, ...fields: readonly string[]): Manifest => {
	const spec = {type: 'object', properties: Object.fromEntries(fields.map(field => [field, {type: 'integer'}]))};
	return resource('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `widgets.${group}`, {
		spec: {
			group,
			scope: 'Namespaced',
			names: {kind: 'Widget', plural: 'widgets'},
			versions: [
				{
					name: 'v1',
					served: true,
					storage: true,
					schema: {openAPIV3Schema: {type: 'object', properties: {spec}}},
				},
			],
		},
	});
};

/** Indented, because `}}` would end a template action. */
export const toManifestText = (manifests: readonly Manifest[]): string =>
	manifests.map(manifest => `---\n# ${manifest.kind}\n${JSON.stringify(manifest, null, 1)}\n`).join('');
