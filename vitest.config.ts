import {defineConfig} from 'vitest/config';
import {BaseSequencer, type TestSpecification} from 'vitest/node';

/** Tests that run the built program, and share one build. */
const bundleTests = ['test/docs.test.ts', 'test/cli/{bundle,mcp,commands/watch}.test.ts'];

/** `npm test` leaves these out, like the bundle tests. */
const slowTests = [
	// Every recording
	'test/scenarios/**/*.test.ts',
	'test/{actions/arguments,offline/memory/recorded,report/snapshot,session/round-trips}.test.ts',
	// Every released command line
	'test/compatibility/*.test.ts',
	// Every point at which an action can fail
	'test/actions/{recheck,writes/{crashes,faults*,races*}}.test.ts',
	// Generated and very large input
	'test/{explain/{bounds,noise},redact/{formats,properties}}.test.ts',
	// The whole UI in a virtual terminal
	'test/tui/{journeys/*,frames,secrets,runtime/worker-thread,screens/rollout-progress}.test.ts',
];

/** Vitest starts large files first. The longest test is a small file, which would end the run alone on one core. */
class LongestFirstSequencer extends BaseSequencer {
	override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
		const isLongest = ({moduleId}: TestSpecification): boolean =>
			moduleId.endsWith('properties/recordings.test.ts');
		// eslint-disable-next-line unicorn/no-array-sort -- this is the method of the sequencer
		const sorted = await super.sort(files);
		return sorted.toSorted((a, b) => Number(isLongest(b)) - Number(isLongest(a)));
	}
}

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
		sequence: {sequencer: LongestFirstSequencer},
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
