/** Runs only what triage prints after a failed operation, then repeats the user's Helm command. */
import {describe, expect, it} from 'vitest';
import {openChartRelease} from './harness/chart-release.ts';
import {inTrial, isFullRun} from './harness/start-trial.ts';
import {majors} from './harness/trial.ts';

const workload = (kind: string, selector: string, labels: string, rest = '') =>
	`{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web}, spec: {${rest} selector: {matchLabels: {${selector}}}, ` +
	`template: {metadata: {labels: {${labels}}}, spec: {terminationGracePeriodSeconds: 0, containers: [{name: web, image: "registry.test/apps:1", command: [sleep, "9999"]}]}}}}`;
const both = 'app: web, tier: a';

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
			'adopts a hook that became a regular resource',
			withRelease(async ({deploy, act, run}) => {
				const account = (annotations: string) =>
					`{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner, annotations: {${annotations}}}}`;
				await deploy([account('helm.sh/hook: pre-install')]);
				await expect(deploy([account('')])).rejects.toThrow('cannot be imported');
				await act('adopt', 'web', 'serviceaccount/runner');
				expect(await run('triage', 'web')).toMatchObject({code: 0});
				await deploy([account('')]);
			}),
		);
	});
});
