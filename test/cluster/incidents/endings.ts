/** How each failed operation ends for a user who follows triage. Without an entry, the command must succeed as it is. */
import type {createCommandLine} from '../harness/in-process.ts';
import {apply, chart, until, type Trial} from '../harness/trial.ts';
import {objectsFlag} from './rejected-commands.ts';

/** No Helm command fails in these, or a later one has succeeded. */
export const withoutFailedOperation: ReadonlySet<string> = new Set(
	[
		// Healthy
		'healthy-web healthy-web-client-side healthy-autoscaled healthy-store healthy-hooks healthy-custom',
		'healthy-family healthy-keep long-history record-near-limit uninstalled-kept',
		// Drift, ownership and upgrades that succeeded but did harm
		'hand-edited object-deleted-by-hand custom-resource-edited rollback-without-effect not-ready object-dropped',
		'claim-dropped values-lost stolen-object taken-by-release mixed-writers gitops argo',
		// Damaged records that do not stop an upgrade
		'label-edited two-deployed older-cut hole newest-deleted record-moved pruned-target',
		// Already overcome, or still running
		'rolled-back-over-lock two-clients leaked-object upgrade-under-way',
	].flatMap(names => names.split(' ')),
);

export type Scene = {
	readonly trial: Trial;
	readonly cli: ReturnType<typeof createCommandLine>;
	/** The arguments of the Helm command that failed. */
	readonly line: readonly string[];
	readonly advice: string;
	/** Runs an option that is a person's decision, with the acknowledgements that it asks for. */
	readonly choose: (title: RegExp) => Promise<void>;
};

type Ending = {
	/** What triage must have said about the change. */
	readonly states: readonly RegExp[];
	/** The title of an option that the user takes in place of the recommended one. */
	readonly prefers?: RegExp;
	/** Makes that change, and returns the Helm command that must then succeed. */
	readonly change: (scene: Scene) => Promise<readonly string[]>;
};

const withFlags = (statement: RegExp, ...flags: string[]): Ending => ({
	states: [statement],
	change: async ({line}) => [...line, ...flags],
});

/** Someone changes the cluster, and the user repeats the command. */
const after = (statement: RegExp, change: (scene: Scene) => Promise<unknown>): Ending => ({
	states: [statement],
	async change(scene) {
		await change(scene);
		return scene.line;
	},
});

const asUpgrade = (statements: readonly RegExp[], ...flags: string[]): Ending => ({
	states: statements,
	change: async ({line}) => ['upgrade', '--install', ...line.slice(1), ...flags],
});

const unreadyPods = /has pods that do not become ready and logs: cannot reach the database/v;
const workingPods = ['--set=fate=', '--timeout=60s'];
const fixedApplication = withFlags(unreadyPods, ...workingPods);

const fixedHook = (event: string): Ending =>
	withFlags(
		new RegExp(`hook Job/api-${event} failed with exit code 1: cannot reach the database`, 'v'),
		`--set=fates.${event}=`,
	);

/** The API server notices the removal of a webhook or policy a moment later. */
const removeAdmission = (statement: RegExp, kind: string): Ending =>
	after(statement, async ({trial}) => {
		await trial.kubectl(['delete', kind, trial.namespace]);
		await until('admission to allow the change', async () => {
			const patch = ['patch', 'configmap/api-config', '--dry-run=server', '--patch={"data":{"mode":"green"}}'];
			const {exitCode} = await trial.kubectl(patch, {mayFail: true});
			return exitCode === 0;
		});
	});

const asAdministrator = (statement: RegExp): Ending => ({
	states: [statement],
	change: async ({line}) => line.filter(flag => !flag.startsWith('--kube-as-user=')),
});

/** Helm fails to uninstall a release that is gone, so the check is that nothing is left. */
const finishUninstall = (statement: RegExp, title: RegExp): Ending => ({
	states: [statement],
	async change({trial, line, choose}) {
		await choose(title);
		await trial.kubectl(['wait', '--for=delete', 'configmap/api-config', '--timeout=30s']);
		return [...line, '--ignore-not-found', '--timeout=60s'];
	},
});

const removeFinalizer = finishUninstall(/needs a running controller for example.test\/guard/v, /^Remove example/v);

/** The target cannot be deployed, so the release must accept the next upgrade instead. */
const abandonRollback = (statement: RegExp, name: string): Ending => ({
	states: [statement],
	change: async () => ['upgrade', 'api', chart(name), '--reuse-values', '--set=fate=', '--wait', '--timeout=60s'],
});

/** The new selector does not match the running pods. Triage offers the outage, but does not recommend it. */
const acceptOutage: Ending = {...withFlags(/Option: Recreate Deployment\/api/v), prefers: /^Recreate /v};

