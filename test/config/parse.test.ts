import fc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {stringify} from 'yaml';
import {parseConfig} from '../../source/config/parse.ts';
import {emptyReleasePolicies} from '../../source/config/policy.ts';
import {listConfigSections} from '../../source/config/report-issues.ts';
import {defaultConfig} from '../../source/config/types.ts';
import {wording} from '../support/wording.ts';

const ruleIds = ['drift', 'values-lost', 'stale-upgrade-lock'];

const parse = (text: string) => parseConfig(text, {file: 'config.yaml', rows: ruleIds});

const parseOrThrow = (text: string) => {
	const result = parse(text);
	if (!result.ok) {
		throw new Error(result.errors.map(({line, column, message}) => `${line}:${column}: ${message}`).join('\n'));
	}

	return result.value;
};

const getErrors = (text: string): readonly string[] => {
	const result = parse(text);
	return result.ok ? [] : result.errors.map(({line, column, message}) => `${line}:${column}: ${message}`);
};

const fullConfig = `# A team's file
drift:
  ignore:
    - target:
        group: apps
        kind: Deployment
        name: web-*
      paths: [/spec/replicas, 'spec.template.spec.containers[name=web].image']
      reason: An external scaler sets these.
    - paths:
        - /metadata/annotations/example.com~1owner
runbook:
  drift:
    note: |
      Ask the platform team first.
      They are in #platform.
    links: [https://wiki.example.com/drift]
    commands:
      - kubectl get events --namespace=shop
protected:
  contexts: [acme-*]
  namespaces: [payments]
  except:
    contexts: [live-demo]
dependencies:
  shop/api: [shop/db, shop/cache]
  shop/web:
    - shop/api
`;

describe('parseConfig', () => {
	it('parses every section', () => {
		const {file, ignore, runbook, protection} = parseOrThrow(fullConfig);
		expect(file).toBe('config.yaml');
		expect(ignore.file).toBe('config.yaml');
		expect(
			ignore.rules.map(({number, line, paths, reason}) => ({
				number,
				line,
				paths: paths.map(({text}) => text),
				reason,
			})),
		).toEqual([
			{
				number: 1,
				line: 4,
				paths: ['/spec/replicas', 'spec.template.spec.containers[name=web].image'],
				reason: 'An external scaler sets these.',
			},
			{number: 2, line: 10, paths: ['/metadata/annotations/example.com~1owner'], reason: null},
		]);
		expect(ignore.rules[0]!.target).toMatchObject({
			group: {text: 'apps'},
			kind: {text: 'Deployment'},
			namespace: null,
			name: {text: 'web-*'},
		});
		expect(runbook).toEqual(
			new Map([
				[
					'drift',
					{
						note: 'Ask the platform team first.\nThey are in #platform.',
						links: ['https://wiki.example.com/drift'],
						commands: ['kubectl get events --namespace=shop'],
					},
				],
			]),
		);
		expect(protection).toMatchObject({
			also: {contexts: [{text: 'acme-*'}], namespaces: [{text: 'payments'}]},
			except: {contexts: [{text: 'live-demo'}], namespaces: []},
		});
	});

	it.each(['', '\n\n', '# nothing yet\n', '---\n', '\u{FEFF}', '# a\n---\n# b\n', '{}'])(
		'returns the defaults for %j',
		text => {
			expect(parseOrThrow(text)).toEqual({
				...defaultConfig,
				file: 'config.yaml',
				ignore: {file: text === '{}' ? 'config.yaml' : null, rules: []},
				policies: {...emptyReleasePolicies, file: text === '{}' ? 'config.yaml' : null},
			});
		},
	);

	it('supports flow style, quotes, CRLF and aliases as in YAML 1.2', () => {
		expect(parseOrThrow('{"drift": {"ignore": [{"paths": [""]}]}}').ignore.rules).toHaveLength(1);
		expect(
			parseOrThrow('drift:\r\n  ignore:\r\n    - paths: [/a]\r\n    - paths: [/b]\r\n').ignore.rules.map(
				({line}) => line,
			),
		).toEqual([3, 4]);
		expect(
			parseOrThrow(
				'drift:\n  ignore:\n    - target: &web {kind: Deployment}\n      paths: [/a]\n    - target: *web\n      paths: [/b]\n',
			).ignore.rules[1]!.target.kind?.text,
		).toBe('Deployment');
		expect(
			parseOrThrow('drift: {ignore: [{paths: [/a], target: {namespace: yes, name: on}}]}').ignore.rules[0]!
				.target,
		).toMatchObject({namespace: {text: 'yes'}, name: {text: 'on'}});
	});

	it('distinguishes an empty string from an omitted key', () => {
		const [, bare, empty] = parseOrThrow(
			'drift:\n  ignore:\n    - {target: {kind: A}, paths: [/a]}\n    - {target: {}, paths: [/a]}\n    - {target: {group: "", namespace: ""}, paths: [/a]}\n',
		).ignore.rules;
		expect(bare!.target).toMatchObject({group: null, namespace: null});
		expect(empty!.target).toMatchObject({group: {text: ''}, namespace: {text: ''}});
	});
});

