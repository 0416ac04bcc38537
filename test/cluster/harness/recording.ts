/** Records an incident as a scenario: release records, live resources, API discovery and Helm's output. */
import {mkdir, rm, writeFile} from 'node:fs/promises';
import path from 'node:path';
import {stringify} from 'yaml';
import discovery from '../../../fixtures/discovery.json' with {type: 'json'};
import type {ServedKind} from '../../../source/kubernetes/types.ts';
import type {FullyRecordedKind} from '../../../source/offline/scenario.ts';
import type {Incident} from '../incidents/incident.ts';
import {getWidgetGroup} from '../incidents/setup.ts';
import {createStabilizer, recordingEndTime, type Stabilizer} from './stable.ts';
import type {Major, Trial} from './trial.ts';

export type Item = {
	kind: string;
	apiVersion: string;
	type?: string;
	metadata: {
		name: string;
		uid: string;
		resourceVersion: string;
		labels?: Record<string, string>;
		ownerReferences?: unknown[];
	};
	data?: Record<string, string>;
};

/** The built-in kinds, which all recordings share. */
export const sharedKinds: readonly ServedKind[] = discovery;

const isSharedKind = ({apiVersion, kind}: ServedKind): boolean =>
	sharedKinds.some(shared => shared.apiVersion === apiVersion && shared.kind === kind);

/** The namespaced resource types to record. */
export const liveKinds = [
	'deployments',
	'statefulsets',
	'replicasets',
	'pods',
	'jobs',
	'services',
	'configmaps',
	'secrets',
	'persistentvolumeclaims',
	'horizontalpodautoscalers',
	'poddisruptionbudgets',
	'resourcequotas',
	'roles',
	'rolebindings',
];

/** Returns null if any type could not be listed. */
const liveItems = async (trial: Trial, ...flags: readonly string[]): Promise<readonly Item[] | null> =>
	tryListItems(trial, [liveKinds.join(','), ...flags]);

/** Cluster-scoped resources are recorded if their name contains the test's namespace. */
const clusterScopedKinds = [
	'customresourcedefinitions',
	'validatingwebhookconfigurations',
	'validatingadmissionpolicies',
	'validatingadmissionpolicybindings',
	'persistentvolumes',
	'namespaces',
].join(',');

const tryListItems = async (trial: Trial, arguments_: readonly string[]): Promise<readonly Item[] | null> => {
	const {stdout, exitCode} = await trial.kubectl(['get', ...arguments_, '-o', 'json', '--show-managed-fields'], {
		mayFail: true,
	});
	return exitCode === 0 ? (JSON.parse(stdout) as {items: Item[]}).items : null;
};

const listItems = async (trial: Trial, arguments_: readonly string[]): Promise<readonly Item[]> =>
	(await tryListItems(trial, arguments_)) ?? [];

/** Returns the kinds that were listed completely, for `scenario.json`. */
export const listRecordedKinds = (
	kinds: readonly ServedKind[],
	namespaces: readonly string[],
	plurals = liveKinds,
): readonly FullyRecordedKind[] =>
	namespaces.length === 0
		? []
		: plurals
				.flatMap(wanted => kinds.filter(({plural}) => plural === wanted).slice(0, 1))
				.map(({apiVersion, kind}) => ({apiVersion, kind, namespaces}));

const isRecord = ({metadata: {labels}}: Item): boolean => labels?.['owner'] === 'helm';

/** Returns reproducible JSON, including the payload of a release record. */
export const stabilizeItem = (item: Item, stable: Stabilizer): string => {
	const payload = item.data?.['release'];
	const data =
		payload === undefined || !isRecord(item)
			? item.data
			: {
					...item.data,
					release: Buffer.from(stable.payload(Buffer.from(payload, 'base64').toString())).toString('base64'),
				};
	// Field managers matter only for resources that can be in a manifest.
	const isGenerated = ['Pod', 'ReplicaSet'].includes(item.kind) && item.metadata.ownerReferences !== undefined;
	const metadata = isGenerated ? {...item.metadata, managedFields: undefined} : item.metadata;
	return stable.text(JSON.stringify({...item, metadata, ...(data !== undefined && {data})}));
};

const shouldRecord = (item: Item): boolean => {
	const isOfEveryNamespace =
		item.metadata.name === 'kube-root-ca.crt' ||
		(item.kind === 'Secret' && item.type === 'kubernetes.io/service-account-token');
	return !isOfEveryNamespace && !isRecord(item);
};

/** Sorts by resourceVersion, so that identifiers are numbered in a stable order. */
const byAge = (one: Item, other: Item): number =>
	Number(one.metadata.resourceVersion) - Number(other.metadata.resourceVersion);

