import meow from 'meow';
import type {FlagValues} from '../../shared/flags.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {suggestClosestMatch} from '../../shared/suggest.ts';
import {parseDuration} from '../../shared/time.ts';
import type {Flag} from '../command.ts';

const bytesPerUnit: Readonly<Record<string, number>> = {
	'': 1,
	k: 1000,
	m: 1000 ** 2,
	g: 1000 ** 3,
	ki: 1024,
	mi: 1024 ** 2,
	gi: 1024 ** 3,
};

/** Parses a size such as `64MiB`, `64Mi`, `500k` or `67108864` into bytes. Returns null for zero or invalid input. */
export const parseSize = (text: string): number | null => {
	const {amount, unit = ''} = /^(?<amount>\d+)(?<unit>[gkm]i?)?b?$/iu.exec(text)?.groups ?? {};
	const bytes = Number(amount) * (bytesPerUnit[unit.toLowerCase()] ?? NaN);
	return Number.isSafeInteger(bytes) && bytes > 0 ? bytes : null;
};

type ParsedArguments = {readonly positionals: readonly string[]; readonly flags: FlagValues};

type Failure = ReturnType<typeof fail>;

/** Stands in for a lone `-`, which meow does not accept as a flag's value. No real argument can contain NUL. */
const stdinPlaceholder = '\0';

/** Parses positional arguments and flags. `help` is the hint for errors that have no better one. */
export const parseFlags = (
	tokens: readonly string[],
	knownFlags: readonly Flag[],
	help: string,
): Result<ParsedArguments> => {
	const options = takeBeforeSeparator(tokens);
	const expanded = options.flatMap(token => expandShortFlags(token, knownFlags));

	// Loading meow takes a tenth of a short command's time.
	if (!tokens.some(token => isFlag(token))) {
		return ok({positionals: tokens, flags: createFlagValues(() => [], knownFlags)});
	}

	// Meow would exit the process on an unknown flag, and ignores a flag whose value is missing.
	for (const [index, token] of expanded.entries()) {
		const failure = isFlag(token) ? checkFlag(token, expanded[index + 1], knownFlags, help) : null;
		if (failure !== null) {
			return failure;
		}
	}

	const {input, flags} = meow({
		importMeta: import.meta,
		argv: [...expanded.map(token => withImpliedValue(token, knownFlags)), ...tokens.slice(options.length)],
		pkg: {name: 'helm-triage'},
		autoHelp: false,
		autoVersion: false,
		// As in Helm, any flag may be repeated and the last value wins.
		flags: Object.fromEntries(
			knownFlags.map(({name, aliases = []}) => [
				camelCase(name),
				{type: 'string' as const, isMultiple: true as const, aliases: [...aliases]},
			]),
		),
	});

	const getValues = (name: string): readonly string[] => restoreStdin(flags[camelCase(name)] ?? []);
	const invalid = knownFlags
		.flatMap(flag =>
			getValues(flag.name)
				.slice(-1)
				.map(value => checkValue(flag, value, help)),
		)
		.find(Boolean);
	return invalid ?? ok({positionals: restoreStdin(input), flags: createFlagValues(getValues, knownFlags)});
};

/**
 * Separates the command name from the other arguments. Flags may precede it, and the command's own flags are not known
 * yet, so a word after an unknown flag counts as that flag's value unless it names a command.
 */
export const splitCommand = (
	argv: readonly string[],
	knownFlags: readonly Flag[],
	commands: readonly string[],
): {readonly command: string | null; readonly tokens: readonly string[]} => {
	const index = takeBeforeSeparator(argv).findIndex((token, position) => {
		const previous = expandShortFlags(argv[position - 1] ?? '', knownFlags).at(-1)!;
		const isUnknownFlag = /^(?:--[^=]+|-\w)$/u.test(previous) && findFlag(previous, knownFlags) === undefined;
		return (
			!isFlag(token) &&
			(isUnknownFlag ? commands.includes(token) : findFlagAwaitingValue(previous, knownFlags) === undefined)
		);
	});
	return index === -1 ? {command: null, tokens: argv} : {command: argv[index]!, tokens: argv.toSpliced(index, 1)};
};

/** The arguments before `--`. Everything after it is positional. */
export const takeBeforeSeparator = (tokens: readonly string[]): readonly string[] =>
	tokens.includes('--') ? tokens.slice(0, tokens.indexOf('--')) : tokens;

/** The flag in `token` that takes the next argument as its value, if any. */
export const findFlagAwaitingValue = (token: string, knownFlags: readonly Flag[]): Flag | undefined => {
	const flag = findFlag(expandShortFlags(token, knownFlags).at(-1)!, knownFlags);
	return flag !== undefined && getImpliedValue(flag) === null ? flag : undefined;
};

export const findFlag = (token: string, knownFlags: readonly Flag[]): Flag | undefined =>
	knownFlags.find(flag => getLongFlagNames(flag).includes(token));

export const getLongFlagNames = ({name, aliases = []}: Flag): readonly string[] =>
	[name, ...aliases].map(long => `--${long}`);

const isFlag = (token: string): boolean => token.startsWith('-') && token !== '-';

const camelCase = (name: string): string => name.replaceAll(/-[a-z]/gu, pair => pair.slice(1).toUpperCase());

const restoreStdin = (values: readonly string[]): readonly string[] =>
	values.map(value => (value === stdinPlaceholder ? '-' : value));

