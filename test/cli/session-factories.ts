import type {SessionFactories} from '../../source/cli/call.ts';
import type {Session} from '../../source/session/types.ts';
import {ok} from '../../source/shared/result.ts';
import type {SessionOptions} from '../../source/shared/session-options.ts';

const unused = async (): Promise<never> => {
	throw new Error('This test expects only compose to be called.');
};

/** Creates factories for a command that only opens a session. The other factories throw. */
export const createSessionFactories = (createSession: (options: SessionOptions) => Session): SessionFactories => ({
	compose: async options => ok(createSession(options)),
	composeLocal: unused,
	composeConfig: unused,
	startInterface: unused,
});
