/** Installs an application on the node, breaks it and records the result. */
import path from 'node:path';
import type {V1PersistentVolume} from '@kubernetes/client-node';
import type {Triage} from '../../source/triage/types.ts';
import type {Item} from '../../test/cluster/harness/recording.ts';
import type {Programs} from '../../test/cluster/harness/tool-list.ts';
import type {Trial} from '../../test/cluster/harness/trial.ts';
import {getCollectionUrl, type Api} from '../../test/node/harness/api.ts';
import {writeChart} from '../../test/node/harness/applications.ts';
import {writeScenario} from '../../test/node/harness/record.ts';
import {openShell} from '../../test/node/harness/shell.ts';
import {renderManifest, type Application} from './applications.ts';
import {drawDelivery, isManual} from './delivery.ts';
import {programs, type Judge} from './judge.ts';
import {editLiveResource, isEditAccepted} from './manual-edit.ts';
import {drawChanges, type Draw} from './mutation.ts';
import {setAt, type Resource} from './resources.ts';
import type {Run} from './runs.ts';

export type Context = {
	readonly api: Api;
	readonly judge: Judge;
	readonly tools: Programs;
	readonly trial: Trial;
	readonly application: Application;
};

/** Returns Helm's error, or null. The API server validates the resources, so Helm need not download its schema. */
async function deploy(
	{trial}: Context,
	release: string,
	manifest: readonly Resource[],
	version: string,
): Promise<string | null> {
	const chart = await writeChart(trial, renderManifest(manifest, trial.namespace), {version});
	const flags = ['--install', '--disable-openapi-validation', '--timeout=75s'];
	const {exitCode, stderr} = await trial.helm(4, ['upgrade', release, chart, ...flags], {mayFail: true});
	return exitCode === 0 ? null : stderr;
}

/** The node's own volumes would not last for a seed, so each installation brings as many as it may claim. */
async function addVolumes({api, trial, application}: Context): Promise<void> {
	const hasClaims = JSON.stringify(application).includes('ReadWriteOnce');
	for (const name of hasClaims ? [`${trial.namespace}-a`, `${trial.namespace}-b`] : []) {
		const spec = {
			storageClassName: 'standard',
			capacity: {storage: '10Gi'},
			accessModes: ['ReadWriteOnce'],
			hostPath: {path: `/var/lib/volumes/${name}`, type: 'DirectoryOrCreate'},
		};
		const volume = {apiVersion: 'v1', kind: 'PersistentVolume', metadata: {name}, spec};
		await api.create(volume, null);
	}
}

/** Throws unless the application works afterwards. */
async function deployWorking(context: Context, releases: Application['releases'], version: string): Promise<void> {
	const {judge, trial, application} = context;
	for (const [release, manifest] of Object.entries(releases)) {
		const error = await deploy(context, release, manifest, version);
		if (error !== null) {
			throw new Error(error);
		}
	}

	const {state, detail} = await judge(application, trial.namespace, true);
	if (state !== 'working') {
		throw new Error(`${application.name} ${version} does not work before its mutation: ${detail}`);
	}
}

export async function install(context: Context): Promise<void> {
	await context.api.create(programs, context.trial.namespace);
	await addVolumes(context);
	await deployWorking(context, context.application.releases, '1.0.0');
}

async function isUpgradeAccepted({api, trial: {namespace}}: Context, {mutation, manifest}: Draw): Promise<boolean> {
	const mutated = renderManifest(manifest, namespace).find(
		({kind, metadata}) => kind === mutation.kind && mutation.names.includes(metadata.name),
	);
	if (mutated === undefined) {
		return true;
	}

	// Helm replaces a hook, so the immutable fields of an earlier one do not matter.
	const resource = mutated.kind === 'Job' ? setAt(mutated, ['metadata', 'name'], 'dry-run') : mutated;
	const url = `${getCollectionUrl(resource.kind, namespace)}/${resource.metadata.name}`;
	const {ok} = await api.send('PATCH', `${url}?dryRun=All&fieldManager=helm`, resource);
	return ok;
}

/** Cluster-scoped kinds that can act on any namespace. */
const sharedPlurals = [
	'nodes',
	'storageclasses',
	'priorityclasses',
	'clusterroles',
	'clusterrolebindings',
	'mutatingwebhookconfigurations',
	'validatingwebhookconfigurations',
	'validatingadmissionpolicies',
	'validatingadmissionpolicybindings',
];

async function listClusterScoped({api, trial: {namespace}}: Context): Promise<readonly Item[]> {
	const [namespaces, volumes, ...shared] = await Promise.all([
		api.list<Item>('namespaces', null),
		api.list<Item & V1PersistentVolume>('persistentvolumes', null),
		...sharedPlurals.map(async plural => api.list<Item>(plural, null)),
	]);
	return [
		...shared.flat(),
		...namespaces.filter(({metadata}) => metadata.name === namespace),
		...volumes.filter(({spec}) => spec?.claimRef?.namespace === namespace),
	];
}

const isAccepted = async (context: Context, draw: Draw): Promise<boolean> =>
	isManual(draw.mutation.delivery) ? isEditAccepted(context.trial, draw) : isUpgradeAccepted(context, draw);

/** Returns Helm's error, or null. A manual edit follows an upgrade with the harmless changes. */
async function deliver(context: Context, draw: Draw): Promise<string | null> {
	const {delivery, release} = draw.mutation;
	if (!isManual(delivery)) {
		return deploy(context, release, draw.manifest, '1.1.0');
	}

	await deployWorking(context, {[release]: draw.routineManifest}, '1.1.0');
	await editLiveResource(context.trial, draw);
	return null;
}

/** Delivers the first mutation of the seed that the API server accepts, and saves the namespace in `folder`. */
export async function mutate(context: Context, seed: string, folder: string): Promise<Run> {
	const {api, judge, trial, application} = context;
	const delivery = drawDelivery(application, seed);
	let rejected = 0;
	let draw = drawChanges(application, delivery, `${seed} ${rejected}`);
	while (!(await isAccepted(context, draw))) {
		draw = drawChanges(application, delivery, `${seed} ${++rejected}`);
	}

	const error = await deliver(context, draw);
	const observed = await judge(application, trial.namespace);
	const clusterScoped = await listClusterScoped(context);
	await writeScenario(api, folder, {namespaces: [trial.namespace], clusterScoped, isComplete: true});
	const judgement: Run['judgement'] =
		error !== null && observed.state === 'working' ? {state: 'stuck', detail: error} : observed;
	return {application: application.name, mutation: draw.mutation, rejected, judgement};
}

/** Runs triage against the node, then its recommended command as printed, and asks the judge again. */
export async function followRecommendation({
	judge,
	tools,
	trial,
	application,
}: Context): Promise<NonNullable<Run['recovery']>> {
	const cli = path.join(import.meta.dirname, '../../distribution/cli.js');
	const shell = await openShell(trial, 4, {cli, kubectl: tools.kubectl});
	const output = await shell.run(`helm-triage triage ${trial.namespace}/${application.name} -o json`, 0, 3);
	const {recommended} = JSON.parse(output) as Pick<Triage, 'recommended'>;
	const command = recommended?.command ?? null;
	if (command === null) {
		return {command, isRestored: false, detail: recommended?.title ?? ''};
	}

	const error = await shell.runConfirmed(command).then(() => '', String);
	const {state, detail} = await judge(application, trial.namespace);
	return {command, isRestored: state === 'working', detail: `${detail} ${error}`.trim()};
}
