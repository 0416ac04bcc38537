import {accessSync, constants, statSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {fail, ok, type Result} from '../shared/result.ts';

type Environment = Readonly<Record<string, string | undefined>>;

export type HelmLocation = {
	/** The absolute path. */
	readonly file: string;
	/** The name to display: the command name if it was found in PATH, otherwise the path. */
	readonly shown: string;
};

const isExecutable = (file: string): boolean => {
	try {
		accessSync(file, constants.X_OK);
		return statSync(file).isFile();
	} catch {
		return false;
	}
};

const listExecutableNames = (file: string, platform: NodeJS.Platform): string[] =>
	platform === 'win32' ? [`${file}.exe`, file] : [file];

const findInPath = (name: string, environment: Environment, platform: NodeJS.Platform): string | null =>
	(environment['PATH'] ?? environment['Path'] ?? '')
		.split(path.delimiter)
		.filter(folder => folder !== '')
		.flatMap(folder => listExecutableNames(path.resolve(folder, name), platform))
		.find(file => isExecutable(file)) ?? null;

/** Like a shell, looks up a name without a slash in PATH and resolves anything else against the working directory. */
const resolveExecutable = (name: string, environment: Environment, platform: NodeJS.Platform): HelmLocation | null => {
	if (!name.includes('/') && !name.includes(path.sep)) {
		const file = findInPath(name, environment, platform);
		return file === null ? null : {file, shown: name};
	}

	const file = listExecutableNames(path.resolve(name), platform).find(candidate => isExecutable(candidate));
	return file === undefined ? null : {file, shown: file};
};

/**
 * Finds Helm from `--helm`, then `HELM_BIN`, then PATH. For plugins, Helm sets `HELM_BIN` to its argv[0], which may be
 * a relative path or a bare name.
 * Errors: `helm-missing`. An invalid `--helm` never falls back to another binary.
 */
export const locateHelm = (
	flag: string | null,
	environment: Environment,
	platform: NodeJS.Platform = process.platform,
): Result<HelmLocation> => {
	if (flag !== null) {
		const binary = resolveExecutable(flag, environment, platform);
		return binary === null
			? fail(
					'helm-missing',
					`--helm: ${flag} was not found or is not executable.`,
					'Pass the path of a Helm binary, or omit --helm to use the one in PATH.',
				)
			: ok(binary);
	}

	const helmBin = environment['HELM_BIN'] ?? '';
	const found =
		(helmBin === '' ? null : resolveExecutable(helmBin, environment, platform)) ??
		resolveExecutable('helm', environment, platform);
	return found === null
		? fail(
				'helm-missing',
				'Helm was not found in PATH.',
				'Install Helm 3.14 or newer, or Helm 4, or pass --helm PATH. Inspecting and diagnosing releases works without Helm.',
			)
		: ok(found);
};

type HelmVersion = {readonly version: string; readonly major: number; readonly minor: number};

/**
 * Parses the first version in `helm version` output, such as `v4.3.1`, `v3.22.0+g1a2b3c4` or `v4.2+unreleased`. Returns
 * null if there is none.
 */
export const parseHelmVersion = (text: string): HelmVersion | null => {
	const version = /\bv\d[^\s",}]*/u.exec(text)?.[0];
	const [major, minor] = (version ?? '')
		.slice(1)
		.split(/[+\-.]/u)
		.map(Number);
	return version === undefined || !Number.isSafeInteger(major) || !Number.isSafeInteger(minor)
		? null
		: {version, major: major!, minor: minor!};
};

/** Helm 3.14 or newer and Helm 4 are supported. Any other version blocks a plan until it is acknowledged. */
export const isSupportedHelmVersion = ({major, minor}: HelmVersion): boolean =>
	(major === 3 && minor >= 14) || major === 4;
