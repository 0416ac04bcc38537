import {inject} from 'vitest';
import {openTrial, type Trial} from './trial.ts';

/** Creates an isolated namespace and home directory for a test. */
export const startTrial = async (): Promise<Trial> => {
	const {
		programs,
		kubeconfigs: {admin},
	} = inject('cluster');
	return openTrial(programs, admin);
};

/** Whether the run uses the built-in, disposable cluster rather than an external one. */
export const isOwnCluster = (): boolean => inject('cluster').auditLog !== null;

/** Runs a test in a new namespace and always cleans up afterward. */
export const inTrial = (test: (trial: Trial) => Promise<void>) => async (): Promise<void> => {
	const trial = await startTrial();
	try {
		await test(trial);
	} finally {
		await trial.end();
	}
};

/** All cases in a full run; in a quick run, only the first case for each key. */
export const sampleBy = <T>(cases: readonly T[], getKey: (testCase: T) => unknown): readonly T[] =>
	inject('isQuickRun')
		? Map.groupBy(cases, getKey)
				.values()
				.map(group => group[0]!)
				.toArray()
		: cases;
