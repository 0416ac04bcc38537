import process from 'node:process';
import type {Session} from '../../../source/session/types.ts';
import type {SessionOptions} from '../../../source/shared/session-options.ts';
import {createRealSession} from '../../support/builders/session-options.ts';

/** Opens a real session on a cluster and throws on failure. */
export const openClusterSession = async (kubeconfig: string, options: Partial<SessionOptions> = {}): Promise<Session> =>
	createRealSession({kubeconfig, environment: {PATH: process.env['PATH'], HOME: process.env['HOME']}, ...options});
