/** The release of one case, and the operations that its scenario is made of. Each is logged for the failure message. */
import {stringify} from 'yaml';
import {openChartRelease} from '../harness/chart-release.ts';
import type {Major, Trial} from '../harness/trial.ts';
import {getLabel, type Resource} from './objects.ts';
import {checkPrediction, checkUnchanged, type PrintedPlan, type Violation} from './oracle.ts';
import type {Random} from './random.ts';
import {openNamespaceReader, type Snapshot} from './snapshot.ts';

/** `crds` are the files in `crds/`. */
export type Chart = {templates: Resource[]; crds: Resource[]};

export type ActionResult = {
	readonly plan: PrintedPlan;
	readonly after: Snapshot;
	readonly violations: readonly Violation[];
};

export type Stage = Awaited<ReturnType<typeof openStage>>;

const toYaml = (resources: readonly Resource[]): string =>
	resources
		.map(resource => stringify(resource, {version: '1.1', lineWidth: 0, aliasDuplicateObjects: false}))
		.join('---\n');

export async function openStage(trial: Trial, major: Major, random: Random, log: string[]) {
	const release = openChartRelease(trial, major);
	const group = `${trial.namespace}.example.test`;
	const read = await openNamespaceReader(trial, group);
	const kubectl = async (verb: string, objects: readonly Resource[]): Promise<void> => {
		const input = JSON.stringify({apiVersion: 'v1', kind: 'List', items: objects});
		await trial.kubectl([verb, '--validate=false', '--filename=-'], {input});
	};

	const write = async ({templates, crds}: Chart): Promise<void> => {
		await release.write('templates/generated.yaml', toYaml(templates));
		if (crds.length > 0) {
			await release.write('crds/generated.yaml', toYaml(crds));
		}
	};

	return {
		random,
		group,
		log,
		read,
		write,
		directory: release.directory,
		async install(chart: Chart): Promise<void> {
			const resources = [...chart.crds, ...chart.templates];
			log.push(`install ${resources.map(resource => getLabel(resource)).join(', ')}`);
			if (resources.some(({kind}) => kind === 'CustomResourceDefinition')) {
				trial.atEnd(async () =>
					trial.kubectl(['delete', 'crd', `widgets.${group}`, '--ignore-not-found', '--wait=false']),
				);
			}

			await write(chart);
			await release.deploy([], '--disable-openapi-validation');
		},
		/** A failed revision is as good a start for a rollback as a deployed one. */
		async upgradeWithHelm(chart: Chart): Promise<void> {
			await write(chart);
			const {exitCode, stderr} = await trial.helm(
				major,
				['upgrade', 'web', release.directory, '--disable-openapi-validation'],
				{mayFail: true},
			);
			log.push(exitCode === 0 ? 'helm upgrade' : `helm upgrade, which failed: ${stderr}`);
		},
		async create(objects: readonly Resource[]): Promise<void> {
			log.push(`kubectl create ${objects.map(object => getLabel(object)).join(' ')}`);
			await kubectl('create', objects);
		},
		/** Leaves out the resourceVersion, which a status update may have changed. */
		async replace(objects: readonly Resource[]): Promise<void> {
			await kubectl(
				'replace',
				objects.map(object => ({...object, metadata: {...object.metadata, resourceVersion: undefined}})),
			);
		},
		async delete(object: Resource): Promise<void> {
			log.push(`kubectl delete ${getLabel(object)}`);
			await trial.kubectl(['delete', getLabel(object)]);
		},
		/** Plans the action, confirms it whatever the verdict, and compares the cluster with the plan. */
		async act(before: Snapshot, line: readonly string[]): Promise<ActionResult> {
			log.push(`helm-triage ${line.join(' ')}`);
			const {plan} = await release.json<{plan: PrintedPlan}>(...line, '--dry-run');
			const {code, stderr} = await release.run(
				...line,
				'--confirm=web',
				`--digest=${plan.digest}`,
				'--watch-for=0',
				'--output=json',
			);
			// A custom resource loses the fields that its storage version lacks only at its next write.
			const widgets = [...before.values()].filter(({kind}) => kind === 'Widget');
			if (
				plan.verdict === 'go' &&
				widgets.length > 0 &&
				plan.objects.some(({address}) => address.startsWith('CustomResourceDefinition'))
			) {
				const names = widgets.map(({metadata}) => metadata.name);
				await trial.kubectl(['patch', `widgets.v1.${group}`, ...names, '--type=merge', '--patch={}'], {
					mayFail: true,
				});
			}

			const after = await read();
			if (code !== (plan.verdict === 'go' ? 0 : 3)) {
				const detail = `the verdict was ${plan.verdict}, but the exit code ${code}: ${stderr.slice(-1000)}`;
				return {plan, after, violations: [{code: 'rejected', address: 'web', detail}]};
			}

			const violations =
				plan.verdict === 'go' ? checkPrediction(plan, before, after) : checkUnchanged(before, after);
			return {plan, after, violations};
		},
	};
}
