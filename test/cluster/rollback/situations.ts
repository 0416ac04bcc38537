/** Releases to roll back, each with its expected plan. */
import type {PolicyFlags} from '../../../source/config/policy.ts';
import {apply, chart, majors, type Major, type Trial} from '../harness/trial.ts';
import {createVolumes, defineWidgets, getWidgetGroup, widgetFlags} from '../incidents/setup.ts';
import type {ResourceChanges} from './compare.ts';

export type Situation = {
	readonly name: string;
	readonly majors: readonly Major[];
	readonly to: number;
	readonly flags: (major: Major) => PolicyFlags;
	/** Expected blocker codes, including acknowledged ones. */
	readonly codes: (major: Major) => readonly string[];
	/** The lists of changes to check in the plan. */
	readonly predicted: (trial: Trial, major: Major) => Partial<ResourceChanges>;
	readonly make: (trial: Trial, major: Major) => Promise<void>;
};

type SituationOptions = Pick<Situation, 'predicted' | 'make'> & Partial<Situation>;

const situation = (name: string, options: SituationOptions): Situation => ({
	name,
	majors,
	to: 1,
	flags: () => ({}),
	codes: () => [],
	...options,
});

const waitFlags = ['--wait', '--timeout=60s'];

const configMap = (name: string, data: Readonly<Record<string, string>>): unknown => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name},
	data,
});

/** Builds the flag that makes the `raw` chart render these resources. */
const objectsFlag = (...list: readonly unknown[]): string => `--set-json=objects=${JSON.stringify(list)}`;

