/** Every key of the config file. A custom message follows the path of its field, such as `runbook.drift.note`. */
import * as z from 'zod/mini';
import {isValidNamespaceName, isValidReleaseName} from '../helm/command.ts';
import {waitStrategies} from '../helm/options.ts';
import {createGlob, type Glob} from '../shared/glob.ts';
import {parseDuration} from '../shared/time.ts';
import {parseFieldPattern} from './ignore-rules.ts';

type Section<Shape extends z.core.$ZodShape> = z.ZodMiniObject<
	{[Key in keyof Shape]: z.ZodMiniOptional<Shape[Key]>},
	z.core.$strict
>;

const section = <Shape extends z.core.$ZodShape>(shape: Shape): Section<Shape> => z.partial(z.strictObject(shape));

/** Skips the check if the value has another error, so that one mistake is reported once. */
const requireThat = <T>(isValid: (value: T) => boolean, error: string): z.core.$ZodCheck<T> =>
	z.refine<T>(isValid, {error, when: ({issues}) => issues.length === 0});

/** `parse` returns the converted value or the error message. */
const convert = <Input, Output>(
	input: z.ZodMiniType<Input>,
	parse: (value: Input) => {readonly value: Output} | {readonly why: string},
): z.ZodMiniType<Output> =>
	z.pipe(
		input,
		z.transform((value: Input, {issues}) => {
			const parsed = parse(value);
			if ('why' in parsed) {
				issues.push({code: 'custom', input: value, message: parsed.why});
				return z.NEVER;
			}

			return parsed.value;
		}),
	);

const hasContent = (value: unknown): boolean =>
	typeof value === 'object' && value !== null ? Object.values(value).some(item => hasContent(item)) : true;

const text = z.string().check(z.trim(), z.minLength(1, 'is empty'));
const line = text.check(z.regex(/^[^\n\r]*$/u, 'must be a single line'));

/** Flux uses regular expressions for these fields. As a glob, one would silently match nothing. */
const regexSyntaxPattern = /[$()[\\\]^{|}]|\.[*+]/u;

/** `noun` marks a field that is never empty, such as a resource's kind, where an empty glob could not match. */
const glob = (noun?: string): z.ZodMiniType<Glob> =>
	convert<string, Glob>(z.string(), pattern => {
		if (pattern === '' && noun !== undefined) {
			return {why: `is empty and matches no ${noun}; omit the key to match any ${noun}`};
		}

		return regexSyntaxPattern.test(pattern)
			? {why: 'looks like a regular expression; use a glob, where * matches any characters and ? matches one'}
			: {value: createGlob(pattern)};
	});

const globs = z.array(convert(line, pattern => ({value: createGlob(pattern)})));

const durationFormat = 'a duration with units, such as 90s, 5m or 1h30m';

/** A Go duration, in seconds. As in Go, only 0 may omit the unit. */
const duration = convert<string | number, number>(z.union([z.string(), z.number()], durationFormat), value => {
	const seconds = parseDuration(String(value));
	const written = typeof value === 'number' ? `the number ${value}` : JSON.stringify(value);
	const described = String(value).startsWith('-') ? `${value}, which is negative` : written;
	return seconds === null ? {why: `is ${described}; expected ${durationFormat}`} : {value: seconds};
});

/** The upper bound matches that of the command-line flag. */
const count = convert<number, number>(
	z.union([z.number(), z.literal([Infinity, -Infinity]), z.nan()], 'a number'),
	value =>
		Number.isSafeInteger(value) && value >= 0 && value <= 999_999
			? {value}
			: {why: `is ${value}; expected an integer from 0 to 999999`},
);

const hookSettings = {timeout: duration, chart_hooks: z.boolean()};
const applySettings = {...hookSettings, wait: section({strategy: z.enum(waitStrategies), jobs: z.boolean()})};
const commonSettings = {...applySettings, history: section({max: count})};

/** Shared by the `release` section, named policies and `releases` entries. */
const policySettings = {
	...commonSettings,
	rollback: section({...commonSettings, cleanup_on_failure: z.boolean()}),
	// Helm has no `--wait-for-jobs` for an uninstall.
	uninstall: section({...hookSettings, wait: section({strategy: z.enum(waitStrategies)})}),
	upgrade: section({...commonSettings, on_failure: z.enum(['rollback', 'keep']), cleanup_on_failure: z.boolean()}),
	install: section({...applySettings, crds: z.enum(['create', 'skip']), on_failure: z.enum(['uninstall', 'keep'])}),
};

const ignoreRule = section({
	target: section({group: glob(), kind: glob('kind'), namespace: glob(), name: glob('name')}),
	paths: z.array(convert(z.string(), parseFieldPattern)),
	reason: z.string().check(z.trim()),
}).check(
	requireThat(
		({paths = []}) => paths.length > 0,
		'has no paths: add a list of JSON Pointers such as /spec/replicas ("" matches the whole resource)',
	),
);

const teamNote = section({note: text, links: z.array(line), commands: z.array(line)}).check(
	requireThat(hasContent, 'is empty: add a note, links or commands'),
);

const policyName = z
	.string()
	.check(z.regex(/^[\dA-Za-z][\w-]{0,62}$/u, '; policy names may only contain letters, digits, - and _'));

const namedPolicy = section({inherits: z.array(line), ...policySettings}).check(
	requireThat(hasContent, 'is empty: add settings, or list other policies under inherits'),
);

const policyEntry = section({
	match: section({context: glob('context'), namespace: glob('namespace'), name: glob('name')}).check(
		requireThat(
			hasContent,
			'is empty: set context, namespace or name; put settings for all releases under release',
		),
	),
	policies: z.array(line),
	...policySettings,
}).check(
	requireThat(({match}) => match !== undefined, 'has no match: add one with a context, namespace or name'),
	requireThat(entry => hasContent({...entry, match: {}}), 'has no effect: add policies or settings'),
);

function isQualifiedReleaseName(name: string): boolean {
	const slash = name.indexOf('/');
	return isValidNamespaceName(name.slice(0, Math.max(slash, 0))) && isValidReleaseName(name.slice(slash + 1));
}

const invalidRelease = ', which is not a valid release reference; use NAMESPACE/NAME, such as shop/api';

const dependency = convert<string, string>(line, name =>
	isQualifiedReleaseName(name) ? {value: name} : {why: `is ${JSON.stringify(name)}${invalidRelease}`},
);

export const configSchema = section({
	drift: section({ignore: z.array(ignoreRule)}),
	runbook: z.record(z.string(), teamNote),
	protected: section({contexts: globs, namespaces: globs, except: section({contexts: globs, namespaces: globs})}),
	release: section(policySettings),
	policies: z.record(policyName, namedPolicy),
	releases: z.array(policyEntry),
	dependencies: z.record(z.string().check(z.refine(isQualifiedReleaseName, invalidRelease)), z.array(dependency)),
});

export type ConfigFile = z.output<typeof configSchema>;
