/** Runs only what triage prints after a failed operation, then repeats the user's Helm command. */
import {describe, expect, it} from 'vitest';
import {openChartRelease} from './harness/chart-release.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {majors, type Trial} from './harness/trial.ts';

const workload = (kind: string, selector: string, labels: string, rest = '') =>
	`{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web}, spec: {${rest} selector: {matchLabels: {${selector}}}, ` +
	`template: {metadata: {labels: {${labels}}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: web, image: "registry.test/apps:1", command: [sleep, "9999"]}]}}}}`;
const both = 'app: web, tier: a';

const account = (annotations: string) =>
	`{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, annotations: {${annotations}}}}`;

const job = (annotations: string, image: string) =>
	`{apiVersion: batch/v1, kind: Job, metadata: {name: setup, annotations: {${annotations}}}, ` +
	`spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: "registry.test/apps:${image}"}]}}}}`;

/** A cluster-scoped kind in a group of this test's own. */
function defineRules(trial: Trial) {
	const group = `${trial.namespace}.example.test`;
	trial.atEnd(async () => trial.kubectl(['delete', `crd/rules.${group}`, '--ignore-not-found', '--wait=false']));
	return {
		name: `rules.${group}`,
		crd: (fields: string) =>
			`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: rules.${group}}, ` +
			`spec: {group: ${group}, scope: Cluster, names: {kind: Rule, plural: rules}, versions: [{name: v1, served: true, storage: true, ` +
			`schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {${fields}}}}}}}]}}`,
		rule: (spec: string) => `apiVersion: ${group}/v1\nkind: Rule\nmetadata: {name: main}\nspec: {${spec}}`,
	};
}