describe('config errors', () => {
	it.each([
		[
			'drfit: {}',
			[
				'1:1: unknown key "drfit" in the file; allowed keys: drift, runbook, protected, release, policies, releases and dependencies. Did you mean drift?',
			],
		],
		[
			'ignore: []',
			[
				'1:1: unknown key "ignore" in the file; allowed keys: drift, runbook, protected, release, policies, releases and dependencies. It is valid in drift',
			],
		],
		[
			'drift:\n  ignore:\n    - paths: [/a]\n      kind: Deployment',
			[
				'4:7: unknown key "kind" in drift.ignore[0]; allowed keys: target, paths and reason. It is valid in drift.ignore[].target',
			],
		],
		[
			'protected: {drift: {}}',
			[
				'1:13: unknown key "drift" in protected; allowed keys: contexts, namespaces and except. It is valid in the top level of the file',
			],
		],
		[
			'drift:\nrunbook: ~',
			[
				'1:1: drift has no value; set it to a mapping, or remove the key',
				'2:10: runbook has no value; set it to a mapping, or remove the key',
			],
		],
		['drift: 3', ['1:8: drift is the number 3; expected a mapping']],
		['- drift', ['1:1: the file is a list; expected a mapping']],
		['null', ['1:1: the file has no value; set it to a mapping, or remove the key']],
		['drift: {ignore: /spec/replicas}', ['1:17: drift.ignore is a string; expected a list']],
		[
			'drift: {ignore: [{paths: [true, 1e3, [], null]}]}',
			[
				'1:27: drift.ignore[0].paths[0] is the boolean true; expected a string, so put it in quotes',
				'1:33: drift.ignore[0].paths[1] is the number 1000; expected a string, so put it in quotes',
				'1:38: drift.ignore[0].paths[2] is a list; expected a string',
				'1:42: drift.ignore[0].paths[3] has no value; set it to a string, or remove the key',
			],
		],
		[
			'drift:\n  ignore:\n    - reason: why',
			[
				'3:7: drift.ignore[0] has no paths: add a list of JSON Pointers such as /spec/replicas ("" matches the whole resource)',
			],
		],
		[
			'drift: {ignore: [{paths: []}]}',
			[
				'1:18: drift.ignore[0] has no paths: add a list of JSON Pointers such as /spec/replicas ("" matches the whole resource)',
			],
		],
		[
			'drift: {ignore: [{paths: [/a~2]}]}',
			[
				'1:27: drift.ignore[0].paths[0] has an invalid ~ escape at character 3; use ~0 for a tilde or ~1 for a slash',
			],
		],
		[
			'drift: {ignore: [{paths: [/a], target: {name: "web-.*"}}]}',
			[
				'1:47: drift.ignore[0].target.name looks like a regular expression; use a glob, where * matches any characters and ? matches one',
			],
		],
		[
			'drift: {ignore: [{paths: [/a], target: {kind: "", name: ""}}]}',
			[
				'1:47: drift.ignore[0].target.kind is empty and matches no kind; omit the key to match any kind',
				'1:57: drift.ignore[0].target.name is empty and matches no name; omit the key to match any name',
			],
		],
		['drift: {}\nrunbook: {}\ndrift: {}', ['3:1: duplicate key drift in the file; first defined on line 1']],
		['1: x', ['1:1: a key in the file is the number 1; keys must be strings']],
		['runbook:\n  value-lost: {note: x}', ['2:3: unknown runbook rule "value-lost". Did you mean values-lost?']],
		[
			'runbook: {nothing-like-it: {note: x}}',
			['1:11: unknown runbook rule "nothing-like-it". Run `helm-triage runbook` to list the rules'],
		],
		['runbook: {drift: {}}', ['1:18: runbook.drift is empty: add a note, links or commands']],
		['runbook: {drift: {note: " "}}', ['1:25: runbook.drift.note is empty']],
		[String.raw`runbook: {drift: {commands: ["a\nb"]}}`, ['1:30: runbook.drift.commands[0] must be a single line']],
		['protected: {contexts: [""]}', ['1:24: protected.contexts[0] is empty']],
		['protected: {except: [a]}', ['1:21: protected.except is a list; expected a mapping']],
		['drift: *nothing', ['1:8: the anchor &nothing is not defined before this alias']],
		[
			'drift: {}\n---\nrunbook: {}',
			['2:1: unexpected second YAML document; the config file must contain only one'],
		],
		['drift: !custom {}', ['1:8: invalid YAML: Unresolved tag: !custom']],
		['drift:\n\tignore: []', ['2:1: invalid YAML: Tabs are not allowed as indentation']],
		['"drift', ['1:6: invalid YAML: Missing closing "quote']],
	])('rejects %j', (text, errors) => {
		expect(getErrors(text)).toEqual(errors);
	});

	it('reports all errors in file order', () => {
		const lines = getErrors(
			'protected:\n  context: [a]\nrunbook:\n  drfit: {note: a}\n  drift: {link: b}\ndrift:\n  ignore:\n    - path: /a\n',
		).map(text => text.split(': ', 1)[0]);
		expect(lines).toEqual(['2:3', '4:3', '5:11', '8:7']);
	});

	it('rejects excessive nesting and too many aliases', () => {
		expect(getErrors('['.repeat(100_000))[0]).toMatch(/^1:\d+: .*nested/v);
		expect(getErrors('- '.repeat(20_000))[0]).toMatch(/^1:\d+: .*nested/v);
		expect(getErrors(`drift: {ignore: [&r {paths: [/a]}${', *r'.repeat(101)}]}`)).toEqual([
			wording('1:436:', '100'),
		]);
	});
});