const getImpliedValue = (flag: Flag): string | null => (flag.kind === 'yes' ? 'true' : flag.bare);

/** Keeps meow from reading `--no-hooks` as a negation, or the word after `--wait` as its value. */
const withImpliedValue = (token: string, knownFlags: readonly Flag[]): string => {
	const flag = findFlag(token, knownFlags);
	const value = flag === undefined ? null : getImpliedValue(flag);
	if (value !== null) {
		return `${token}=${value}`;
	}

	return token === '-' ? stdinPlaceholder : token;
};

/** Helm and kubectl read `-ojson` as `--output=json`, where meow would see five flags. */
const expandShortFlags = (token: string, knownFlags: readonly Flag[]): readonly string[] => {
	const flag = knownFlags.find(({short}) => short !== null && token.startsWith(`-${short}`));
	const rest = token.slice(2);
	if (flag === undefined || (flag.kind === 'yes' && rest.startsWith('-'))) {
		return [token];
	}

	if (rest === '') {
		return [`--${flag.name}`];
	}

	return flag.kind === 'yes' && !rest.startsWith('=')
		? [`--${flag.name}`, ...expandShortFlags(`-${rest}`, knownFlags)]
		: [`--${flag.name}=${rest.replace(/^=/u, '')}`];
};

/**
 * Whether two names differ by one missing, extra, wrong or swapped letter. Looser matching would suggest flags with
 * another meaning, such as `--force-conflicts` for `--force`, or `--as` for `--ns`.
 */
const isTypo = (typed: string, name: string): boolean => {
	let index = 0;
	while (index < typed.length && typed[index] === name[index]) {
		index++;
	}

	const [left, right] = [typed.slice(index), name.slice(index)];
	const swapped = left.charAt(1) + left.charAt(0) + left.slice(2);
	return (
		typed.length > '--abc'.length &&
		([left.slice(1), swapped].includes(right) || [left, left.slice(1)].includes(right.slice(1)))
	);
};

const checkFlag = (
	token: string,
	next: string | undefined,
	knownFlags: readonly Flag[],
	help: string,
): Failure | null => {
	const name = token.split('=', 1)[0]!;
	const flag = findFlag(name, knownFlags);
	if (flag === undefined) {
		const suggestion = knownFlags
			.flatMap(candidate => getLongFlagNames(candidate))
			.find(candidate => isTypo(name, candidate));
		return fail(
			'usage',
			`Unknown flag ${name.startsWith('--') ? name : name.slice(0, 2)}.`,
			suggestion === undefined ? help : `Did you mean ${suggestion}?`,
		);
	}

	const label = flag.value === null ? name : `${name} ${flag.value}`;
	const needsNext = token === name && getImpliedValue(flag) === null;
	if (token === `${name}=` || (needsNext && next === '')) {
		return fail('usage', `${label} is empty.`, 'Provide a value or remove the flag.');
	}

	if (needsNext && (next === undefined || isFlag(next))) {
		return fail(
			'usage',
			`${label} needs a value.`,
			next === undefined ? help : `If the value is "${next}", write ${name}=${next}.`,
		);
	}

	return token === name && flag.bare !== null && next !== undefined && flag.choices.includes(next)
		? fail('usage', `The value of ${name} is optional, so it must be attached with "=".`, `Write ${name}=${next}.`)
		: null;
};

const checkValue = ({name, kind, choices}: Flag, value: string, help: string): Failure | null => {
	if (kind === 'yes' && value !== 'true' && value !== 'false') {
		return fail('usage', `Invalid value "${value}" for --${name}: expected true or false.`, help);
	}

	if (kind === 'choice' && !choices.includes(value)) {
		const suggestion = suggestClosestMatch(value, choices);
		return fail(
			'usage',
			`Invalid value "${value}" for --${name}.`,
			suggestion === null ? `Valid values: ${choices.join(', ')}.` : `Did you mean ${suggestion}?`,
		);
	}

	if (kind === 'duration' && parseDuration(value) === null) {
		return fail(
			'usage',
			`Invalid duration "${value}" for --${name}.`,
			'Use the units s, m or h, for example 90s, 15m or 1h30m.',
		);
	}

	return kind === 'size' && parseSize(value) === null
		? fail(
				'usage',
				`Invalid size "${value}" for --${name}.`,
				'Use a size such as 64MiB or 500k, or a positive number of bytes.',
			)
		: null;
};

const createFlagValues = (getValues: (name: string) => readonly string[], knownFlags: readonly Flag[]): FlagValues => {
	const getKind = (name: string): Flag['kind'] | undefined => knownFlags.find(flag => flag.name === name)?.kind;
	const read = (name: string, ...kinds: ReadonlyArray<Flag['kind'] | undefined>): readonly string[] => {
		if (!kinds.includes(getKind(name))) {
			throw new Error(`The command reads --${name}, which it does not declare as ${kinds.join(' or ')}`);
		}

		return getValues(name);
	};

	return {
		isSet: name => read(name, 'yes').at(-1) === 'true',
		text: name => read(name, 'text', 'choice').at(-1) ?? null,
		number(name) {
			const value = read(name, 'duration', 'size').at(-1);
			return value === undefined ? null : (getKind(name) === 'size' ? parseSize : parseDuration)(value);
		},
		list: name => read(name, 'list'),
		given: name => getValues(name).length > 0,
	};
};
