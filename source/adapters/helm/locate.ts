import {accessSync, constants, statSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import {fail, ok, type Result} from '../../core/problem/problem.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** A Helm binary: the file to run, and how a person would call it. */
export type Located = {
	/** Absolute. */
	readonly file: string;
	/** `helm` where PATH leads to it, else the file. */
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

const candidates = (file: string, platform: NodeJS.Platform): string[] => platform === 'win32' ? [`${file}.exe`, file] : [file];

const onPath = (name: string, environment: Environment, platform: NodeJS.Platform): string | null => (environment['PATH'] ?? environment['Path'] ?? '')
	.split(path.delimiter)
	.filter(folder => folder !== '')
	.flatMap(folder => candidates(path.resolve(folder, name), platform))
	.find(file => isExecutable(file)) ?? null;

/** A word without a slash is looked up in PATH, as a shell does; anything else is a file, relative to where we stand. */
const resolved = (name: string, environment: Environment, platform: NodeJS.Platform): Located | null => {
	if (!name.includes('/') && !name.includes(path.sep)) {
		const file = onPath(name, environment, platform);
		return file === null ? null : {file, shown: name};
	}

	const file = candidates(path.resolve(name), platform).find(candidate => isExecutable(candidate));
	return file === undefined ? null : {file, shown: file};
};

/**
Finds Helm: what `--helm` names, else `HELM_BIN` (Helm sets it for a plugin to its own argv[0], which may be relative or a bare name), else `helm` in PATH.

Problem `helm-missing`. A `--helm` that leads nowhere is one too: another Helm than the one that was asked for must not act.
*/
export const locateHelm = (flag: string | null, environment: Environment, platform: NodeJS.Platform = process.platform): Result<Located> => {
	if (flag !== null) {
		const named = resolved(flag, environment, platform);
		return named === null
			? fail('helm-missing', `--helm names ${flag}, which is no program that can be run.`, 'Give the path of a Helm binary, or leave --helm out to take the one in PATH.')
			: ok(named);
	}

	const plugin = environment['HELM_BIN'] ?? '';
	const found = (plugin === '' ? null : resolved(plugin, environment, platform)) ?? resolved('helm', environment, platform);
	return found === null
		? fail('helm-missing', 'No Helm was found in PATH.', 'Install Helm 3.14 or newer, or Helm 4, or name one with --helm PATH. Reading and judging work without it.')
		: ok(found);
};
