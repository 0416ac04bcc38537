/** Releases to uninstall, each with its expected plan. */
import type {PolicyFlags} from '../../../source/config/policy.ts';
import {apply, chart, majors, type Major, type Trial} from '../harness/trial.ts';
import {
	addFinalizer,
	applyClusterScoped,
	createRestrictedUser,
	createVolumes,
	defineWidgets,
	widgetFlags,
} from '../incidents/setup.ts';

export type Situation = {
	readonly name: string;
	readonly majors: readonly Major[];
	/** Expected blocker codes, including acknowledged ones. */
	readonly codes: (major: Major) => readonly string[];
	/** Address suffixes of the resources that the plan must delete and keep. */
	readonly deleted: (major: Major) => readonly string[];
	readonly kept: (major: Major) => readonly string[];
	readonly flags: PolicyFlags;
	/** Substrings expected in the plan's notes. */
	readonly notes: readonly string[];
	readonly make: (trial: Trial, major: Major) => Promise<void>;
};

type SituationOptions = Pick<Situation, 'make'> & Partial<Situation>;

const situation = (name: string, options: SituationOptions): Situation => ({
	name,
	majors,
	codes: () => [],
	deleted: () => [],
	kept: () => [],
	notes: [],
	flags: {timeout: 20},
	...options,
});

const configMap = (name: string, annotations: Readonly<Record<string, string>> = {}): object => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name, annotations},
});

const objectsFlag = (...list: readonly unknown[]): string => `--set-json=objects=${JSON.stringify(list)}`;

const keep = (value: string) => ({'helm.sh/resource-policy': value});

/** Creates a PersistentVolume with the Delete reclaim policy, reserved for a PVC. */
const createDeletableVolume = async (trial: Trial, claim: string): Promise<void> =>
	applyClusterScoped(trial, {
		apiVersion: 'v1',
		kind: 'PersistentVolume',
		metadata: {name: `${trial.namespace}-${claim}`},
		spec: {
			capacity: {storage: '1Gi'},
			accessModes: ['ReadWriteOnce'],
			persistentVolumeReclaimPolicy: 'Delete',
			hostPath: {path: '/nowhere'},
			claimRef: {namespace: trial.namespace, name: claim},
		},
	});