describe.each(majors)('recommendations with Helm %i', major => {
	const withRelease = (test: (release: ReturnType<typeof openChartRelease>) => Promise<void>) =>
		inTrial(async trial => test(openChartRelease(trial, major)));

	it.for([
		{
			change: 'a narrower selector',
			before: workload('Deployment', both, both),
			after: workload('Deployment', 'app: web', both),
			keepsPods: true,
		},
		...(isFullRun()
			? [
					{
						change: 'a new selector label',
						before: workload('Deployment', 'app: web', 'app: web'),
						after: workload('Deployment', both, both),
						keepsPods: false,
					},
					{
						change: 'a StatefulSet field',
						before: workload('StatefulSet', both, both, 'podManagementPolicy: OrderedReady,'),
						after: workload('StatefulSet', both, both, 'podManagementPolicy: Parallel,'),
						keepsPods: true,
					},
				]
			: []),
	])('recreates a workload after $change', async ({before, after, keepsPods}) =>
		withRelease(async ({deploy, follow, get, run}) => {
			await deploy([before], '--wait');
			const pod = await get('pods', '-o=jsonpath={.items[0].metadata.uid}');
			await expect(deploy([after])).rejects.toThrow('is invalid');
			const preview = await run(
				'upgrade',
				'web',
				`--recreate=${/kind: (\w+)/v.exec(after)![1]}/web`,
				'--dry-run',
			);
			expect(preview.stdout).toMatch(/Deletes +\w+\/web/v);
			expect(await follow()).toContain('--recreate=');
			const running = await get('pods', '-o=jsonpath={.items[*].metadata.uid}');
			expect(running.includes(pod)).toBe(keepsPods);
			await deploy([after]);
		})(),
	);

	describe.runIf(isFullRun())('other failures', () => {
		it(
			'reverts the edit of one resource, and leaves no conflict behind',
			withRelease(async ({trial, deploy, follow, get}) => {
				const web = workload('Deployment', both, both);
				await deploy([web]);
				await trial.kubectl(['patch', 'configmap/settings', '--patch={"data": {"build": "hotfix"}}']);
				await trial.kubectl(['set', 'image', 'deployment/web', 'web=registry.test/apps:2']);
				await follow('Revert the edit of ConfigMap/settings');
				expect(await get('configmap/settings', 'deployment/web', '-o=jsonpath={..build} {..image}')).toBe(
					'1 registry.test/apps:2',
				);
				await follow('Revert the edit of Deployment/web');
				expect(await get('deployment/web', '-o=jsonpath={..image}')).toBe('registry.test/apps:1');
				await deploy([web.replace('apps:1', 'apps:2')]);
			}),
		);

		it(
			'recreates a workload in a rollback',
			withRelease(async ({deploy, act, get, run, trial}) => {
				await deploy([workload('Deployment', both, both)], '--wait');
				await trial.kubectl(['delete', 'deployment/web', '--cascade=orphan']);
				await deploy([workload('Deployment', 'app: web', both)], '--wait');
				const pods = await get('pods', '-o=jsonpath={.items[*].metadata.uid}');
				expect(await run('rollback', 'web', '1', '--dry-run')).toMatchObject({
					code: 3,
					stdout: expect.stringContaining('--recreate=deployment/web') as string,
				});
				await act('rollback', 'web', '1', '--recreate=deployment/web');
				expect(await get('deployment/web', '-o=jsonpath={.spec.selector.matchLabels.tier}')).toBe('a');
				expect(await get('pods', '-o=jsonpath={.items[*].metadata.uid}')).toBe(pods);
			}),
		);

		it(
			'gets an immutable change through after --atomic has rolled it back',
			withRelease(async ({deploy, follow, get}) => {
				await deploy([job('', '1')]);
				await expect(deploy([job('', '2')], '--atomic', '--timeout=2m')).rejects.toThrow('rolled back');
				await follow('Recreate Job/setup and apply revision 2 again');
				expect(await get('job/setup', '-o=jsonpath={..image}')).toBe('registry.test/apps:2');
				await deploy([job('', '2')]);
			}),
		);

		it.runIf(major === 4)(
			'takes a field from a controller',
			withRelease(async ({trial, deploy, follow, get}) => {
				const web = workload('Deployment', both, both);
				await deploy([web]);
				await trial.kubectl(['set', 'image', 'deployment/web', 'web=other:1', '--field-manager=image-updater']);
				await expect(deploy([web])).rejects.toThrow('conflict');
				await follow('Take the field from image-updater');
				expect(await get('deployment/web', '-o=jsonpath={..image}')).toBe('registry.test/apps:1');
				await deploy([web]);
			}),
		);

		it(
			'creates a new CRD and upgrades in one plan, but skips that of a disabled subchart',
			withRelease(async ({trial, deploy, write, directory, run, act, get}) => {
				const {name, crd, rule} = defineRules(trial);
				await deploy([]);
				await write('crds/rules.yaml', crd('size: {type: integer}'));
				const templates = [rule('size: {{ .Values.build }}')];
				await expect(deploy(templates)).rejects.toThrow('no matches for kind');
				await write(
					'Chart.yaml',
					'{apiVersion: v2, name: web, version: 1.0.0, dependencies: [{name: extra, version: 1.0.0, condition: withExtra}]}',
				);
				await write('charts/extra/Chart.yaml', '{apiVersion: v2, name: extra, version: 1.0.0}');
				await write(
					'charts/extra/crds/other.yaml',
					crd('').replaceAll('rules', 'others').replace('Rule', 'Other'),
				);
				const line = ['upgrade', 'web', `--chart=${directory}`, '--set=build=7,withExtra=false'];
				expect(await run(...line, '--dry-run')).toMatchObject({
					stderr: expect.stringContaining('add --apply-crds') as string,
				});
				const {stdout} = await run(...line, '--apply-crds', '--dry-run', '--full');
				expect(stdout).toContain(`Rule.${trial.namespace}.example.test/main`);
				expect(stdout).not.toContain('others');
				expect(await get(`crd/${name}`)).toBe('');
				expect(await act(...line, '--apply-crds')).toContain('Healthy');
				expect(await get(`${name}/main`, '-o=jsonpath={.spec.size}')).toBe('7');
				await deploy(templates, '--set=withExtra=false');
			}),
		);

		it(
			'updates an outdated CRD and retries, but blocks one that would prune data',
			withRelease(async ({trial, deploy, write, directory, follow, json, get}) => {
				const {name, crd, rule} = defineRules(trial);
				await write('crds/rules.yaml', crd('mode: {type: string, enum: [slow]}'));
				await deploy([rule('mode: slow')]);
				await write('crds/rules.yaml', crd('mode: {type: string, enum: [slow, fast]}, size: {type: integer}'));
				const templates = [rule('mode: fast, size: 2')];
				await expect(deploy(templates)).rejects.toThrow();
				expect(await follow()).toContain('--apply-crds');
				expect(await get(`${name}/main`, '-o=jsonpath={.spec}')).toBe('{"mode":"fast","size":2}');
				await deploy(templates);

				await write('crds/rules.yaml', crd('mode: {type: string}'));
				expect(await json('upgrade', 'web', `--chart=${directory}`, '--apply-crds', '--dry-run')).toMatchObject(
					{plan: {reasons: [{code: 'prunes-fields'}]}},
				);
			}),
		);

		it(
			'adopts and replaces former hooks in the plan of the upgrade',
			withRelease(async ({deploy, directory, json, act, get}) => {
				const hook = 'helm.sh/hook: pre-install';
				await deploy([account(hook), job(hook, '1')]);
				const uid = await get('serviceaccount/runner', '-o=jsonpath={.metadata.uid}');
				const templates = [account(''), job('', '2')];
				await expect(deploy(templates)).rejects.toThrow('cannot be imported');
				const line = ['upgrade', 'web', `--chart=${directory}`];
				// Each blocker names the flag that lifts it.
				for (const expected of [['--adopt', '--adopt'], ['--recreate']]) {
					const {plan} = await json<{plan: {reasons: Array<{message: string}>}}>(...line, '--dry-run');
					const flags = plan.reasons.flatMap(
						({message}) => /--(?:adopt|recreate)=\S+(?=\.)/v.exec(message) ?? [],
					);
					const added = flags.filter(flag => flag.startsWith(expected[0]!));
					expect(added, JSON.stringify(plan.reasons)).toHaveLength(expected.length);
					line.push(...added);
				}

				await act(...line);
				expect(await get('serviceaccount/runner', '-o=jsonpath={.metadata.uid}')).toBe(uid);
				expect(await get('job/setup', '-o=jsonpath={..image}')).toBe('registry.test/apps:2');
				await deploy(templates);
			}),
		);

		it(
			'adopts what kubectl created without a conflict, but nothing of another release',
			withRelease(async ({trial, deploy, directory, json, act, get}) => {
				const config = '{apiVersion: v1, kind: ConfigMap, metadata: {name: extra}, data: {mode: chart}}';
				await deploy([]);
				await trial.kubectl(['create', 'configmap', 'extra', '--from-literal=mode=manual']);
				await expect(deploy([config])).rejects.toThrow('cannot be imported');
				const line = ['upgrade', 'web', `--chart=${directory}`, '--adopt=configmap/extra'];
				await act(...line, '--acknowledge=loses-values');
				expect(await get('configmap/extra', '-o=jsonpath={.data.mode}')).toBe('chart');
				expect(await json('upgrade', 'other', '--install', ...line.slice(2), '--dry-run')).toMatchObject({
					plan: {
						reasons: expect.arrayContaining([
							expect.objectContaining({code: 'owned-by-release'}),
						]) as unknown,
					},
				});
			}),
		);

		it(
			'adopts a hook that became a regular resource',
			withRelease(async ({deploy, act, run}) => {
				await deploy([account('helm.sh/hook: pre-install')]);
				await expect(deploy([account('')])).rejects.toThrow('cannot be imported');
				await act('adopt', 'web', 'serviceaccount/runner');
				expect(await run('triage', 'web')).toMatchObject({code: 0});
				await deploy([account('')]);
			}),
		);
	});
});
