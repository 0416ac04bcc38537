/** The workloads of the fleet, shaped like those of `helm create`, with the status that the controllers would write. */
type Release = {readonly namespace: string; readonly name: string};

type FleetResource = {readonly path: string; readonly object: object; readonly status: object};

const probe = {httpGet: {path: '/', port: 'http'}};
const podSpec = {
	containers: [
		{
			name: 'web',
			image: 'example.test/web:1.27',
			ports: [{name: 'http', containerPort: 80}],
			livenessProbe: probe,
			readinessProbe: probe,
		},
	],
};

const buildCondition = (type: string, isTrue: boolean, reason: string): object => ({
	type,
	status: isTrue ? 'True' : 'False',
	reason,
	lastTransitionTime: '2026-10-01T10:00:00Z',
});

/** Returns a Deployment and its one pod. */
export const buildWorkloads = ({namespace, name}: Release, isReady: boolean): readonly FleetResource[] => {
	const matchLabels = {'app.kubernetes.io/name': 'web', 'app.kubernetes.io/instance': name};
	const labels = {...matchLabels, 'app.kubernetes.io/managed-by': 'Helm', 'helm.sh/chart': 'web-1.4.0'};
	const annotations = {'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace};
	const state = isReady ? {running: {}} : {waiting: {reason: 'CrashLoopBackOff'}};
	return [
		{
			path: `/apis/apps/v1/namespaces/${namespace}/deployments`,
			object: {
				metadata: {name, labels, annotations},
				spec: {replicas: 1, selector: {matchLabels}, template: {metadata: {labels}, spec: podSpec}},
			},
			status: {
				observedGeneration: 1,
				replicas: 1,
				updatedReplicas: 1,
				readyReplicas: Number(isReady),
				availableReplicas: Number(isReady),
				conditions: [
					buildCondition('Available', isReady, `MinimumReplicas${isReady ? 'Available' : 'Unavailable'}`),
					buildCondition('Progressing', true, 'NewReplicaSetAvailable'),
				],
			},
		},
		{
			path: `/api/v1/namespaces/${namespace}/pods`,
			object: {metadata: {name, labels}, spec: podSpec},
			status: {
				phase: 'Running',
				conditions: [buildCondition('Ready', isReady, '')],
				containerStatuses: [{name: 'web', image: 'web', imageID: '', ready: isReady, restartCount: 0, state}],
			},
		},
	];
};
