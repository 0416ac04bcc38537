/**
 * Measures triage with ten times the revisions and ten times the resources. Usage: `npm run bench scaling [REVISIONS
 * COMPONENTS CRDS]`, which describe the base release.
 */
import process from 'node:process';
import {buildCliCommand, compare, deploy, formatUsage, printTarget, withCluster} from './release/setup.ts';

const [revisions = 3, components = 7, crds = 0] = process.argv.slice(2).map(Number);

await withCluster(async cluster => {
	const triage = (name: string) => buildCliCommand(cluster, 'triage', `${name}/${name}`);
	await deploy(cluster, 'base', {components, crds}, revisions);
	await deploy(cluster, 'long', {components, crds}, revisions * 10);
	const [short, long] = await compare(cluster, triage('base'), triage('long'));
	process.stdout.write(`${revisions} revisions: ${formatUsage(short)}; ten times as many: ${formatUsage(long)}\n`);
	printTarget('wall time', long.wall / short.wall, 1.5);

	await deploy(cluster, 'wide', {components: components * 10, crds}, revisions);
	const [narrow, wide] = await compare(cluster, triage('base'), triage('wide'));
	process.stdout.write(
		`${components * 3} resources: ${formatUsage(narrow)}; ten times as many: ${formatUsage(wide)}\n`,
	);
	printTarget('wall time', wide.wall / narrow.wall, 10);
	printTarget('peak memory', wide.memory / narrow.memory, 10);
});
