import type {FlagValues} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {SessionOptions} from '../../ports/session-options.ts';

const defaults = {
	requestTimeout: 60,
	staleAfter: 15 * 60,
	maxDecodedBytes: 64 * 1024 * 1024,
};

/**
 * Converts the global flags to session options, passing the environment through unchanged. Returns a `usage` error for
 * conflicting flags.
 */
export const sessionOptions = (flags: FlagValues, environment: Readonly<Record<string, string | undefined>>): Result<SessionOptions> => {
	const worlds = [
		...(flags.yes('demo') ? ['--demo'] : []),
		...(flags.given('from') ? ['--from'] : []),
		...(['context', 'kubeconfig'].some(name => flags.given(name)) ? ['--context or --kubeconfig'] : []),
	];

	if (worlds.length > 1) {
		return fail('usage', `${worlds.join(' and ')} cannot be used together.`, 'Choose one source of releases.');
	}

	if ((flags.given('as') || flags.given('as-group')) && (flags.yes('demo') || flags.given('from'))) {
		return fail('usage', `--as and --as-group cannot be used with ${worlds[0]!}.`, 'Impersonation requires a real cluster.');
	}

	if (flags.given('namespace') && flags.yes('all-namespaces')) {
		return fail('usage', '--namespace and --all-namespaces cannot be used together.', 'Remove one of the flags.');
	}

	return ok({
		demo: flags.yes('demo'),
		from: flags.text('from'),
		kubeconfig: flags.text('kubeconfig'),
		context: flags.text('context'),
		asUser: flags.text('as'),
		asGroups: flags.list('as-group'),
		namespace: flags.text('namespace'),
		allNamespaces: flags.yes('all-namespaces'),
		driver: flags.text('driver'),
		readOnly: flags.yes('read-only'),
		requestTimeout: (flags.number('request-timeout') ?? defaults.requestTimeout) * 1000,
		config: flags.text('config'),
		trace: flags.text('trace'),
		helm: flags.text('helm'),
		staleAfter: flags.number('stale-after') ?? defaults.staleAfter,
		watchFor: flags.number('watch-for'),
		clientDead: flags.text('client-dead'),
		maxDecodedBytes: flags.number('max-decoded') ?? defaults.maxDecodedBytes,
		environment,
	});
};
