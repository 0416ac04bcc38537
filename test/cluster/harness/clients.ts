/** Tracks client processes as empty files named by process ID, so that they can be killed if the test process dies. */
import {existsSync, mkdirSync, rmSync, writeFileSync} from 'node:fs';
import {readdir} from 'node:fs/promises';
import path from 'node:path';

const getClientsFolder = (clusterFolder: string): string => path.join(clusterFolder, 'clients');

export const createClientsFolder = (clusterFolder: string): void => {
	mkdirSync(getClientsFolder(clusterFolder), {mode: 0o700});
};

/** Returns the temporary directory of the built-in test cluster, or null for an external cluster. */
export const findClusterFolder = (kubeconfig: string): string | null => {
	const folder = path.dirname(kubeconfig);
	return existsSync(getClientsFolder(folder)) ? folder : null;
};

/** Registers a client process and returns a function that unregisters it. Does nothing for an external cluster. */
export const registerClient = (kubeconfig: string, pid: number | undefined): (() => void) => {
	const folder = findClusterFolder(kubeconfig);
	if (pid === undefined || folder === null) {
		return () => undefined;
	}

	const file = path.join(getClientsFolder(folder), String(pid));
	writeFileSync(file, '');
	return () => {
		rmSync(file, {force: true});
	};
};

export const listClientPids = async (clusterFolder: string): Promise<readonly number[]> => {
	const names = await readdir(getClientsFolder(clusterFolder)).catch(() => []);
	return names.map(Number).filter(pid => pid > 1);
};
