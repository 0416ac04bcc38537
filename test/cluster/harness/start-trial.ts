import {inject} from 'vitest';
import {guardObjects} from './guard-objects.ts';
import {openTrial, type Trial} from './trial.ts';

/** Helm spends three quarters of a deploy's CPU time on OpenAPI schemas, which a valid test chart does not need. */
const skipOpenApiValidation = (trial: Trial): Trial => ({
	...trial,
	async helm(major, arguments_, options) {
		const isValidDeploy = ['install', 'upgrade'].includes(arguments_[0]!) && options?.mayFail !== true;
		return trial.helm(major, isValidDeploy ? [...arguments_, '--disable-openapi-validation'] : arguments_, options);
	},
});

/** Creates an isolated namespace and home directory for a test. */
export const startTrial = async (): Promise<Trial> => {
	const {
		programs,
		kubeconfigs: {admin},
	} = inject('cluster');
	const trial = await openTrial(programs, admin);
	return guardObjects(isFullRun() ? trial : skipOpenApiValidation(trial));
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

/** False with `--mode quick`, which keeps about one test for each action and Helm major version. */
export const isFullRun = (): boolean => !inject('isQuickRun');

/** All cases in a full run; only the first in a quick run. */
export const sample = <T>(cases: readonly T[]): readonly T[] => (isFullRun() ? cases : cases.slice(0, 1));

/** All cases in a full run. A quick run takes one in `step`, and different offsets take different ones. */
export const sampleEvery = <T>(step: number, cases: readonly T[], offset = 0): readonly T[] =>
	cases.filter((_, index) => isFullRun() || (index + offset) % step === 0);