export const endings: Readonly<Partial<Record<string, Ending>>> = {
	// The application's author
	'upgrade-killed': fixedApplication,
	'upgrade-cancelled': fixedApplication,
	'upgrade-timed-out': fixedApplication,
	'two-failed-upgrades': fixedApplication,
	'values-changed': fixedApplication,
	'install-killed': asUpgrade([unreadyPods, /use helm upgrade --install/v], ...workingPods),
	'install-killed-with-claims': {
		states: [unreadyPods],
		// A StatefulSet never replaces its unready pod, which the printed upgrade deletes and Helm does not.
		async change(scene) {
			await scene.cli.act('upgrade', 'api', '--set=fate=');
			return asUpgrade([], ...workingPods).change(scene);
		},
	},
	'image-changed': withFlags(
		/cannot pull image registry.example.test\/web:gone/v,
		'--set=image=registry.example.test/web:1.9.0',
		...workingPods,
	),
	// No event of a simulated pod says why it was not ready.
	'upgrade-recovered': withFlags(/Revision 2 failed and was rolled back/v, ...workingPods),
	'upgrade-killed-in-hook': withFlags(/Upgrade to revision 2 was interrupted/v, '--set=fates.pre-upgrade='),
	'pre-upgrade-hook-failed': fixedHook('pre-upgrade'),
	'post-upgrade-hook-failed': fixedHook('post-upgrade'),
	'rollback-killed': abandonRollback(/Do not roll back to revision 1 again: its pods are failing/v, 'web'),
	'rollback-hook-failed': abandonRollback(/Hook Job\/api-pre-rollback failed with exit code 1/v, 'hooks'),
	'uninstall-hook-failed': finishUninstall(/Hook Job\/api-pre-delete failed with exit code 1/v, /without hooks/v),

	// The chart's author
	'chart-changed': {
		states: [unreadyPods, /Only the chart changed/v],
		change: async ({line}) => [...line.with(2, chart('web')), ...workingPods],
	},
	'object-invalid': withFlags(
		/Service api is invalid: spec.ports\[1\].name: Duplicate value/v,
		objectsFlag({apiVersion: 'v1', kind: 'Service', metadata: {name: 'api'}, spec: {ports: [{port: 80}]}}),
	),
	'record-too-large': withFlags(/needs a smaller chart/v, '--set=lines=100'),
	'definition-missing': withFlags(/does not serve a kind: Gadget.*or turn the resource off/sv, objectsFlag()),
	'owned-by-a-release': withFlags(/ConfigMap shared belongs to release \S+other/v, objectsFlag()),

	// The cluster's administrator
	'webhook-down': removeAdmission(/needs a webhook that responds/v, 'validatingwebhookconfiguration'),
	'webhook-denied': removeAdmission(/no change without a ticket/v, 'validatingwebhookconfiguration'),
	'policy-denied': removeAdmission(/green is not for this namespace/v, 'validatingadmissionpolicybinding'),
	quota: after(/needs a higher ResourceQuota/v, async ({trial}) => trial.kubectl(['delete', 'resourcequota/small'])),
	'forbidden-upgrade': after(/Grant a minimal Role/v, async ({trial, advice}) => {
		const role = JSON.parse(/bind it to half-blind: (\{.*\})$/mv.exec(advice)![1]!) as {metadata: {name: string}};
		await apply(trial, role);
		await trial.kubectl(['create', 'rolebinding', 'granted', `--role=${role.metadata.name}`, '--user=half-blind']);
	}),
	'forbidden-records': asAdministrator(/the permission named in the error, or an account that has it/v),
	'lost-final-write': asAdministrator(/Recommended: Mark revision 2 deployed/v),
	'uninstall-finalizer': removeFinalizer,
	'uninstall-killed': removeFinalizer,
	'terminating-namespace': {
		states: [/needs a recreated or different namespace/v],
		async change({trial, line}) {
			const objects = ['configmap/api-config', 'secret/sh.helm.release.v1.api.v1'];
			await trial.kubectl(['patch', ...objects, '--type=merge', '--patch={"metadata":{"finalizers":null}}']);
			await trial.kubectl(['wait', '--for=delete', `namespace/${trial.namespace}`, '--timeout=2m']);
			await trial.kubectl(['create', 'namespace', trial.namespace]);
			return [...line, '--install'];
		},
	},

	// The user, who decides that the change is worth an outage
	'selector-changed': acceptOutage,
	'rollback-apply-failed': acceptOutage,
	'rollback-to-failed-fails': acceptOutage,

	// The user, whose command was wrong
	'hook-timed-out': withFlags(/needs a --timeout that is long enough for the hook/v, '--timeout=60s'),
	'upgrade-timed-out-healthy': withFlags(/Timed out .*, but it is now fully applied and ready/v, '--timeout=60s'),
	'flags-clash': withFlags(/add --server-side=true, or drop --force-conflicts/v, '--server-side=true'),
	'name-in-use': asUpgrade([/Recommended: Upgrade with --install/v]),
	'records-deleted': withFlags(/run helm upgrade --install with the same name and namespace/v, '--install'),
	'uninstalled-after-ten': after(/Recommended: .*helm-triage upgrade --install with --chart/v, async ({cli}) =>
		cli.act('upgrade', 'api', '--install', `--chart=${chart('web')}`),
	),
	'wrong-namespace': {
		states: [/but that name exists elsewhere/v, /needs the release's namespace/v],
		change: async ({trial, line}) => [...line, `--namespace=${trial.namespace}-copy`],
	},
};
