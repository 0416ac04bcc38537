/** Packs and installs the project as a user would, always below a temporary folder. */
import {cp, readdir, readFile, rm, symlink, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';

/** Runs a program without the checkout's Node and tools, which `npm run` puts on PATH. */
export const runAsUser = execa({
	env: {
		PATH: process.env['PATH']
			?.split(path.delimiter)
			.filter(folder => !folder.includes('node_modules'))
			.join(path.delimiter),
		npm_config_prefer_offline: 'true',
	},
});

/** Copies the working tree as a fresh clone would have it, uncommitted changes included. */
export const copyProject = async (target: string): Promise<void> => {
	const names = new Set(await readdir('.')).difference(new Set(['.git', 'node_modules', 'distribution']));
	await Promise.all(names.values().map(async name => cp(name, path.join(target, name), {recursive: true})));
};

/** Packs a project, installs the tarball globally below a prefix, and returns the path of the command. */
export const installTarball = async (project: string, prefix: string): Promise<string> => {
	const {stdout: tarball} = await runAsUser('npm', ['pack', '--silent'], {cwd: project});
	await runAsUser('npm', ['install', '--global', '--offline', `--prefix=${prefix}`, path.join(project, tarball)]);
	return path.join(prefix, 'bin', 'helm-triage');
};

/** Installs the working tree below a folder, reusing its dependencies, and returns the path of the command. */
export const installWorkingTree = async (folder: string): Promise<string> => {
	const project = path.join(folder, 'project');
	await copyProject(project);
	await symlink(path.resolve('node_modules'), path.join(project, 'node_modules'));
	const command = await installTarball(project, path.join(folder, 'prefix'));
	await rm(project, {recursive: true});
	return command;
};

/** Installs the oldest Node that `engines` allows below a folder, and returns the path of its binary. */
export const installOldestNode = async (folder: string): Promise<string> => {
	const {engines} = JSON.parse(await readFile('package.json', 'utf8')) as {engines: {node: string}};
	const version = `${engines.node.replace('>=', '')}.0`;
	await writeFile(
		path.join(folder, 'package.json'),
		JSON.stringify({dependencies: {node: version}, allowScripts: {node: true}}),
	);
	await runAsUser('npm', ['install'], {cwd: folder});
	const node = path.join(folder, 'node_modules/.bin/node');
	const {stdout} = await runAsUser(node, ['--version']);
	if (stdout !== `v${version}`) {
		throw new Error(`Expected Node v${version}, but ${node} is ${stdout}.`);
	}

	return node;
};
