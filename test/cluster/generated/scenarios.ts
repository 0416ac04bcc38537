/** The families of cases. Each installs a random chart, changes something and runs one action. */
import {isDeepStrictEqual} from 'node:util';
import {withoutBookkeeping} from './differences.ts';
import {createResource, kinds, listImmutableMutations, listMutations, type Kind} from './kinds.ts';
import {mutate, oneOf, type Mutation} from './mutations.ts';
import {getLabel, setAt, type Resource} from './objects.ts';
import {checkRevert, predictRevert} from './oracle.ts';
import {isWorkload, type Snapshot} from './snapshot.ts';
import type {ActionResult, Chart, Stage} from './stage.ts';

const workloadKinds: readonly Kind[] = ['Deployment', 'StatefulSet', 'DaemonSet'];
const allKinds = Object.keys(kinds) as readonly Kind[];
const builtInKinds = allKinds.filter(kind => !['Widget', 'CustomResourceDefinition'].includes(kind));

/** Those with immutable fields, or with something that the cluster sets or attaches. */
const recreatedKinds: readonly Kind[] = [
	...workloadKinds,
	...workloadKinds,
	'Service',
	'Service',
	'Secret',
	'Job',
	'RoleBinding',
	'ServiceAccount',
	'ConfigMap',
	'PersistentVolumeClaim',
];

/** Acknowledging an announced loss lets the plan run, so that the announcement can be checked. */
const harms = [
	'deletes-data',
	'deletes-data-absent',
	'prunes-fields',
	'reduces-availability',
	'loses-claim',
	'loses-kind',
	'loses-values',
];

/** Keeps the password across upgrades, as many charts do. */
const generatedPassword =
	'{{ dig `data` `password` (randAlphaNum 16 | b64enc) (lookup `v1` `Secret` .Release.Namespace `web`) }}';

const find = (snapshot: Snapshot, resource: Resource): Resource =>
	snapshot.values().find(object => getLabel(object) === getLabel(resource))!;

/** Returns a function that applies random mutations and logs them under `source`. */
const changeIn =
	(source: string) =>
	({random, log}: Stage, resource: Resource, mutations: readonly Mutation[], count: number): void => {
		log.push(...mutate(resource, mutations, count, random).map(text => `${source} ${getLabel(resource)}: ${text}`));
	};

const changeFirstRevision = changeIn('revision 1');
const changeSecondRevision = changeIn('revision 2');
const editLive = changeIn('edit');

/** The first template is of the first given kind. A few random kinds are added. */
function generateChart(stage: Stage, required: readonly Kind[], optional: readonly Kind[] = allKinds): Chart {
	const {random, group} = stage;
	const chosen = new Set([
		...required,
		...(random.chance(0.6) ? [random.pick(workloadKinds)] : []),
		random.pick(optional),
		random.pick(optional),
	]);
	// Helm cannot install a CRD from templates/ together with its resources.
	const crds = chosen.has('Widget') ? [createResource('CustomResourceDefinition', group)] : [];
	const templates = [...chosen]
		.filter(kind => kind !== 'CustomResourceDefinition' || crds.length === 0)
		.map(kind => createResource(kind, group));
	for (const resource of templates.filter(({kind}) => kind !== 'CustomResourceDefinition')) {
		changeFirstRevision(stage, resource, listMutations(resource), random.below(4));
		if (resource.kind === 'Secret') {
			changeFirstRevision(stage, resource, [oneOf('data.password', generatedPassword)], random.below(2));
		}
	}

	return {templates, crds};
}

/** Changes, drops and adds resources. Those in `spared` are never dropped. */
function changeChart(stage: Stage, chart: Chart, spared: readonly Resource[] = []): Chart {
	const {random, group, log} = stage;
	const templates: Resource[] = [];
	for (const original of chart.templates) {
		if (!spared.includes(original) && random.chance(0.15)) {
			log.push(`revision 2 drops ${getLabel(original)}`);
			continue;
		}

		const resource = structuredClone(original);
		changeSecondRevision(stage, resource, listMutations(resource), random.below(4));
		templates.push(resource);
	}

	const kind = random.pick(builtInKinds);
	if (random.chance(0.3) && !chart.templates.some(resource => resource.kind === kind)) {
		log.push(`revision 2 adds ${kind}/web`);
		templates.push(createResource(kind, group));
	}

	return {templates, crds: structuredClone(chart.crds)};
}

/** An object outside the chart that is lost, or loses fields, together with a resource of the chart. */
function createDependent({group}: Stage, {apiVersion, kind, metadata: {name, uid}}: Resource): Resource {
	if (kind === 'CustomResourceDefinition') {
		const spec = {size: 3, color: 'blue', limits: {rate: 10, burst: 20}};
		return {apiVersion: `${group}/v1`, kind: 'Widget', metadata: {name: 'other'}, spec};
	}

	if (kind === 'ServiceAccount') {
		const metadata = {name: 'token', annotations: {'kubernetes.io/service-account.name': name}};
		return {apiVersion: 'v1', kind: 'Secret', type: 'kubernetes.io/service-account-token', metadata};
	}

	const metadata = {name: `${kind.toLowerCase()}-state`, ownerReferences: [{apiVersion, kind, name, uid: uid!}]};
	return {apiVersion: 'v1', kind: 'ConfigMap', metadata, data: {state: 'saved'}};
}

