import {defineConfig} from 'vitest/config';

/** Tests that run the built program, and share one build. */
const bundleTests = ['test/docs.test.ts', 'test/cli/{bundle,mcp,commands/watch}.test.ts'];

/** Tests that repeat one check for every recording, screen or point of failure. */
const slowTests = [
	'test/actions/writes/{crashes,races*}.test.ts',
	'test/report/snapshot.test.ts',
	'test/scenarios/**/*.test.ts',
	'test/session/round-trips.test.ts',
	'test/tui/frames.test.ts',
];

export default defineConfig({
	test: {
		projects: [
			{
				extends: true,
				test: {
					name: 'unit',
					include: ['test/**/*.test.{ts,tsx}'],
					exclude: ['test/{cluster,node}/**', ...bundleTests, ...slowTests],
				},
			},
			{extends: true, test: {name: 'bundle', include: bundleTests, globalSetup: ['test/cli/bundle-setup.ts']}},
			{extends: true, test: {name: 'slow', include: slowTests}},
		],
		// Tests assert on text and glyphs. The few that test color enable it themselves.
		env: {FORCE_COLOR: '0', NODE_ENV: 'test'},
		pool: 'forks',
		// No test mocks a module, so test files can share loaded modules.
		isolate: false,
		// A missing snapshot fails. `npm run renew` writes it.
		update: 'none',
		fsModuleCache: true,
		maxWorkers: 2,
		testTimeout: 120_000,
		hookTimeout: 120_000,
	},
});
