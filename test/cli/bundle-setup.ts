/** Builds the program once for all tests of the `bundle` project. */
import type {TestProject} from 'vitest/node';
import {buildBundle, type Bundle} from './bundle.ts';

declare module 'vitest' {
	// eslint-disable-next-line @typescript-eslint/consistent-type-definitions -- vitest is extended by merging into its interface
	export interface ProvidedContext {
		bundle: Omit<Bundle, 'remove'>;
	}
}

const setup = (project: TestProject): (() => void) => {
	const {remove, ...bundle} = buildBundle();
	project.provide('bundle', bundle);
	return remove;
};

export default setup;