export const situations: readonly Situation[] = [
	situation('a web app with new values', {
		predicted: ({namespace}) => ({
			created: [],
			deleted: [],
			changed: [`ConfigMap/${namespace}/api-config`, `Deployment.apps/${namespace}/api`],
		}),
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web'), ...waitFlags]);
			await trial.helm(major, ['upgrade', 'api', chart('web'), '--set=mode=green,replicas=3', ...waitFlags]);
		},
	}),
	situation('a web app with a new HPA and PDB', {
		predicted: ({namespace}) => ({
			created: [],
			deleted: [
				`HorizontalPodAutoscaler.autoscaling/${namespace}/api`,
				`PodDisruptionBudget.policy/${namespace}/api`,
			],
		}),
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web'), ...waitFlags]);
			await trial.helm(major, [
				'upgrade',
				'api',
				chart('web'),
				'--set=autoscaling=true,budget=true',
				...waitFlags,
			]);
		},
	}),
	situation('a stateful application that was scaled', {
		predicted: ({namespace}) => ({created: [], deleted: [], changed: [`StatefulSet.apps/${namespace}/api`]}),
		async make(trial, major) {
			await createVolumes(trial, 'data-api-0', 'data-api-1', 'api-archive');
			await trial.helm(major, ['install', 'api', chart('store')]);
			await trial.helm(major, ['upgrade', 'api', chart('store'), '--set=replicas=2']);
		},
	}),
	situation('a manually edited custom resource that is the same in both revisions', {
		predicted: () => ({created: [], deleted: [], changed: []}),
		codes: () => ['same-manifest'],
		majors: [3],
		async make(trial, major) {
			await defineWidgets(trial);
			await trial.helm(major, ['install', 'api', chart('custom'), ...widgetFlags(trial)]);
			await trial.helm(major, ['upgrade', 'api', chart('custom'), ...widgetFlags(trial)]);
			await trial.kubectl([
				'patch',
				`widgets.${getWidgetGroup(trial)}`,
				'api',
				'--type=merge',
				'-p',
				'{"spec":{"size":9}}',
			]);
		},
	}),
	situation('a custom resource with another size', {
		predicted: ({namespace}) => ({
			created: [],
			deleted: [],
			changed: [`Widget.${namespace}.example.test/${namespace}/api`],
		}),
		async make(trial, major) {
			await defineWidgets(trial);
			await trial.helm(major, ['install', 'api', chart('custom'), ...widgetFlags(trial)]);
			await trial.helm(major, ['upgrade', 'api', chart('custom'), ...widgetFlags(trial, 'size=4')]);
		},
	}),
	situation('resources with and without the keep policy', {
		predicted: ({namespace}) => ({created: [], deleted: [], changed: [`ConfigMap/${namespace}/api-plain`]}),
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('keep'), '--set=kept=false']);
			await trial.helm(major, ['upgrade', 'api', chart('keep'), '--set=kept=true,mode=green']);
		},
	}),
	situation('a chart with a subchart', {
		predicted: ({namespace}) => ({
			created: [],
			deleted: [],
			changed: [`ConfigMap/${namespace}/api-child`, `ConfigMap/${namespace}/api-parent`],
		}),
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('family')]);
			await trial.helm(major, ['upgrade', 'api', chart('family'), '--set=mode=red,child.mode=yellow']);
		},
	}),
	situation('added, removed and manually deleted resources', {
		predicted: ({namespace}) => ({
			created: [`ConfigMap/${namespace}/one`, `ConfigMap/${namespace}/two`],
			deleted: [`ConfigMap/${namespace}/three`],
			changed: [`ConfigMap/${namespace}/api-config`],
		}),
		async make(trial, major) {
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(configMap('one', {a: '1'}), configMap('two', {a: '1'}), configMap('same', {a: '1'})),
			]);
			await trial.helm(major, [
				'upgrade',
				'api',
				chart('raw'),
				objectsFlag(
					configMap('two', {a: '1'}),
					configMap('three', {a: '1'}),
					configMap('four', {a: '1'}),
					configMap('same', {a: '1'}),
				),
			]);
			await trial.kubectl(['delete', 'configmap', 'two', 'four']);
		},
	}),
	situation('resources recreated outside Helm', {
		predicted: ({namespace}) => ({
			deleted: [`ConfigMap/${namespace}/three`],
			changed: [`ConfigMap/${namespace}/api-config`, `ConfigMap/${namespace}/one`],
		}),
		// Only client-side apply also removes the key that was added to `one`.
		codes: major => ['deletes-unmarked', 'takes-over', 'loses-values', ...(major === 3 ? ['loses-values'] : [])],
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('raw'), objectsFlag(configMap('one', {a: '1'}))]);
			await trial.helm(major, [
				'upgrade',
				'api',
				chart('raw'),
				objectsFlag(configMap('three', {a: '1'}), configMap('five', {a: '1'})),
			]);
			await trial.kubectl(['delete', 'configmap', 'three', 'five']);
			await trial.kubectl(['create', 'configmap', 'three', '--from-literal=a=2']);
			await trial.kubectl(['create', 'configmap', 'one', '--from-literal=b=2']);
		},
	}),
	situation('manually edited fields', {
		predicted: ({namespace}, major) => ({
			changed: major === 3 ? [`ConfigMap/${namespace}/api-config`, `Deployment.apps/${namespace}/api`] : [],
		}),
		codes: major => (major === 3 ? ['loses-values'] : ['conflict', 'conflict']),
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web'), ...waitFlags]);
			await trial.kubectl(['set', 'image', 'deployment/api', 'web=registry.example.test/web:hotfix']);
			await trial.kubectl(['scale', 'deployment/api', '--replicas=5']);
			await trial.kubectl([
				'patch',
				'configmap',
				'api-config',
				'--type=merge',
				'-p',
				'{"data":{"mode":"by-hand"}}',
			]);
			await trial.kubectl(['label', 'service', 'api', 'team=payments']);
		},
	}),
	situation('manually edited fields, with --force-conflicts', {
		majors: [4],
		flags: () => ({forceConflicts: true}),
		codes: () => ['loses-values'],
		predicted: ({namespace}) => ({
			changed: [`ConfigMap/${namespace}/api-config`, `Deployment.apps/${namespace}/api`],
		}),
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web'), ...waitFlags]);
			await trial.kubectl(['set', 'image', 'deployment/api', 'web=registry.example.test/web:hotfix']);
			await trial.kubectl([
				'patch',
				'configmap',
				'api-config',
				'--type=merge',
				'-p',
				'{"data":{"mode":"by-hand"}}',
			]);
		},
	}),
	situation('a conflict that prevents deletions but not other writes', {
		majors: [4],
		predicted: ({namespace}) => ({
			created: [`ConfigMap/${namespace}/one`],
			deleted: [],
			changed: [`ConfigMap/${namespace}/api-config`],
		}),
		codes: () => ['conflict'],
		async make(trial, major) {
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(configMap('one', {a: '1'}), configMap('shared', {a: '1'})),
			]);
			await trial.helm(major, [
				'upgrade',
				'api',
				chart('raw'),
				objectsFlag(configMap('shared', {a: '1'}), configMap('three', {a: '1'}), configMap('four', {a: '1'})),
			]);
			await trial.kubectl(['patch', 'configmap', 'shared', '--type=merge', '-p', '{"data":{"a":"by-hand"}}']);
		},
	}),
	situation('immutable fields', {
		predicted: ({namespace}) => ({created: [], deleted: [], changed: [`ConfigMap/${namespace}/api-config`]}),
		// Without --force-conflicts, Helm 4 reports conflicts before validation errors.
		flags: major => ({forceConflicts: major === 4}),
		codes: () => ['refused', 'refused', 'refused', 'takes-over', 'takes-over', 'takes-over'],
		async make(trial, major) {
			const storage = (size: string): unknown => ({
				apiVersion: 'v1',
				kind: 'PersistentVolumeClaim',
				metadata: {name: 'data'},
				spec: {
					accessModes: ['ReadWriteOnce'],
					storageClassName: size === '1Gi' ? 'slow' : 'fast',
					resources: {requests: {storage: size}},
				},
			});
			const sealed = (value: string): unknown => ({
				...(configMap('sealed', {a: value}) as object),
				immutable: true,
			});
			const role = (name: string): unknown => ({
				apiVersion: 'rbac.authorization.k8s.io/v1',
				kind: 'RoleBinding',
				metadata: {name: 'binding'},
				roleRef: {apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name},
				subjects: [],
			});
			await trial.helm(major, [
				'install',
				'api',
				chart('raw'),
				objectsFlag(storage('1Gi'), sealed('1'), role('one')),
			]);
			await trial.helm(major, ['upgrade', 'api', chart('raw'), objectsFlag(configMap('other', {a: '1'}))]);
			await apply(trial, storage('2Gi'), sealed('2'), role('two'));
		},
	}),
	situation('replicas that an autoscaler raised', {
		predicted: ({namespace}) => ({changed: [`Deployment.apps/${namespace}/api`]}),
		majors: [3],
		codes: () => ['autoscaled'],
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web'), '--set=replicas=1', ...waitFlags]);
			await trial.helm(major, ['upgrade', 'api', chart('web'), '--set=autoscaling=true', ...waitFlags]);
			await trial.kubectl(['rollout', 'status', 'deployment/api', '--timeout=60s']);
			await trial.kubectl(['wait', '--for=jsonpath={.spec.replicas}=2', 'deployment/api', '--timeout=60s']);
		},
	}),
	situation('a changed selector', {
		predicted: ({namespace}) => ({created: [], deleted: [], changed: [`ConfigMap/${namespace}/api-config`]}),
		codes: () => ['refused'],
		async make(trial, major) {
			await trial.helm(major, ['install', 'api', chart('web')]);
			await trial.kubectl(['delete', 'deployment', 'api', '--wait']);
			await trial.helm(major, ['upgrade', 'api', chart('web'), '--set=track=canary'], {mayFail: true});
			await trial.helm(major, ['upgrade', 'api', chart('web'), '--set=track=canary,mode=green'], {mayFail: true});
		},
	}),
];
