import type {HelmRunner} from '../../ports/helm-runner.ts';

/** Loads the Helm runner on first use, because reading releases does not need it. */
export const createLazyHelmRunner = (load: () => Promise<HelmRunner>): HelmRunner => {
	let loaded: Promise<HelmRunner> | null = null;
	const getRunner = async (): Promise<HelmRunner> => {
		loaded ??= load();
		return loaded;
	};

	return {
		async find(signal) {
			const runner = await getRunner();
			return runner.find(signal);
		},
		async running() {
			const runner = await getRunner();
			return runner.running();
		},
		async * run(arguments_, signal) {
			const runner = await getRunner();
			return yield * runner.run(arguments_, signal);
		},
	};
};
