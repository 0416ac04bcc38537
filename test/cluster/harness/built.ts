import {inject} from 'vitest';
import type {Bundle} from '../../cli/bundle.ts';

export type BuiltBundle = Pick<Bundle, 'cli'>;

/** The bundle that the global setup built for this run. */
export const getBundle = (): BuiltBundle => ({cli: inject('cli')});
