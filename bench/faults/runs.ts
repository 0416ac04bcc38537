/** A recorded run is a scenario folder with the known cause and the judgement in `run.json`. */
import {existsSync, readdirSync, readFileSync} from 'node:fs';
import path from 'node:path';
import type {Judgement} from './judge.ts';
import type {Mutation} from './mutation.ts';

export type Run = {
	readonly application: string;
	readonly mutation: Mutation;
	/** How many mutations were drawn before this one, and rejected or undone by the API server. */
	readonly rejected: number;
	readonly judgement: Judgement;
	/** Set for the sample in which the recommended command was run. */
	readonly recovery?: {readonly command: string | null; readonly isRestored: boolean; readonly detail: string};
};

export type RecordedRun = Run & {readonly folder: string};

export const getRunFile = (folder: string): string => path.join(folder, 'run.json');

type StoredRun = Omit<Run, 'mutation'> & {readonly mutation: Omit<Mutation, 'delivery'> & Partial<Mutation>};

/** Runs that were recorded without a delivery are upgrades. */
function readRun(folder: string): RecordedRun {
	const run = JSON.parse(readFileSync(getRunFile(folder), 'utf8')) as StoredRun;
	const upgrade = run.mutation.release === run.application ? 'upgrade' : 'second-release-upgrade';
	return {...run, mutation: {delivery: upgrade, ...run.mutation}, folder};
}

/** Skips runs that were interrupted. */
export const readRuns = (seedFolder: string): readonly RecordedRun[] =>
	(existsSync(seedFolder) ? readdirSync(seedFolder) : [])
		.map(name => path.join(seedFolder, name))
		.filter(folder => existsSync(getRunFile(folder)))
		.map(folder => readRun(folder));