export const situations: readonly Situation[] = [
	situation('a web app, with --wait', {
		flags: {timeout: 60, wait: 'watcher'},
		notes: ['Helm waits until all resources are deleted.'],
		deleted: () => ['/api', '/api', '/api-config'],
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web')]);
			await trial.helm(major, ['upgrade', 'api', chart('web'), '--set=autoscaling=true,budget=true']);
		},
	}),
	situation('variants of helm.sh/resource-policy, including in Lists', {
		deleted: () => ['/item', '/plain'],
		kept: () => ['/kept', '/loud', '/other', '/whole'],
		notes: ['/item will still be deleted'],
		async make(trial, major) {
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(
					configMap('plain'),
					configMap('kept', keep('keep')),
					configMap('loud', keep(' KEEP ')),
					configMap('other', keep('retain')),
					{apiVersion: 'v1', kind: 'List', items: [configMap('item', keep('keep'))]},
					{
						apiVersion: 'v1',
						kind: 'List',
						metadata: {annotations: keep('keep')},
						items: [configMap('whole')],
					},
				),
			]);
			await trial.kubectl(['annotate', 'configmap', 'plain', 'helm.sh/resource-policy=keep']);
		},
	}),
	situation('a custom resource whose CRD remains', {
		deleted: () => ['/api'],
		async make(trial, major) {
			await defineWidgets(trial);
			await trial.helm(major, ['install', 'api', chart('custom'), ...widgetFlags(trial, 'version=v1')]);
		},
	}),
	situation('a chart with a subchart', {
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('family')]);
		},
	}),
	situation('a PVC whose volume is retained', {
		codes: () => ['loses-claim'],
		deleted: () => ['PersistentVolumeClaim/api-archive', '/api', '/api'],
		notes: ['stops mounting 1 claim, whose data remains'],
		async make(trial, major) {
			await createVolumes(trial, 'api-archive', 'data-api-0');
			await trial.helm(major, [
				'install',
				'api',
				chart('store'),
				'--set=claim=true,replicas=1',
				'--wait',
				'--timeout=60s',
			]);
		},
	}),
	situation('a PVC whose volume is deleted', {
		codes: () => ['loses-claim'],
		async make(trial, major) {
			await createDeletableVolume(trial, 'api-archive');
			await createVolumes(trial, 'data-api-0');
			await trial.helm(major, [
				'install',
				'api',
				chart('store'),
				'--set=claim=true,replicas=1',
				'--wait',
				'--timeout=60s',
			]);
		},
	}),
	situation('a StatefulSet that deletes its PVCs', {
		codes: () => ['loses-claim'],
		async make(trial, major) {
			await createVolumes(trial, 'data-api-0');
			await trial.helm(major, [
				'install',
				'api',
				chart('store'),
				'--set=claim=false,replicas=1',
				'--wait',
				'--timeout=60s',
			]);
			await trial.kubectl([
				'patch',
				'statefulset',
				'api',
				'--type=merge',
				'-p',
				'{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete"}}}',
			]);
		},
	}),
	situation('resources that the release no longer owns', {
		codes: major => (major === 3 ? ['deletes-foreign', 'deletes-unmarked'] : []),
		deleted: major => (major === 3 ? ['/mine', '/taken', '/unmarked'] : ['/mine']),
		kept: major => (major === 3 ? [] : ['/taken', '/unmarked']),
		async make(trial, major) {
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(configMap('mine'), configMap('taken'), configMap('unmarked')),
			]);
			await trial.kubectl(['annotate', 'configmap', 'taken', 'meta.helm.sh/release-name=other', '--overwrite']);
			await trial.kubectl([
				'annotate',
				'configmap',
				'unmarked',
				'meta.helm.sh/release-name-',
				'meta.helm.sh/release-namespace-',
			]);
		},
	}),
	situation('a resource with a changed managed-by label', {
		deleted: major => (major === 3 ? ['/mine'] : []),
		kept: major => (major === 3 ? [] : ['/mine']),
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('raw'), objectsFlag(configMap('mine'))]);
			await trial.kubectl(['label', 'configmap', 'mine', 'app.kubernetes.io/managed-by=somebody', '--overwrite']);
		},
	}),
	situation('a resource with an unhandled finalizer', {
		codes: () => ['finalizer-may-hang'],
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web')]);
			await addFinalizer(trial, 'configmap', 'api-config');
		},
	}),
	situation('a finalizer whose likely controller is running', {
		notes: ['/operator (1 ready), is running.'],
		async make(trial, major) {
			const domain = `${trial.namespace}.guards.test`;
			await trial.helm(major, ['install', 'api', chart('raw'), objectsFlag(configMap('mine'))]);
			await apply(trial, {
				apiVersion: 'apps/v1',
				kind: 'Deployment',
				metadata: {name: 'operator', labels: {handles: domain}},
				spec: {
					selector: {matchLabels: {app: 'operator'}},
					template: {
						metadata: {labels: {app: 'operator'}},
						spec: {containers: [{name: 'operator', image: 'registry.example.test/operator:1.0.0'}]},
					},
				},
			});
			await trial.kubectl(['rollout', 'status', 'deployment/operator', '--timeout=60s']);
			await trial.kubectl([
				'patch',
				'configmap',
				'mine',
				'--type=merge',
				'-p',
				JSON.stringify({metadata: {finalizers: [`${domain}/guard`]}}),
			]);
			trial.atEnd(async () =>
				trial.kubectl(
					['patch', 'configmap', 'mine', '--type=merge', '-p', '{"metadata":{"finalizers":null}}'],
					{mayFail: true},
				),
			);
		},
		deleted: () => ['/mine'],
	}),
	situation('resources that are already deleted', {
		async make(trial, major) {
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(configMap('mine'), configMap('gone')),
			]);
			await trial.kubectl(['delete', 'configmap', 'gone']);
		},
		deleted: () => ['/mine'],
	}),
	situation('a failed upgrade that created new resources', {
		deleted: () => ['/both', '/new'],
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('raw'), objectsFlag(configMap('both'), configMap('old'))]);
			await trial.helm(
				major,
				[
					'upgrade',
					'api',
					chart('raw'),
					objectsFlag(configMap('both'), configMap('new'), {
						apiVersion: 'v1',
						kind: 'Service',
						metadata: {name: 'bad'},
						spec: {ports: [{port: 70_000}]},
					}),
				],
				{mayFail: true},
			);
		},
		notes: ['Resources that are only in deployed revision 1 are orphaned.'],
	}),
	situation('hook resources that remain', {
		deleted: () => ['/api-config'],
		notes: ['hook resources remain'],
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('hooks'), '--timeout=60s']);
		},
	}),
	situation('an object in another namespace', {
		async make(trial, major) {
			await apply(trial, {apiVersion: 'v1', kind: 'Namespace', metadata: {name: `${trial.namespace}-copy`}});
			await trial.helm(major, ['install', 'api', chart('raw'), objectsFlag(configMap('mine'))]);
		},
		deleted: () => ['/mine'],
	}),
];

/** Creates a user who can read the release but cannot delete ConfigMaps. */
export const createUserWithoutDelete = async (trial: Trial): Promise<void> =>
	createRestrictedUser(trial, [
		{apiGroups: [''], resources: ['secrets'], verbs: ['*']},
		{apiGroups: [''], resources: ['configmaps'], verbs: ['get', 'list', 'create', 'update', 'patch']},
	]);
