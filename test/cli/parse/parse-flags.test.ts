import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parseFlags, splitCommand} from '../../../source/cli/parse/flags.ts';
import {createOutputFlag, globalFlags} from '../../../source/cli/parse/global-flags.ts';
import {defineBooleanFlag, defineOptionalChoiceFlag, defineValueFlag} from '../../../source/shared/flags.ts';

const knownFlags = [
	...globalFlags,
	createOutputFlag(['table', 'json']),
	defineBooleanFlag('no-hooks', 'no hooks'),
	defineValueFlag('acknowledge CODE', 'list', 'acknowledge a blocker'),
	defineOptionalChoiceFlag('wait', ['watcher', 'legacy'], 'watcher', 'how to wait'),
];
const commands = ['list', 'history', 'show'];

const parse = (...tokens: string[]) => {
	const parsed = parseFlags(tokens, knownFlags, 'See help.');

	if (!parsed.ok) {
		throw new Error(`${parsed.problem.message} ${parsed.problem.hint ?? ''}`);
	}

	return parsed.value;
};

describe('parseFlags', () => {
	it.each([
		[['--namespace', 'payments']],
		[['--namespace=payments']],
		[['-n', 'payments']],
		[['-npayments']],
		[['-n=payments']],
		[['-An', 'payments']],
		[['-n', 'shop', '--namespace=payments']],
	])('reads the namespace from %j', tokens => {
		const {positionals, flags} = parse('api', ...tokens);
		expect(positionals).toEqual(['api']);
		expect(flags.text('namespace')).toBe('payments');
	});

	it.each([
		[['--wait', 'api'], 'watcher'],
		[['api', '--wait'], 'watcher'],
		[['--wait=legacy', 'api'], 'legacy'],
		[['--wait', '-n', 'shop', 'api'], 'watcher'],
		[['api'], null],
	])('does not take the next argument as the value of --wait in %j', (tokens, wait) => {
		const {positionals, flags} = parse(...tokens);
		expect(positionals).toEqual(['api']);
		expect(flags.text('wait')).toBe(wait);
	});

	it('rejects a detached, empty or unknown --wait value', () => {
		expect(() => parse('api', '--wait', 'legacy')).toThrowErrorMatchingInlineSnapshot(
			`[Error: The value of --wait is optional, so it must be attached with "=". Write --wait=legacy.]`,
		);
		expect(() => parse('api', '--wait=')).toThrow('--wait');
		expect(() => parse('api', '--wait=ordered')).toThrowErrorMatchingInlineSnapshot(
			`[Error: Invalid value "ordered" for --wait. Valid values: watcher, legacy.]`,
		);
	});

	it('keeps string values unchanged', () => {
		const {flags} = parse(
			'--client-dead',
			'runner 12 was killed: see CI, a=b',
			'--context=arn:aws:eks:eu-west-1:1:cluster/x',
			'--from',
			'-',
			'--trace',
			'007',
			'--helm=1.5',
		);
		expect(flags.text('client-dead')).toBe('runner 12 was killed: see CI, a=b');
		expect(flags.text('context')).toBe('arn:aws:eks:eu-west-1:1:cluster/x');
		expect(flags.text('from')).toBe('-');
		expect(flags.text('trace')).toBe('007');
		expect(flags.text('helm')).toBe('1.5');
	});

	it('parses boolean flags, including those that start with no-', () => {
		const {flags} = parse('--no-hooks', '--no-color=false', '--read-only=true', '-A');
		expect(flags.isSet('no-hooks')).toBe(true);
		expect(flags.isSet('no-color')).toBe(false);
		expect(flags.given('no-color')).toBe(true);
		expect(flags.isSet('read-only')).toBe(true);
		expect(flags.isSet('all-namespaces')).toBe(true);
		expect(flags.isSet('demo')).toBe(false);
		expect(flags.given('demo')).toBe(false);
	});

	it('parses durations as seconds and sizes as bytes', () => {
		const {flags} = parse('--stale-after=1h30m', '--max-decoded', '1MiB');
		expect(flags.number('stale-after')).toBe(5400);
		expect(flags.number('max-decoded')).toBe(1_048_576);
		expect(flags.number('request-timeout')).toBeNull();
	});

	it('validates only the last value of a repeated flag', () => {
		expect(parse('-o', 'xml', '-ojson').flags.text('output')).toBe('json');
	});

	it('collects the values of a repeatable flag', () => {
		const {flags} = parse('--acknowledge', 'a', '--acknowledge=b');
		expect(flags.list('acknowledge')).toEqual(['a', 'b']);
	});

	it('treats everything after -- as positional', () => {
		const {positionals, flags} = parse('one', '-A', '--', '--demo', '-n');
		expect(positionals).toEqual(['one', '--demo', '-n']);
		expect(flags.isSet('demo')).toBe(false);
	});

	it('treats a lone dash as positional', () => {
		const {positionals} = parse('-', '-A');
		expect(positionals).toEqual(['-']);
	});
});

