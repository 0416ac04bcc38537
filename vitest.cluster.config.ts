import {defineConfig} from 'vitest/config';

/** Left out of `npm run test:cluster`: checks of Helm's own behavior, incident matrices and infrastructure faults. */
const exhaustiveTests = [
	'facts/**',
	'{helm-parity,cluster-incidents,drift-outcomes,hook-objects,locks,policy}.test.ts',
	'{api-server-restart,disk,harness}.test.ts',
	// CI runs these as `npm run test:install`.
	'installation*.test.ts',
];

/** Tests that need a real API server and Helm. `--mode quick` keeps every action on both Helm majors, with fewer cases. */
export default defineConfig(({mode}) => ({
	test: {
		include: ['test/cluster/**/*.test.ts'],
		exclude: mode === 'quick' ? exhaustiveTests.map(pattern => `test/cluster/${pattern}`) : [],
		provide: {isQuickRun: mode === 'quick'},
		globalSetup: ['test/cluster/harness/global-setup.ts'],
		env: {FORCE_COLOR: '0', NODE_ENV: 'test'},
		pool: 'forks',
		isolate: false,
		// More workers than cores, because these tests often wait for controllers and Helm.
		maxWorkers: 3,
		maxConcurrency: 3,
		testTimeout: 300_000,
		hookTimeout: 120_000,
	},
}));
