import {execa} from 'execa';
import {describe, expect, it} from 'vitest';
import {wording} from '../support/wording.ts';
import {runCli} from './host.ts';

const runDemo = async (line: string) => runCli([...line.split(' '), '--demo']);

describe('Helm habits', () => {
	it.each([
		['delete shop/orders --dry-run', 'uninstall shop/orders --dry-run'],
		['rollback payments/api --dry-run=server', 'rollback payments/api --dry-run'],
		['rollback payments/api --dry-run=client', 'rollback payments/api --dry-run'],
	])('runs %s like %s', async (habit, equivalent) => {
		const [actual, expected] = [await runDemo(habit), await runDemo(equivalent)];
		expect([0, 3]).toContain(expected.code);
		expect([actual.code, actual.stdout.split('\n', 1)]).toEqual([expected.code, expected.stdout.split('\n', 1)]);
	});

	it.each([
		['rollback payments/api 0', 2, wording()],
		['upgrade shop/orders --reuse-values', 2, wording()],
		['upgrade shop/orders --atomic=true', 2, wording('helm-triage rollback NAME')],
		['install web ./chart', 2, wording('helm-triage upgrade NAME --install')],
		['template web ./chart --set a=b', 2, wording('helm template')],
		['decode shop/orders', 4, wording('helm-triage show shop/orders record')],
		['values shop/orders', 0, wording('helm-triage get values shop/orders@1')],
	])('names the equivalent of %s', async (line, exitCode, hint) => {
		const {code, stdout, stderr} = await runDemo(line);
		expect(code).toBe(exitCode);
		expect(`${stdout}${stderr}`.replaceAll(/\s+/gv, ' ')).toEqual(hint);
	});

	it.each(['get values shop/orders@1 --redacted', 'show shop/orders record --redacted'])(
		'runs the suggested %s',
		async line => {
			expect(await runDemo(line)).toMatchObject({code: 0});
		},
	);

	it.each([
		['--filter ^ord', 'orders\n'],
		['-f (?i)^ORD', 'orders\n'],
		['-l name=orders,owner=helm', 'orders\n'],
		['-f ^ord -l name!=orders', ''],
	])('filters the list with %s', async (flags, names) => {
		const {code, stdout} = await runDemo(`list -A -q ${flags}`);
		expect([code, stdout.trim()]).toEqual([0, names.trim()]);
	});

	it.each(['--filter (', '-l a=b=c'])('rejects list %s', async flags => {
		expect(await runDemo(`list ${flags}`)).toMatchObject({code: 2, stdout: ''});
	});
});

it("refers to the global flags in a command's help", async () => {
	const [command, main] = [await runCli(['help', 'explain']), await runCli(['help'])];
	expect(command.stdout).toEqual(wording());
	expect(command.stdout).not.toContain('--kubeconfig');
	expect(main.stdout).toContain('--kubeconfig');
});

it('completes file names in a Bash without compopt', async () => {
	const {stdout: script} = await runCli(['completion', 'bash']);
	const register = async (setup: string) =>
		execa('bash', ['-c', `${setup}eval "$1"; complete -p helm-triage`, 'bash', script]);
	expect(await register('enable -n compopt; ')).toMatchObject({
		stdout: 'complete -o default -F _helm_triage helm-triage',
	});
	expect(await register('')).toMatchObject({stdout: 'complete -F _helm_triage helm-triage'});
});