const breaksInListEntries = /\n\t{3,}|\n\t\t(?=\})/gv;

export type RecordingOptions = {
	readonly folder: string;
	readonly kinds: readonly ServedKind[];
	readonly serverTime: number;
	readonly versions: {readonly helm: string; readonly kubernetes: string};
};

/** Replaces `folder` with a new recording. */
export const writeRecording = async (
	trial: Trial,
	incident: Incident,
	major: Major,
	{folder, kinds, serverTime, versions}: RecordingOptions,
): Promise<void> => {
	const copy = `${trial.namespace}-copy`;
	const [records, listedHere, listedThere, custom, clusterScoped, events] = await Promise.all([
		listItems(trial, ['secrets', '-l', 'owner=helm']),
		liveItems(trial),
		liveItems(trial, `--namespace=${copy}`),
		listItems(trial, [`widgets.v1.${getWidgetGroup(trial)}`]),
		listItems(trial, [clusterScopedKinds]),
		listItems(trial, ['events', '--field-selector=type=Warning']),
	]);
	const [live, copies] = [listedHere ?? [], listedThere ?? []];
	const listed = listRecordedKinds(kinds, [
		...(listedHere === null ? [] : [trial.namespace]),
		...(listedThere === null ? [] : [copy]),
	]);
	const stable = createStabilizer(serverTime + incident.quietMinutes * 60_000, {[trial.namespace]: 'payments'});

	const document = (item: Item): string =>
		stringify(JSON.parse(stabilizeItem(item, stable)), {
			version: '1.1',
			lineWidth: 0,
			aliasDuplicateObjects: false,
		});

	const write = async (name: string, found: readonly Item[]): Promise<void> => {
		if (found.length > 0) {
			await writeFile(
				path.join(folder, name),
				found
					.toSorted(byAge)
					.map(item => document(item))
					.join('---\n'),
			);
		}
	};

	await rm(folder, {recursive: true, force: true});
	await mkdir(folder, {recursive: true});
	await write('records.yaml', [...records, ...copies.filter(item => isRecord(item))]);
	await write(
		'objects.yaml',
		[
			...live,
			...copies,
			...custom,
			...clusterScoped.filter(({metadata: {name}}) => name.includes(trial.namespace)),
		].filter(item => shouldRecord(item)),
	);
	await write('events.yaml', events);

	const runHelmJson = async (arguments_: readonly string[]): Promise<unknown> => {
		const {stdout, stderr, exitCode} = await trial.helm(major, arguments_, {mayFail: true});
		const text = stable.text(exitCode === 0 ? stdout : JSON.stringify({error: stderr.trim()}));
		return JSON.parse(text);
	};

	// Capture failures now, because the Helm commands below are not part of the incident.
	const refused = trial
		.refusals()
		.map(({command, exitCode, stderr}) => ({command: stable.text(command), exitCode, stderr: stable.text(stderr)}));
	const all = major === 3 ? ['--all'] : [];
	await writeFile(
		path.join(folder, 'scenario.json'),
		`${JSON.stringify(
			{
				name: `${incident.name}, Helm ${major}`,
				serverTime: new Date(recordingEndTime).toISOString().replace('.000', ''),
				context: 'trial',
				server: null,
				namespace: 'payments',
				clusterUid: '00000000-0000-4000-8000-000000000000',
				helmVersion: versions.helm,
				kubernetesVersion: versions.kubernetes,
				kindsFrom: '../../discovery.json',
				kinds: JSON.parse(stable.text(JSON.stringify(kinds.filter(kind => !isSharedKind(kind))))) as unknown,
				listed: JSON.parse(stable.text(JSON.stringify(listed))) as unknown,
			},
			undefined,
			'\t',
		).replaceAll(breaksInListEntries, '')}\n`,
	);
	await writeFile(
		path.join(folder, 'expected.json'),
		`${JSON.stringify(
			{
				row: incident.row,
				situation: incident.situation,
				release: incident.release,
				refused,
				helm: {
					major,
					history: await runHelmJson(['history', incident.release, '-o', 'json', '--max=1000']),
					list: await runHelmJson(['list', ...all, '-o', 'json']),
				},
			},
			undefined,
			'\t',
		)}\n`,
	);
	await writeFile(
		path.join(folder, 'story.md'),
		[
			`# ${incident.name}, Helm ${versions.helm}`,
			'',
			...incident.story.map((step, index) => `${index + 1}. ${step}`),
			'',
		].join('\n'),
	);
};