/** Installs the chart, then does what operators and controllers do: scaling, and creating dependents. */
async function installAndUse(stage: Stage, chart: Chart): Promise<Snapshot> {
	const {random} = stage;
	await stage.install(chart);
	const installed = await stage.read();
	const live = [...chart.crds, ...chart.templates].map(resource => find(installed, resource));
	// The garbage collector takes up to 30 s to learn of a new kind, so no Widget owns anything.
	const owners = live.filter(
		({kind}) =>
			['CustomResourceDefinition', 'ServiceAccount'].includes(kind) || (kind !== 'Widget' && random.chance(0.15)),
	);
	if (owners.length > 0) {
		await stage.create(owners.map(owner => createDependent(stage, owner)));
	}

	const scaled = live.filter(object => isWorkload(object) && object.kind !== 'DaemonSet' && random.chance(0.3));
	for (const workload of scaled) {
		editLive(stage, workload, [oneOf('spec.replicas', 2, 3)], 1);
	}

	if (scaled.length > 0) {
		await stage.replace(scaled);
	}

	return owners.length + scaled.length > 0 ? stage.read() : installed;
}

const listApplyFlags = ({random}: Stage): readonly string[] => [
	'--wait=hookOnly',
	...(random.chance(0.85) ? harms.map(code => `--acknowledge=${code}`) : []),
];

async function upgradeTo(stage: Stage, chart: Chart, before: Snapshot, ...flags: string[]): Promise<ActionResult> {
	await stage.write(chart);
	return stage.act(before, ['upgrade', 'web', `--chart=${stage.directory}`, ...flags, ...listApplyFlags(stage)]);
}

async function rollBackFrom(stage: Stage, chart: Chart, ...flags: string[]): Promise<ActionResult> {
	await stage.upgradeWithHelm(chart);
	return stage.act(await stage.read(), ['rollback', 'web', '1', ...flags, ...listApplyFlags(stage)]);
}

async function revert(stage: Stage): Promise<ActionResult> {
	const {random} = stage;
	const chart = generateChart(stage, []);
	await stage.install(chart);
	const installed = await stage.read();
	const manifests = chart.templates.filter((_, index) => index === 0 || random.chance(0.6));
	const listReverts = (snapshot: Snapshot) =>
		manifests
			.map(manifest => ({manifest, edited: find(snapshot, manifest)}))
			.map(({manifest, edited}) => ({
				edited,
				expected: predictRevert(manifest, find(installed, manifest), edited),
			}))
			.filter(({edited, expected}) => !isDeepStrictEqual(withoutBookkeeping(edited), expected));

	let before = installed;
	// Edits can cancel each other out, or be of the sort that a revert keeps.
	while (listReverts(before).length === 0) {
		const objects = manifests.map(manifest => structuredClone(find(installed, manifest)));
		for (const object of objects) {
			editLive(stage, object, listMutations(object), 1 + random.below(3));
		}

		await stage.replace(objects);
		before = await stage.read();
	}

	const reverts = listReverts(before);
	const result = await stage.act(before, [
		'repair',
		'web',
		'--fix=drift',
		...reverts.map(({edited}) => `--object=${getLabel(edited)}`),
		...harms.map(code => `--acknowledge=${code}`),
	]);
	const remaining =
		result.plan.verdict === 'go'
			? reverts.flatMap(({expected, edited}) => checkRevert(expected, edited, find(result.after, edited)))
			: [];
	return {...result, violations: [...result.violations, ...remaining]};
}

async function upgrade(stage: Stage): Promise<ActionResult> {
	const chart = generateChart(stage, []);
	const before = await installAndUse(stage, chart);
	const next = changeChart(stage, chart);
	// Without --recreate, such a change has to block the plan.
	const immutable = next.templates.find(resource => listImmutableMutations(resource).length > 0);
	if (immutable !== undefined && stage.random.chance(0.1)) {
		changeSecondRevision(stage, immutable, listImmutableMutations(immutable), 1);
	}

	return upgradeTo(stage, next, before);
}

async function rollback(stage: Stage): Promise<ActionResult> {
	const chart = generateChart(stage, []);
	await installAndUse(stage, chart);
	return rollBackFrom(stage, changeChart(stage, chart));
}

async function recreate(stage: Stage): Promise<ActionResult> {
	const {random} = stage;
	const chart = generateChart(stage, [random.pick(recreatedKinds)], builtInKinds);
	const original = chart.templates[0]!;
	if (original.kind === 'Service') {
		changeFirstRevision(stage, original, [oneOf('spec.type', 'NodePort')], random.below(2));
	}

	if (original.kind === 'ConfigMap') {
		setAt(original, 'immutable', true);
	}

	const before = await installAndUse(stage, chart);
	const next = changeChart(stage, chart, [original]);
	const target = next.templates[0]!;
	// A user may also recreate a resource that Helm could have patched.
	if (listImmutableMutations(target).length > 0 && random.chance(0.75)) {
		changeSecondRevision(stage, target, listImmutableMutations(target), 1);
	}

	const flag = `--recreate=${getLabel(target)}`;
	if (random.chance(0.7)) {
		return upgradeTo(stage, next, before, flag);
	}

	await stage.delete(target);
	await stage.read();
	return rollBackFrom(stage, next, flag);
}

async function changeCrd(stage: Stage): Promise<ActionResult> {
	const {random} = stage;
	const isTemplate = random.chance(0.5);
	const chart = generateChart(stage, [isTemplate ? 'CustomResourceDefinition' : 'Widget'], builtInKinds);
	const before = await installAndUse(stage, chart);
	const next = changeChart(stage, chart);
	const crd = [...next.crds, ...next.templates].find(({kind}) => kind === 'CustomResourceDefinition');
	if (crd !== undefined) {
		changeSecondRevision(stage, crd, kinds.CustomResourceDefinition.mutations, 1 + random.below(2));
	}

	if (!isTemplate) {
		return upgradeTo(stage, next, before, '--apply-crds');
	}

	return random.chance(0.7) ? upgradeTo(stage, next, before) : rollBackFrom(stage, next);
}

export const scenarios = {revert, upgrade, recreate, rollback, crds: changeCrd};
