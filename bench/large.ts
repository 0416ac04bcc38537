/**
 * Compares commands with Helm 4 on a release with a 2 MB manifest, and `show values` with itself on a long history.
 * Usage: `npm run bench large [CRDS REVISIONS LONG]`.
 */
import process from 'node:process';
import {buildCliCommand, compare, deploy, formatUsage, measure, printTarget, withCluster} from './release/setup.ts';

const [crds = 3, revisions = 5, longHistory = 50] = process.argv.slice(2).map(Number);
const release = ['large', '--namespace=large'];
const cases = [
	['history', 'history', 1.5],
	['show values --redacted', 'get values', 1.5],
	['show manifest --redacted', 'get manifest', 3],
	['triage', 'status', 1.5],
] as const;

await withCluster(async cluster => {
	const {helm4} = cluster.programs;
	await deploy(cluster, 'large', {components: 17, crds}, revisions);
	const {bytes} = await measure(cluster, [helm4, 'get', 'manifest', ...release]);
	process.stdout.write(`${(bytes / 1e6).toFixed(1)} MB manifest, ${revisions} revisions\n`);
	for (const [command, helmCommand, limit] of cases) {
		const [ours, helm] = await compare(cluster, buildCliCommand(cluster, ...command.split(' '), ...release), [
			helm4,
			...helmCommand.split(' '),
			...release,
		]);
		process.stdout.write(`${command}: ${formatUsage(ours)}; helm ${helmCommand}: ${formatUsage(helm)}\n`);
		printTarget('wall time', ours.wall / helm.wall, limit);
		printTarget('peak memory', ours.memory, 200, ' MiB');
	}

	await deploy(cluster, 'long', {components: 17, crds}, longHistory);
	const showValues = (name: string) => buildCliCommand(cluster, 'show', `${name}/${name}`, 'values', '--redacted');
	const [long, short] = await compare(cluster, showValues('long'), showValues('large'));
	const helm = await measure(cluster, [helm4, 'get', 'values', 'long', '--namespace=long']);
	process.stdout.write(`show values, ${longHistory} revisions: ${formatUsage(long)}; Helm: ${formatUsage(helm)}\n`);
	printTarget(`wall time against ${revisions} revisions`, long.wall / short.wall, 2);
});
