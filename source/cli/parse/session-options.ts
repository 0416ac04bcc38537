import type {FlagValues} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {SessionOptions} from '../../ports/session-options.ts';

const sessionDefaults = {
	requestTimeout: 60,
	staleAfter: 15 * 60,
	maxDecodedBytes: 64 * 1024 * 1024,
};

/**
 * Converts the global flags to session options, passing the environment through unchanged. Returns a `usage` error for
 * conflicting flags.
 */
export const parseSessionOptions = (flags: FlagValues, environment: Readonly<Record<string, string | undefined>>): Result<SessionOptions> => {
	const backendFlags = [
		...(flags.isSet('demo') ? ['--demo'] : []),
		...(flags.given('from') ? ['--from'] : []),
		...(['context', 'kubeconfig'].some(name => flags.given(name)) ? ['--context or --kubeconfig'] : []),
	];

	if (backendFlags.length > 1) {
		return fail('usage', `${backendFlags.join(' and ')} cannot be used together.`, 'Choose one source of releases.');
	}

	if ((flags.given('as') || flags.given('as-group')) && (flags.isSet('demo') || flags.given('from'))) {
		return fail('usage', `--as and --as-group cannot be used with ${backendFlags[0]!}.`, 'Impersonation requires a real cluster.');
	}

	if (flags.given('namespace') && flags.isSet('all-namespaces')) {
		return fail('usage', '--namespace and --all-namespaces cannot be used together.', 'Remove one of the flags.');
	}

	return ok({
		demo: flags.isSet('demo'),
		from: flags.text('from'),
		kubeconfig: flags.text('kubeconfig'),
		context: flags.text('context'),
		asUser: flags.text('as'),
		asGroups: flags.list('as-group'),
		namespace: flags.text('namespace'),
		allNamespaces: flags.isSet('all-namespaces'),
		driver: flags.text('driver'),
		readOnly: flags.isSet('read-only'),
		requestTimeout: (flags.number('request-timeout') ?? sessionDefaults.requestTimeout) * 1000,
		config: flags.text('config'),
		trace: flags.text('trace'),
		helm: flags.text('helm'),
		staleAfter: flags.number('stale-after') ?? sessionDefaults.staleAfter,
		watchFor: flags.number('watch-for'),
		clientDead: flags.text('client-dead'),
		maxDecodedBytes: flags.number('max-decoded') ?? sessionDefaults.maxDecodedBytes,
		environment,
	});
};
