import type {Session} from '../../../source/session/types.ts';
import type {SessionOptions} from '../../../source/shared/session-options.ts';
import {createSession} from '../../../source/startup/session.ts';

/** Returns the default session options with the given overrides. */
export const sessionOptions = (options: Partial<SessionOptions> = {}): SessionOptions => ({
	demo: false,
	from: null,
	kubeconfig: null,
	context: null,
	namespace: null,
	allNamespaces: false,
	driver: null,
	readOnly: false,
	requestTimeout: 10_000,
	config: null,
	trace: null,
	helm: null,
	staleAfter: 900,
	watchFor: null,
	clientDead: null,
	maxDecodedBytes: 64 * 1024 * 1024,
	// Ignores the developer's own config file and the shipped demo.
	environment: {XDG_CONFIG_HOME: '/nowhere', HELM_TRIAGE_DEMO_DIR: 'fixtures/scenarios/mixed-releases'},
	...options,
});

/** Creates a real session, as the CLI does. Throws on error. */
export const createRealSession = async (options: Partial<SessionOptions>): Promise<Session> => {
	const session = await createSession(sessionOptions(options));
	if (!session.ok) {
		throw new Error(`${session.problem.message} ${session.problem.hint ?? ''}`);
	}

	return session.value;
};