const anyKey = fc.constantFrom(...[...listConfigSections().values()].flat(), ...ruleIds, '1', '<<', '__proto__', 'Ä');
const anyValue = fc.letrec(tie => ({
	value: fc.oneof(
		{depthSize: 'small'},
		fc.constantFrom('', '/spec/replicas', '/a~', 'spec.x', 'web-*', '.*', null, true, 3, 'a\nb'),
		fc.array(tie('value'), {maxLength: 4}),
		fc.dictionary(anyKey, tie('value'), {maxKeys: 5}),
	),
})).value;

/** Checks that parsing is deterministic and that every error position is within the text. */
const expectValidResult = (text: string): void => {
	const result = parse(text);
	expect(JSON.stringify(parse(text))).toBe(JSON.stringify(result));
	if (result.ok) {
		return;
	}

	expect(result.errors.length).toBeGreaterThan(0);
	const lines = text.split('\n');
	for (const {line, column, message} of result.errors) {
		expect(message).not.toBe('');
		expect(line).toBeGreaterThanOrEqual(1);
		expect(line).toBeLessThanOrEqual(lines.length);
		expect(column).toBeGreaterThanOrEqual(1);
		expect(column).toBeLessThanOrEqual(Math.max(lines[line - 1]!.length, 1));
	}
};

describe('arbitrary input', () => {
	it('reports valid error positions for random text', () => {
		fc.assert(fc.property(fc.string({unit: 'binary', maxLength: 80}), expectValidResult), {numRuns: 400});
	});

	it('reports valid error positions for random YAML tokens', () => {
		const pieces = fc.constantFrom(
			'drift:',
			'ignore:',
			'\n',
			'  ',
			'- ',
			'[',
			']',
			'{',
			'}',
			':',
			',',
			'"',
			"'",
			'&a ',
			'*a',
			'!t ',
			'|\n',
			'>\n',
			'#',
			'?',
			'%',
			'@',
			'\t',
			'\r\n',
			'---\n',
			'...',
			'/spec',
			'null',
			'1',
			'\u{FEFF}',
			'😀',
		);
		fc.assert(
			fc.property(
				fc.array(pieces, {maxLength: 30}).map(parts => parts.join('')),
				expectValidResult,
			),
			{numRuns: 1500},
		);
	});

	it('reports valid error positions for known keys with random values', () => {
		fc.assert(
			fc.property(anyValue, value => {
				expectValidResult(stringify(value));
			}),
			{numRuns: 1000},
		);
	});

	it('reports valid error positions after changing one character', () => {
		fc.assert(
			fc.property(
				fc.nat(fullConfig.length - 1),
				fc.constantFrom('', ' ', ':', '\n', '"', '[', '}', '*', 'x', '\t', '~'),
				(at, character) => {
					expectValidResult(fullConfig.slice(0, at) + character + fullConfig.slice(at + 1));
				},
			),
			{numRuns: 800},
		);
	});
});
