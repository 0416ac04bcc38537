/** Sets up finalizers, CRDs, volumes, webhooks and RBAC for incidents. Everything is removed when the test ends. */
import {cpSync, readFileSync, writeFileSync} from 'node:fs';
import path from 'node:path';
import {apply, chart, until, type Trial} from '../harness/trial.ts';

/** Adds a finalizer that no controller handles. */
export const addFinalizer = async (trial: Trial, kind: string, name: string): Promise<void> => {
	await trial.kubectl([
		'patch',
		kind,
		name,
		'--type=merge',
		'-p',
		'{"metadata":{"finalizers":["example.test/guard"]}}',
	]);
	trial.atEnd(async () =>
		trial.kubectl(['patch', kind, name, '--type=merge', '-p', '{"metadata":{"finalizers":null}}'], {mayFail: true}),
	);
};

/** Creates cluster-scoped resources and deletes them when the test ends. */
export const applyClusterScoped = async (
	trial: Trial,
	...objects: ReadonlyArray<{
		readonly kind: string;
		readonly metadata: {readonly name: string};
		readonly [key: string]: unknown;
	}>
): Promise<void> => {
	for (const {
		kind,
		metadata: {name},
	} of objects) {
		trial.atEnd(async () =>
			trial.kubectl(['delete', kind, name, '--ignore-not-found', '--wait=false'], {mayFail: true}),
		);
	}

	await apply(trial, ...objects);
};

/** Each test has a separate API group, because CRDs are cluster-scoped. */
export const getWidgetGroup = (trial: Trial): string => `${trial.namespace}.example.test`;

const isWidgetServed = async (trial: Trial, version: string): Promise<boolean> => {
	const {exitCode} = await trial.kubectl(['get', `widgets.${version}.${getWidgetGroup(trial)}`], {mayFail: true});
	return exitCode === 0;
};

/** Creates the Widget CRD of the `custom` chart, served as v1 and v1beta1. */
export const defineWidgets = async (trial: Trial): Promise<void> => {
	const name = `widgets.${getWidgetGroup(trial)}`;
	trial.atEnd(async () =>
		trial.kubectl(['delete', 'customresourcedefinition', name, '--ignore-not-found', '--timeout=20s'], {
			mayFail: true,
		}),
	);
	const text = readFileSync(path.join(chart('custom'), 'crds', 'widgets.yaml'), 'utf8');
	await trial.kubectl(['create', '-f', '-'], {input: text.replaceAll('example.test', () => getWidgetGroup(trial))});
	await until(
		'widgets to be served',
		async () => (await isWidgetServed(trial, 'v1')) && (await isWidgetServed(trial, 'v1beta1')),
	);
	await trial.forgetDiscovery();
};

/** Flags that make the `custom` chart use this test's CRD. */
export const widgetFlags = (trial: Trial, values = ''): readonly string[] => [
	'--skip-crds',
	`--set=group=${getWidgetGroup(trial)}${values === '' ? '' : `,${values}`}`,
];

/** Stops serving v1beta1 Widgets, as a cluster upgrade would, and clears Helm's discovery cache. */
export const removeBeta = async (trial: Trial): Promise<void> => {
	await trial.kubectl([
		'patch',
		'customresourcedefinition',
		`widgets.${getWidgetGroup(trial)}`,
		'--type=json',
		'-p',
		'[{"op":"replace","path":"/spec/versions/1/served","value":false}]',
	]);
	await until('v1beta1 to be gone', async () => !(await isWidgetServed(trial, 'v1beta1')));
	await trial.forgetDiscovery();
};

/** Creates a PersistentVolume reserved for each named PVC. */
export const createVolumes = async (trial: Trial, ...claims: readonly string[]): Promise<void> => {
	await applyClusterScoped(
		trial,
		...claims.map(claim => ({
			apiVersion: 'v1',
			kind: 'PersistentVolume',
			metadata: {name: `${trial.namespace}-${claim}`},
			spec: {
				capacity: {storage: '1Gi'},
				accessModes: ['ReadWriteOnce'],
				hostPath: {path: '/nowhere'},
				claimRef: {namespace: trial.namespace, name: claim},
			},
		})),
	);
};

/** Registers a validating webhook for ConfigMap updates in the test's namespace. */
export const registerWebhook = async (trial: Trial, clientConfig: unknown): Promise<void> => {
	await trial.kubectl(['label', 'namespace', trial.namespace, `guarded=${trial.namespace}`]);
	await applyClusterScoped(trial, {
		apiVersion: 'admissionregistration.k8s.io/v1',
		kind: 'ValidatingWebhookConfiguration',
		metadata: {name: trial.namespace},
		webhooks: [
			{
				name: 'guard.example.test',
				admissionReviewVersions: ['v1'],
				sideEffects: 'None',
				timeoutSeconds: 2,
				namespaceSelector: {matchLabels: {guarded: trial.namespace}},
				rules: [{apiGroups: [''], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['configmaps']}],
				clientConfig,
			},
		],
	});
};

/** Grants the user `half-blind` only these RBAC rules. */
export const createRestrictedUser = async (trial: Trial, rules: readonly unknown[]): Promise<void> => {
	await apply(
		trial,
		{apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: {name: 'half-blind'}, rules},
		{
			apiVersion: 'rbac.authorization.k8s.io/v1',
			kind: 'RoleBinding',
			metadata: {name: 'half-blind'},
			roleRef: {apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'half-blind'},
			subjects: [{kind: 'User', name: 'half-blind', apiGroup: 'rbac.authorization.k8s.io'}],
		},
	);
};

/** Copies a chart, bumps its version and edits one file. */
export const createNextChartVersion = (
	trial: Trial,
	name: string,
	file: string,
	change: (text: string) => string,
): string => {
	const folder = path.join(trial.home, name);
	cpSync(chart(name), folder, {recursive: true});
	for (const [at, edit] of [
		['Chart.yaml', (text: string) => text.replace('version: 1.0.0', 'version: 1.1.0')],
		[file, change],
	] as const) {
		writeFileSync(path.join(folder, at), edit(readFileSync(path.join(folder, at), 'utf8')));
	}

	return folder;
};
