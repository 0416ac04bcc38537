import {fail, ok, type Result} from './result.ts';

/**
 * A flag definition, used by the parser, the help text and the documentation.
 * `kind` selects how the value is parsed: `text` as is, `choice` from `choices`, `duration` (`1h30m`) into seconds,
 * `size` (`64MiB`) into bytes. `list` is repeatable, and `yes` is a boolean that also accepts `=false`.
 */
export type Flag = {
	/** The long name without leading dashes, such as `all-namespaces`. */
	readonly name: string;
	/** The one-letter alias, if any. */
	readonly short: string | null;
	readonly kind: 'yes' | 'text' | 'choice' | 'duration' | 'size' | 'list';
	/** The placeholder in help text, such as `PATH`. Null for boolean flags. */
	readonly value: string | null;
	readonly choices: readonly string[];
	/** The value implied when an optional value is omitted, otherwise null. Such a flag takes a value only with `=`. */
	readonly bare: string | null;
	readonly summary: string;
};

/** Parsed command-line flags. The accessors throw for a flag that the command does not declare. */
export type FlagValues = {
	/** Returns true if a boolean flag was passed without `=false`. */
	readonly isSet: (name: string) => boolean;
	/** Returns the last value of a `text` or `choice` flag, or null if it was not passed. */
	readonly text: (name: string) => string | null;
	/** Returns a `duration` in seconds or a `size` in bytes, or null if it was not passed. */
	readonly number: (name: string) => number | null;
	readonly list: (name: string) => readonly string[];
	/** Returns true if the flag was passed, even as `=false`. */
	readonly given: (name: string) => boolean;
};

export const defineBooleanFlag = (name: string, summary: string, short: string | null = null): Flag => ({
	name,
	short,
	kind: 'yes',
	value: null,
	choices: [],
	bare: null,
	summary,
});

/** `usage` is the flag name followed by its placeholder, such as `namespace NAME`. */
export const defineValueFlag = (
	usage: `${string} ${string}`,
	kind: 'text' | 'duration' | 'size' | 'list',
	summary: string,
	short: string | null = null,
): Flag => {
	const [name, value] = usage.split(' ') as [string, string];
	return {name, short, kind, value, choices: [], bare: null, summary};
};

export const defineChoiceFlag = (
	name: string,
	choices: readonly string[],
	summary: string,
	short: string | null = null,
): Flag => ({name, short, kind: 'choice', value: choices.join('|'), choices, bare: null, summary});

/** Defines a choice flag whose value can be omitted, as in `--wait` and `--wait=legacy`. */
export const defineOptionalChoiceFlag = (
	name: string,
	choices: readonly string[],
	impliedValue: string,
	summary: string,
): Flag => ({...defineChoiceFlag(name, choices, summary), bare: impliedValue});

/** Errors: `usage` if the text is not a positive integer. */
export const parseRevision = (text: string): Result<number> =>
	/^[1-9]\d{0,9}$/u.test(text)
		? ok(Number(text))
		: fail(
				'usage',
				`"${text}" is not a valid revision.`,
				'Revisions are positive integers. Run `helm-triage history NAME` to list them.',
			);
