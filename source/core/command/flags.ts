import {fail, ok, type Result} from '../problem/problem.ts';

/**
One flag as data: the parser, the usage text and the readme's table are made from it.

`kind` decides how its value is read: `text` as it stands; `choice` one of `choices`; `duration` as Go writes it (`15m`, `1h30m`), in seconds; `size` as `64MiB`, in bytes; `list` may be given more than once; `yes` takes no value but may be written `=false`.
*/
export type Flag = {
	/** As it is written, without dashes: `all-namespaces`. */
	readonly name: string;
	/** One letter; null without one. */
	readonly short: string | null;
	readonly kind: 'yes' | 'text' | 'choice' | 'duration' | 'size' | 'list';
	/** What stands for the value in the usage text, as `PATH`; null for `yes`. */
	readonly value: string | null;
	readonly choices: readonly string[];
	/** The value of the flag without one, for a flag whose value may be left out: it is then given by `=` alone, so that the next word is none. Null for a flag that has one or none. */
	readonly bare: string | null;
	readonly summary: string;
};

/** What was given on the command line. Asking for a flag that the command does not declare is a bug and throws. */
export type FlagValues = {
	/** True where the flag was given and not switched off by `=false`. */
	readonly yes: (name: string) => boolean;
	/** Of `text` and `choice`; null where it was not given. The last one counts. */
	readonly text: (name: string) => string | null;
	/** Seconds of a `duration`, bytes of a `size`; null where it was not given. */
	readonly number: (name: string) => number | null;
	readonly list: (name: string) => readonly string[];
	/** Whether it was given at all, be it as `=false`. */
	readonly given: (name: string) => boolean;
};

/** Makes a flag without a value, to keep tables of flags readable. */
export const yes = (name: string, summary: string, short: string | null = null): Flag => ({
	name, short, kind: 'yes', value: null, choices: [], bare: null, summary,
});

/** Makes a flag with a value. `shape` is how it is written in the usage text, with what stands for the value: `namespace NAME`. */
export const valued = (shape: `${string} ${string}`, kind: 'text' | 'duration' | 'size' | 'list', summary: string, short: string | null = null): Flag => {
	const [name, value] = shape.split(' ') as [string, string];
	return {
		name, short, kind, value, choices: [], bare: null, summary,
	};
};

/** Makes a flag that takes one of a few words. */
export const choice = (name: string, choices: readonly string[], summary: string, short: string | null = null): Flag => ({
	name, short, kind: 'choice', value: choices.join('|'), choices, bare: null, summary,
});

/** Makes a flag that takes one of a few words, or none, which stands for one of them: `--wait`, `--wait=legacy`. */
export const optionalChoice = (name: string, choices: readonly string[], bare: string, summary: string): Flag => ({...choice(name, choices, summary), bare});

/** Reads a revision number, from 1 up. Problem: `usage`. */
export const parseRevision = (word: string): Result<number> => /^[1-9]\d{0,9}$/v.test(word)
	? ok(Number(word))
	: fail('usage', `"${word}" is no revision.`, 'Revisions are whole numbers from 1; `helm-triage history NAME` lists them.');
