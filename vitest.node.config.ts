import {defineConfig} from 'vitest/config';
import clusterConfig from './vitest.cluster.config.ts';

/** Tests on real containers. `--mode quick` runs the sample that CI uses. */
export default defineConfig(environment => ({
	test: {
		...clusterConfig(environment).test,
		include: [`test/node/${environment.mode === 'quick' ? '{end-to-end,evidence,isolation}' : '*'}.test.ts`],
		globalSetup: ['test/node/harness/global-setup.ts'],
		testTimeout: 600_000,
	},
}));
