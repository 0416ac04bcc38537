import {afterAll, describe, expect, it} from 'vitest';
import {createFolder} from '../folder.ts';
import {runCli} from '../host.ts';
import {wording} from '../../support/wording.ts';

const folder = createFolder();
afterAll(folder.remove);

const file = folder.file(
	'config.yaml',
	`runbook:
  stale-upgrade-lock:
    note: |
      Ask in #deploys first.
      The night batch holds this lock.
    links: [https://wiki.example.com/locks]
    commands:
      - kubectl get pods --namespace=ci --selector=app=deployer --output=custom-columns=NAME:.metadata.name
  drift: {note: Ours too.}
`,
);
const team = {
	note: 'Ask in #deploys first.\nThe night batch holds this lock.',
	links: ['https://wiki.example.com/locks'],
	commands: ['kubectl get pods --namespace=ci --selector=app=deployer --output=custom-columns=NAME:.metadata.name'],
};

const runJson = async (...line: readonly string[]): Promise<unknown> => {
	const {stdout} = await runCli([...line, '-o', 'json']);
	return JSON.parse(stdout);
};

describe('team notes', () => {
	it('add a column to the runbook table only when configured', async () => {
		const {stdout} = await runCli(['runbook', '--config', file]);
		expect(stdout).toMatch(/^RULE +SEVERITY +TITLE +TEAM NOTES\n/v);
		expect(stdout).toMatch(/\nstale-upgrade-lock +critical +\S[^\n]+ {2}note, 1 link, 1 command\n/v);
		const bare = await runCli(['runbook']);
		expect(bare.stdout).toMatch(/^RULE +SEVERITY +TITLE\n/v);
	});

	it("come first on a rule's page, with links and commands unwrapped", async () => {
		const {stdout} = await runCli(['runbook', 'stale-upgrade-lock', '--config', file]);
		expect(stdout).toEqual(wording('The night batch holds this lock.', team.links[0]!, team.commands[0]!));
		const {stdout: other} = await runCli(['runbook', 'corrupt-record', '--config', file]);
		expect(other).not.toContain(team.links[0]!);
	});

	it('appear with the matching triage finding', async () => {
		const {code, stdout} = await runCli(['triage', 'payments/api', '--demo', '--config', file]);
		expect(code).toBe(3);
		expect(stdout).toEqual(wording('The night batch holds this lock.', team.links[0]!, team.commands[0]!));
		expect(stdout).not.toContain('Ours too.');
	});

	it('appear in JSON output, or null if there are none', async () => {
		expect(await runJson('triage', 'payments/api', '--demo', '--config', file)).toMatchObject({
			findings: [{row: 'stale-upgrade-lock', team}],
		});
		expect(await runJson('triage', 'payments/api', '--demo')).toMatchObject({
			findings: [{row: 'stale-upgrade-lock', team: null}],
		});
		expect(await runJson('runbook', 'drift', '--config', file)).toMatchObject({
			row: 'drift',
			team: {note: 'Ours too.', links: [], commands: []},
		});
		const {rows} = (await runJson('runbook', '--config', file)) as {
			readonly rows: ReadonlyArray<{readonly row: string; readonly team: unknown}>;
		};
		expect(
			rows
				.filter(row => row.team !== null)
				.map(({row}) => row)
				.toSorted(),
		).toEqual(['drift', 'stale-upgrade-lock']);
	});

	it("appear on a rule's Markdown page", async () => {
		const {code, stdout} = await runCli(['runbook', 'stale-upgrade-lock', '-o', 'markdown', '--config', file]);
		expect(code).toBe(0);
		expect(stdout).toEqual(wording('The night batch holds this lock.', team.links[0]!, team.commands[0]!));
		const table = await runCli(['runbook', '-o', 'markdown']);
		expect(table.stdout).toMatch(/^\| rule \| severity \| situation \|\n\| --- \| --- \| --- \|\n/v);
	});

	it('are rejected for an unknown rule, with a suggestion', async () => {
		const wrong = folder.file('wrong.yaml', 'runbook:\n  stale-upgrade-locks: {note: x}\n');
		expect(await runCli(['runbook', '--config', wrong])).toMatchObject({code: 2, stdout: '', stderr: wording()});
	});
});
