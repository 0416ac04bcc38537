import {execFileSync} from 'node:child_process';
import fc, * as fastCheckFc from 'fast-check';
import {describe, expect, it} from 'vitest';
import {policyDefaultsByOperation} from '../../source/config/policy.ts';
import {
	buildActionCommand,
	buildHelmRollbackCommand,
	buildHelmUninstallCommand,
	quoteCommand,
	validateCommandTarget,
} from '../../source/helm/command.ts';
import {helm3, helm4} from '../support/builders/facts.ts';
import {splitShellWords} from '../support/shell-words.ts';

const target = {release: 'web', namespace: 'shop', context: 'eu', flags: []};

describe('quoteCommand', () => {
	it.each([
		[['helm', 'rollback', 'a.b-c', '3', '--wait'], 'helm rollback a.b-c 3 --wait'],
		[['helm', '--kube-context=arn:aws:eks:eu-1:1:cluster/x'], 'helm --kube-context=arn:aws:eks:eu-1:1:cluster/x'],
		[['helm', '--kube-context=a b$(c)`d`"e"'], 'helm --kube-context=\'a b$(c)`d`"e"\''],
		[['helm', "--kube-context=it's"], String.raw`helm --kube-context='it'\''s'`],
		[['helm', '--kube-context='], 'helm --kube-context='],
		[['a b', '~', 'A=b', ''], "'a b' '~' 'A=b' ''"],
	])('quotes %j as a shell command', (command, line) => {
		expect(quoteCommand(command)).toBe(line);
	});

	it('round-trips arbitrary arguments through a real shell', () => {
		const word = fc.string({
			unit: fc.constantFrom(
				'a',
				' ',
				"'",
				'"',
				'$',
				'`',
				'\\',
				'*',
				'~',
				'=',
				'-',
				';',
				'&',
				'|',
				'<',
				'(',
				'!',
				'#',
				'é',
				'{',
				',',
			),
		});
		fc.assert(
			fc.property(fc.array(word, {minLength: 1, maxLength: 6}), words => {
				const output = execFileSync('/bin/sh', ['-c', String.raw`printf '%s\n' ${quoteCommand(words)}`], {
					encoding: 'utf8',
				});
				expect(output).toBe(words.map(text => `${text}\n`).join(''));
			}),
			{numRuns: 60},
		);
	});

	it('throws on an argument with a line break', () => {
		expect(() => quoteCommand(['helm', 'a\nb'])).toThrow(TypeError);
	});
});

describe('buildHelmRollbackCommand', () => {
	it('uses the --wait syntax of the detected Helm, or the portable form without one', () => {
		expect(buildHelmRollbackCommand({...target, helm: helm4, to: 3})).toEqual([
			'helm',
			'rollback',
			'web',
			'3',
			'--kube-context=eu',
			'--namespace=shop',
			'--history-max=0',
			'--wait=watcher',
			'--timeout=5m0s',
		]);
		expect(buildHelmRollbackCommand({...target, helm: helm3, to: 3})).toContain('--wait');
		expect(buildHelmRollbackCommand({...target, helm: null, to: 3})).toContain('--wait');
	});

	it('omits an unset context and drops duplicate context and namespace flags', () => {
		expect(
			buildHelmRollbackCommand({
				...target,
				helm: null,
				to: 1,
				context: null,
				flags: ['--kube-apiserver=https://10.0.0.1', '--namespace=other', '--kube-context=other'],
			}),
		).toEqual([
			'helm',
			'rollback',
			'web',
			'1',
			'--namespace=shop',
			'--kube-apiserver=https://10.0.0.1',
			'--history-max=0',
			'--wait',
			'--timeout=5m0s',
		]);
	});
});

describe('buildHelmUninstallCommand', () => {
	const policy = policyDefaultsByOperation.uninstall;

	it('omits --wait, --no-hooks and --keep-history by default', () => {
		expect(buildHelmUninstallCommand({...target, helm: helm4, policy, keepHistory: false})).toEqual([
			'helm',
			'uninstall',
			'web',
			'--kube-context=eu',
			'--namespace=shop',
			'--timeout=5m0s',
		]);
		expect(
			buildHelmUninstallCommand({
				...target,
				helm: helm4,
				policy: {...policy, noHooks: true},
				keepHistory: true,
			}).slice(-3),
		).toEqual(['--no-hooks', '--keep-history', '--timeout=5m0s']);
	});

	it('uses the --wait syntax of the detected Helm version', () => {
		expect(
			buildHelmUninstallCommand({
				...target,
				helm: helm4,
				policy: {...policy, wait: 'watcher', timeout: 90},
				keepHistory: false,
			}).slice(-2),
		).toEqual(['--wait=watcher', '--timeout=1m30s']);
		expect(
			buildHelmUninstallCommand({
				...target,
				helm: helm3,
				policy: {...policy, wait: 'watcher'},
				keepHistory: false,
			}),
		).toContain('--wait');
	});
});

describe('buildActionCommand', () => {
	it('builds a helm-triage command with the same connection flags', () => {
		expect(
			buildActionCommand('uninstall', {
				release: 'web',
				namespace: 'shop',
				more: ['--no-hooks'],
				connectionFlags: ['--context=eu'],
			}),
		).toEqual(['helm-triage', 'uninstall', 'web', '--no-hooks', '--context=eu', '--namespace=shop']);
	});
});

describe('validateCommandTarget', () => {
	it.each([
		{release: 'web'},
		{release: 'a.v1'},
		{context: 'arn:aws:eks:eu-1:1:cluster/x'},
		{context: '--odd name'},
		{context: null},
	])('accepts the target %j', overrides => {
		expect(validateCommandTarget({...target, ...overrides})).toBeNull();
	});

	it.each([
		{release: '--all'},
		{release: ''},
		{release: 'Web'},
		{release: 'a b'},
		{release: 'a'.repeat(54)},
		{namespace: '-n'},
		{namespace: 'a.b'},
		{namespace: ''},
		{context: ''},
		{context: 'a\nb'},
	])('rejects the target %j', overrides => {
		expect(validateCommandTarget({...target, ...overrides})).not.toBeNull();
	});
});

describe('quoteCommand in a shell', () => {
	it('preserves arbitrary arguments', () => {
		fastCheckFc.assert(
			fastCheckFc.property(
				fastCheckFc.array(
					fastCheckFc.string({unit: 'grapheme', minLength: 1}).filter(text => !/\p{Control}/v.test(text)),
					{minLength: 1},
				),
				argv => {
					expect(splitShellWords(quoteCommand(argv))).toEqual(argv);
				},
			),
		);
	});

	it('keeps a flag with its value, quoted or not', () => {
		const argv = [
			'helm-triage',
			'repair',
			'api',
			'--fix=keep',
			'--object=Deployment.apps/payments/it\'s "here"',
			'--namespace=payments',
			'--from=',
		];
		expect(splitShellWords(quoteCommand(argv))).toEqual(argv);
	});
});
