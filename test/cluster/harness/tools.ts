/** Finds the binaries for the cluster tests, and installs or builds missing ones into a cache outside the repository. */
import {createHash} from 'node:crypto';
import {access, constants, readFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {buildTool, modulesFolder, requireGo} from './build-tool.ts';
import {installKubernetes, requireMicromamba} from './install-kubernetes.ts';
import {tools, type Programs, type Tool, type ToolId} from './tool-list.ts';

const cacheRoot = (): string =>
	path.join(process.env['XDG_CACHE_HOME'] ?? path.join(os.homedir(), '.cache'), 'helm-triage', 'cluster');

const isExecutable = async (file: string): Promise<boolean> =>
	access(file, constants.X_OK)
		.then(() => true)
		.catch(() => false);

/** The cache key includes go.mod and go.sum, so a binary is rebuilt only when its pins change. */
const cachedPath = async (tool: Tool): Promise<string> => {
	if (tool.isPackaged === true) {
		return path.join(cacheRoot(), `kubernetes-${tool.version}-${process.platform}-${process.arch}`, tool.file);
	}

	const hash = createHash('sha256');
	for (const name of ['go.mod', 'go.sum']) {
		hash.update(await readFile(path.join(modulesFolder, tool.module, name)));
	}

	hash.update(`${tool.package}\n${tool.stamp}\n${process.platform}-${process.arch}`);
	return path.join(cacheRoot(), `${tool.id}-${hash.digest('hex').slice(0, 16)}`, tool.file);
};

const versionPartCounts = {major: 1, minor: 2, patch: 3} as const;

/** Whether the first version number in `text` is close enough to the pinned version. */
export const isCompatibleVersion = ({version, alike}: Pick<Tool, 'version' | 'alike'>, text: string): boolean => {
	const match = /\b(?<numbers>\d+(?:\.\d+){2})(?<rest>[\w\-.]*)/v.exec(text.replaceAll('v', ' '))?.groups;
	const first = (numbers: string): string => numbers.split('.').slice(0, versionPartCounts[alike]).join('.');
	return (
		match !== undefined && !match['rest']!.startsWith('-') && first(match['numbers']!) === first(version.slice(1))
	);
};

const findInstalled = async (tool: Tool): Promise<string | undefined> => {
	const directories = [process.env['KUBEBUILDER_ASSETS'], ...(process.env['PATH'] ?? '').split(path.delimiter)];
	for (const directory of new Set(directories)) {
		const file = path.join(directory ?? '', tool.file);
		if (directory === undefined || directory === '' || !(await isExecutable(file))) {
			continue;
		}

		const {stdout, stderr} = await execa(file, tool.ask, {reject: false, timeout: 10_000});
		if (isCompatibleVersion(tool, `${stdout}\n${stderr}`)) {
			return file;
		}
	}

	return undefined;
};

/** Prefers the cached build, which has exactly the pinned version. */
const findBinary = async (tool: Tool, cached: string): Promise<string | undefined> =>
	(await isExecutable(cached)) ? cached : findInstalled(tool);

/** Returns the path of an optional tool, if it is available. */
export const findTool = async (tool: Tool): Promise<string | undefined> => findBinary(tool, await cachedPath(tool));

/** Builds an optional tool unless it is already available. */
export const ensureTool = async (tool: Tool): Promise<void> => {
	if ((await findTool(tool)) !== undefined) {
		return;
	}

	await requireGo([tool.id]);
	await buildTool(tool, await cachedPath(tool));
};

/** The only binaries needed with an external cluster. */
export const clientTools: readonly ToolId[] = ['helm3', 'helm4', 'kubectl'];

/**
 * Returns the path of every binary and installs or builds any `wanted` ones that are missing. Other paths may not
 * exist. Throws if Go or micromamba is needed and unavailable, or fails.
 */
export const ensureTools = async (
	log: (line: string) => void,
	wanted: readonly ToolId[] = tools.map(({id}) => id),
): Promise<Programs> => {
	const paths: Partial<Record<ToolId, string>> = {};
	const missing: Array<{readonly tool: Tool; readonly target: string}> = [];
	for (const tool of tools) {
		const cached = await cachedPath(tool);
		const found = wanted.includes(tool.id) ? await findBinary(tool, cached) : cached;
		paths[tool.id] = found ?? cached;
		if (found === undefined) {
			missing.push({tool, target: cached});
		} else if (found !== cached) {
			log(`${tool.id}: ${found}`);
		}
	}

	const toBuild = missing.filter(({tool}) => tool.isPackaged !== true);
	if (toBuild.length > 0) {
		await requireGo(toBuild.map(({tool}) => tool.id));
	}

	const toInstall = missing.filter(({tool}) => tool.isPackaged === true);
	if (toInstall[0] !== undefined) {
		await requireMicromamba(toInstall.map(({tool}) => tool.id));
		log(`installing Kubernetes ${toInstall[0].tool.version} from conda-forge …`);
		await installKubernetes(toInstall[0].tool.version, path.dirname(toInstall[0].target));
	}

	for (const [index, {tool, target}] of toBuild.entries()) {
		const step = `${index + 1}/${toBuild.length}`;
		log(`${step} building ${tool.id} ${tool.version} …`);
		const start = performance.now();
		await buildTool(tool, target);
		log(`${step} built ${tool.id} in ${Math.round((performance.now() - start) / 1000)} s`);
	}

	return paths as Programs;
};
