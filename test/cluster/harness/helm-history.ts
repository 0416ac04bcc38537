import type {Major, Trial} from './trial.ts';

export type HelmRevision = {readonly revision: number; readonly status: string; readonly description: string};

/** Runs `helm history`, which lists the oldest revision first. */
export const helmHistory = async (
	trial: Trial,
	major: Major,
	release: string,
	options: {readonly namespace?: string} = {},
): Promise<readonly HelmRevision[]> => {
	const {stdout} = await trial.helm(major, ['history', release, '-o', 'json'], options);
	return JSON.parse(stdout) as readonly HelmRevision[];
};