describe('invalid flags', () => {
	it.each([
		[['--contxt=a'], 'Unknown flag --contxt. Did you mean --context?'],
		[['--name'], 'Unknown flag --name. See help.'],
		[['--zzz'], 'Unknown flag --zzz. See help.'],
		[['-x'], 'Unknown flag -x. See help.'],
		[['-context'], 'Unknown flag -c. Did you mean --context?'],
		[['--context'], '--context NAME needs a value. See help.'],
		[['--context', '--demo'], '--context NAME needs a value. If the value is "--demo", write --context=--demo.'],
		[['--context='], '--context NAME is empty. Provide a value or remove the flag.'],
		[['--context', ''], '--context NAME is empty. Provide a value or remove the flag.'],
		[['-n='], '--namespace NAME is empty. Provide a value or remove the flag.'],
		[['--demo=maybe'], 'Invalid value "maybe" for --demo: expected true or false. See help.'],
		[['-o', 'jsn'], 'Invalid value "jsn" for --output. Did you mean json?'],
		[['-o', 'xml'], 'Invalid value "xml" for --output. Valid values: table, json, yaml.'],
		[
			['--stale-after=15'],
			'Invalid duration "15" for --stale-after. Use the units s, m or h, for example 90s, 15m or 1h30m.',
		],
		[
			['--max-decoded=0'],
			'Invalid size "0" for --max-decoded. Use a size such as 64MiB or 500k, or a positive number of bytes.',
		],
	])('rejects %j', (tokens, message) => {
		expect(() => parse(...tokens)).toThrow(message);
	});

	it('never throws on arbitrary input', () => {
		const token = fc.oneof(
			fc.string(),
			fc.constantFrom(
				'-',
				'--',
				'-n',
				'--context',
				'-o=',
				'--no-color',
				'--=',
				'-=',
				'--__proto__',
				'--constructor=1',
			),
		);
		const property = fc.property(fc.array(token), tokens => {
			expect(parseFlags(tokens, knownFlags, 'See help.')).toHaveProperty('ok');
		});
		fc.assert(property, {numRuns: 200});
	});
});

describe('splitCommand', () => {
	it.each([
		[['list', '-A'], 'list', ['-A']],
		[['-A', 'list'], 'list', ['-A']],
		[['--context', 'prod', 'history', 'api'], 'history', ['--context', 'prod', 'api']],
		[['--context', 'list', 'history', 'api'], 'history', ['--context', 'list', 'api']],
		[['-n', 'list', 'show', 'api', 'values'], 'show', ['-n', 'list', 'api', 'values']],
		[['-o', 'json', 'list'], 'list', ['-o', 'json']],
		[['--check', 'list'], 'list', ['--check']],
		[['--to', '3', 'history', 'api'], 'history', ['--to', '3', 'api']],
		[['-An', 'shop', 'list'], 'list', ['-An', 'shop']],
		[['--demo'], null, ['--demo']],
		[['--', 'list'], null, ['--', 'list']],
		[[], null, []],
		[['bogus', '-A'], 'bogus', ['-A']],
	])('separates the command from the arguments in %j', (line, command, tokens) => {
		expect(splitCommand(line, knownFlags, commands)).toEqual({command, tokens});
	});
});
