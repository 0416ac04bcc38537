type HelmFlagSet = {readonly valued: ReadonlySet<string>; readonly switches: ReadonlySet<string>};

const helmGlobalFlags = ['namespace', 'kube-context', 'kubeconfig', 'kube-apiserver', 'kube-as-user', 'kube-as-group', 'kube-ca-file', 'kube-tls-server-name', 'kube-token', 'burst-limit', 'qps'];

const helmValueFlags = [...helmGlobalFlags, 'history-max', 'timeout', 'template', 'cascade'];

/**
 * `--wait` and `--dry-run` only take a value after an equals sign. `--wait legacy` selects the watcher strategy and
 * adds a positional argument (verified on Helm 4.3.1).
 */
const helmBooleanFlags = ['wait', 'dry-run', 'wait-for-jobs', 'no-hooks', 'cleanup-on-fail', 'force', 'debug', 'short', 'kube-insecure-skip-tls-verify', 'keep-history', 'ignore-not-found'];

/** Maps each command-specific flag to its command. */
const helmCommandByFlag: ReadonlyMap<string, string> = new Map([
	...['history-max', 'wait-for-jobs', 'cleanup-on-fail', 'force', 'recreate-pods', 'server-side', 'force-conflicts', 'force-replace'].map(flag => [flag, 'rollback'] as const),
	...['keep-history', 'ignore-not-found', 'cascade'].map(flag => [flag, 'uninstall'] as const),
]);

/** Global, `rollback`, `uninstall` and `version` flags, from the help output of Helm 3.22.0 and 4.3.1. */
const helmFlagsByMajorVersion: Readonly<Record<3 | 4, HelmFlagSet>> = {
	3: {valued: new Set([...helmValueFlags, 'description']), switches: new Set([...helmBooleanFlags, 'recreate-pods'])},
	4: {valued: new Set([...helmValueFlags, 'server-side', 'description']), switches: new Set([...helmBooleanFlags, 'force-conflicts', 'force-replace'])},
};

export type HelmArguments = {
	readonly ok: true;
	readonly positionals: readonly string[];
	readonly flags: ReadonlyMap<string, string>;
} | {
	readonly ok: false;
	/** The text that Helm prints after `Error: `. */
	readonly error: string;
};

type ParsedHelmFlag = {readonly name: string; readonly value: string} | {readonly error: string};

/** Parses one long flag, consuming the next argument from `rest` if it needs a value. */
const parseHelmFlag = (argument: string, rest: string[], major: 3 | 4): ParsedHelmFlag => {
	const known = helmFlagsByMajorVersion[major];
	const equalsIndex = argument.indexOf('=');
	const name = argument.slice(2, equalsIndex === -1 ? undefined : equalsIndex);
	const inlineValue = equalsIndex === -1 ? null : argument.slice(equalsIndex + 1);
	if (known.valued.has(name)) {
		const value = inlineValue ?? rest.shift();
		return value === undefined ? {error: `flag needs an argument: --${name}`} : {name, value};
	}

	if (!known.switches.has(name)) {
		return {error: `unknown flag: --${name}`};
	}

	// Helm 3 takes booleans where Helm 4 takes strategy names.
	return major === 3 && inlineValue !== null && inlineValue !== 'true' && inlineValue !== 'false'
		? {error: `invalid argument "${inlineValue}" for "--${name}" flag: strconv.ParseBool: parsing "${inlineValue}": invalid syntax`}
		: {name, value: inlineValue ?? 'true'};
};

/**
 * Parses arguments as Helm does: `--name=value`, `--name value`, `-n value`, boolean flags and positional arguments.
 */
export const parseHelmArguments = (arguments_: readonly string[], major: 3 | 4): HelmArguments => {
	const positionals: string[] = [];
	const flags = new Map<string, string>();
	const rest = arguments_.map(argument => argument === '-n' ? '--namespace' : argument);
	while (rest.length > 0) {
		const argument = rest.shift()!;
		if (argument === '--') {
			positionals.push(...rest.splice(0));
		} else if (argument.startsWith('--')) {
			const flag = parseHelmFlag(argument, rest, major);
			if ('error' in flag) {
				return {ok: false, error: flag.error};
			}

			flags.set(flag.name, flag.value);
		} else if (/^-[a-z]/iv.test(argument)) {
			return {ok: false, error: `unknown shorthand flag: '${argument[1]!}' in ${argument}`};
		} else {
			positionals.push(argument);
		}
	}

	const [command] = positionals;
	const isUnsupported = (flag: string): boolean => (helmCommandByFlag.get(flag) ?? command) !== command || (flag === 'description' && major === 3 && command === 'rollback');
	const unsupportedFlag = flags.keys().find(flag => isUnsupported(flag));
	return unsupportedFlag === undefined ? {ok: true, positionals, flags} : {ok: false, error: `unknown flag: --${unsupportedFlag}`};
};
