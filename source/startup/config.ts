/** Config loading is a separate module so that `decode`, which needs no config, starts faster. */
import {defaultConfig, type Config} from '../config/types.ts';
import {fail, ok, type AppError, type Result} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import {createLocalServices, type LocalServices} from './local.ts';

/** Even a large team's config file is only a few kilobytes. */
const maxConfigBytes = 256 * 1024;

/** Reports every read error other than an interruption as `config-invalid`. */
const toConfigError = ({code, message}: AppError, explicit: boolean): Result<Config> =>
	code === 'interrupted'
		? fail(code, message)
		: fail(
				'config-invalid',
				message,
				explicit
					? 'Pass another file to --config, or remove the flag.'
					: 'This is the default config file. Fix it, remove it, or choose another with --config.',
			);

/**
 * Loads the `--config` file, or the default XDG config file if it exists. The demo ignores the default file, so that it
 * behaves the same everywhere.
 * Returns `config-invalid` if the file is unreadable, was requested but is missing, or has errors (reported with line
 * and column).
 */
export const loadConfig = async (
	options: Pick<SessionOptions, 'config' | 'demo'>,
	{files, configFile}: Pick<LocalServices, 'files' | 'configFile'>,
): Promise<Result<Config>> => {
	const {config: explicit, demo} = options;
	if (explicit === null && demo) {
		return ok(defaultConfig);
	}

	if (explicit === '-') {
		return fail('config-invalid', 'The config file cannot be standard input.', 'Pass a file path to --config.');
	}

	const file = explicit ?? configFile;
	const result = await files.readInput(file, maxConfigBytes, new AbortController().signal);
	if (!result.ok) {
		return explicit === null && result.problem.code === 'not-found'
			? ok(defaultConfig)
			: toConfigError(result.problem, explicit !== null);
	}

	const {parseConfigBytes} = await import('./parse-config.ts');
	return parseConfigBytes(result.value, file);
};

/** Loads the config for commands that need no backend. Error: `config-invalid`. */
export const loadStandaloneConfig = async (options: SessionOptions): Promise<Result<Config>> =>
	loadConfig(options, createLocalServices(options));
