import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {parseFlags, splitCommand} from '../../../source/cli/parse/flags.ts';
import {createOutputFlag, globalFlags} from '../../../source/cli/parse/global-flags.ts';
import {defineBooleanFlag, defineOptionalChoiceFlag, defineValueFlag} from '../../../source/shared/flags.ts';

const known = [
	...globalFlags,
	createOutputFlag(['table', 'json']),
	defineBooleanFlag('no-hooks', 'no hooks'),
	defineValueFlag('acknowledge CODE', 'list', 'lift a stop'),
	defineOptionalChoiceFlag('wait', ['watcher', 'legacy'], 'watcher', 'how to wait'),
];
const commands = ['list', 'history', 'show'];

const parse = (...tokens: string[]) => {
	const parsed = parseFlags(tokens, known, 'See help.');

	if (!parsed.ok) {
		throw new Error(`${parsed.problem.message} ${parsed.problem.hint ?? ''}`);
	}

	return parsed.value;
};

describe('one spelling for all', () => {
	it.each([
		[['--namespace', 'payments']],
		[['--namespace=payments']],
		[['-n', 'payments']],
		[['-npayments']],
		[['-n=payments']],
		[['-An', 'payments']],
		[['-n', 'shop', '--namespace=payments']],
	])('%j', tokens => {
		const {positionals: words, flags} = parse('api', ...tokens);
		expect(words).toEqual(['api']);
		expect(flags.text('namespace')).toBe('payments');
	});

	it.each([
		[['--wait', 'api'], 'watcher'],
		[['api', '--wait'], 'watcher'],
		[['--wait=legacy', 'api'], 'legacy'],
		[['--wait', '-n', 'shop', 'api'], 'watcher'],
		[['api'], null],
	])('%j: a value that may be left out is none of the next word', (tokens, wait) => {
		const {positionals: words, flags} = parse(...tokens);
		expect(words).toEqual(['api']);
		expect(flags.text('wait')).toBe(wait);
	});

	it('refuses a word behind such a flag that could have been its value', () => {
		expect(() => parse('api', '--wait', 'legacy')).toThrow(
			'--wait takes its value by = alone, since it may be left out. Write --wait=legacy.',
		);
		expect(() => parse('api', '--wait=')).toThrow('--wait');
		expect(() => parse('api', '--wait=ordered')).toThrow('--wait cannot be "ordered".');
	});

	it('keeps values as they are', () => {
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

	it('reads switches, also where their name begins with no', () => {
		const {flags} = parse('--no-hooks', '--no-color=false', '--read-only=true', '-A');
		expect(flags.isSet('no-hooks')).toBe(true);
		expect(flags.isSet('no-color')).toBe(false);
		expect(flags.given('no-color')).toBe(true);
		expect(flags.isSet('read-only')).toBe(true);
		expect(flags.isSet('all-namespaces')).toBe(true);
		expect(flags.isSet('demo')).toBe(false);
		expect(flags.given('demo')).toBe(false);
	});

	it('gives durations in seconds and sizes in bytes, null where there is none', () => {
		const {flags} = parse('--stale-after=1h30m', '--max-decoded', '1MiB');
		expect(flags.number('stale-after')).toBe(5400);
		expect(flags.number('max-decoded')).toBe(1_048_576);
		expect(flags.number('request-timeout')).toBeNull();
	});

	it('validates only the last value of a repeated flag', () => {
		expect(parse('-o', 'xml', '-ojson').flags.text('output')).toBe('json');
	});

	it('collects what may be repeated', () => {
		const {flags} = parse('--acknowledge', 'a', '--acknowledge=b');
		expect(flags.list('acknowledge')).toEqual(['a', 'b']);
	});

	it('takes everything after -- for words', () => {
		const {positionals: words, flags} = parse('one', '-A', '--', '--demo', '-n');
		expect(words).toEqual(['one', '--demo', '-n']);
		expect(flags.isSet('demo')).toBe(false);
	});

	it('takes a lone dash for a word', () => {
		const {positionals: words} = parse('-', '-A');
		expect(words).toEqual(['-']);
	});
});

describe('what is refused', () => {
	it.each([
		[['--contxt=a'], 'There is no flag --contxt here. Did you mean --context?'],
		[['--name'], 'There is no flag --name here. See help.'],
		[['--zzz'], 'There is no flag --zzz here. See help.'],
		[['-x'], 'There is no flag -x here. See help.'],
		[['-context'], 'There is no flag -c here. Did you mean --context?'],
		[['--context'], '--context NAME needs a value. See help.'],
		[['--context', '--demo'], '--context NAME needs a value. If the value is "--demo", write --context=--demo.'],
		[['--context='], '--context NAME is empty. Leave it out, or give it a value.'],
		[['--context', ''], '--context NAME is empty. Leave it out, or give it a value.'],
		[['-n='], '--namespace NAME is empty. Leave it out, or give it a value.'],
		[['--demo=maybe'], '--demo takes no value other than true or false, not "maybe". See help.'],
		[['-o', 'jsn'], '--output cannot be "jsn". Did you mean json?'],
		[['-o', 'xml'], '--output cannot be "xml". It is one of table, json, yaml.'],
		[['--stale-after=15'], '--stale-after: "15" is no duration. Write it with units, as 90s, 15m or 1h30m.'],
		[
			['--max-decoded=0'],
			'--max-decoded: "0" is no size. Write it as 64MiB, 500k or a number of bytes above zero.',
		],
	])('%j', (tokens, message) => {
		expect(() => parse(...tokens)).toThrow(message);
	});

	it('never throws, whatever is typed', () => {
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
			expect(parseFlags(tokens, known, 'See help.')).toHaveProperty('ok');
		});
		fc.assert(property, {numRuns: 200});
	});
});

describe('the command in a line', () => {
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
	])('%j', (line, command, tokens) => {
		expect(splitCommand(line, known, commands)).toEqual({command, tokens});
	});
});
