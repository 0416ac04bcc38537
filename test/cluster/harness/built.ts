import {inject} from 'vitest';
import type {Bundle} from '../../cli/bundle.ts';

export type Built = Pick<Bundle, 'cli'>;

/** The bundle that the global setup built for this run. */
export const built = (): Built => ({cli: inject('cli')});
