import {defineConfig} from 'vitest/config';

export default defineConfig({
	test: {
		include: ['test/**/*.test.{ts,tsx}'],
		exclude: ['test/{cluster,node}/**'],
		// Tests assert on text and glyphs. The few that test color enable it themselves.
		env: {FORCE_COLOR: '0', NODE_ENV: 'test'},
		pool: 'forks',
		// No test mocks a module, so test files can share loaded modules.
		isolate: false,
		maxWorkers: 2,
		testTimeout: 120_000,
		hookTimeout: 120_000,
	},
});
