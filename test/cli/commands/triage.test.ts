import {describe, expect, it} from 'vitest';
import {formatRest} from '../../../source/cli/output/triage-summary.ts';
import {createOutput} from '../../../source/cli/output/output.ts';
import {runWithAllCommands} from '../../../source/cli/registry.ts';
import {triageRelease} from '../../../source/triage/pipeline.ts';
import {getRecordingPath} from '../../support/builders/recording.ts';
import {createRealSession} from '../../support/builders/session-options.ts';
import {createHost, runCli} from '../host.ts';
import {createSessionFactories} from '../session-factories.ts';
import {valueOf} from '../../scenarios/value-of.ts';
import {wording} from '../../support/wording.ts';

const runTriage = async (scenario: string, ...flags: readonly string[]): Promise<string> => {
	const {stdout} = await runCli([
		'triage',
		'payments/api',
		'--from',
		getRecordingPath(`${scenario}-helm4`),
		...flags,
	]);
	return stdout.trimEnd();
};

describe('triage', () => {
	it('prints the cause, impact, change and fix on one screen', async () => {
		const text = await runTriage('image-changed');
		expect(text).toEqual(wording('revision 1'));
		expect(text.split('\n').length).toBeLessThanOrEqual(24);
	});

	it('prints every finding with --full', async () => {
		expect(await runTriage('image-changed')).not.toContain('values-changed-alone');
		expect(await runTriage('image-changed', '--full')).toContain('values-changed-alone');
	});

	it('does not retry an interrupted rollback whose target is failing', async () => {
		const text = await runTriage('rollback-killed', '--full');
		expect(text).toEqual(wording('revision 2'));
		const {findings} = JSON.parse(await runTriage('rollback-killed', '-o', 'json')) as {
			findings: Array<{options: Array<{id: string; revision: number | null}>}>;
		};
		expect(findings.flatMap(({options}) => options)).not.toContainEqual(
			expect.objectContaining({id: 'rollback', revision: 1}),
		);
	});

	it('reports the cause of a failed hook in JSON', async () => {
		const {findings} = JSON.parse(await runTriage('pre-upgrade-hook-failed', '-o', 'json')) as {
			findings: unknown[];
		};
		expect(findings[0]).toMatchObject({
			row: 'hook-failed',
			cause: {code: 'container-failed', resource: {kind: 'Job', name: 'api-pre-upgrade'}},
			impact: {level: 'blocked'},
		});
	});
});

describe('triage on a terminal', () => {
	const openDemo = async () =>
		createRealSession({demo: true, environment: {HELM_TRIAGE_DEMO_DIR: 'fixtures/demo/recording'}});
	const listWrites = async (release: string, options: Parameters<typeof createHost>[0]) => {
		const session = await openDemo();
		const {host} = createHost(options);
		const writes: string[] = [];
		const stdout = {
			...host.stdout,
			write(text: string) {
				writes.push(text);
			},
		};
		await runWithAllCommands(
			['triage', release],
			{...host, stdout},
			createSessionFactories(() => session),
		);
		return writes;
	};

	const plain = {terminal: true, environment: {NO_COLOR: '1'}};

	it.each(['payments/fraud', 'payments/api', 'data/postgres', 'search/indexer'])(
		'fits %s into 80×24',
		async release => {
			const writes = await listWrites(release, plain);
			const lines = writes.join('').trimEnd().split('\n');
			expect(lines[0]).toContain(release);
			expect(lines.flatMap(line => line.match(/.{1,80}/gv) ?? '').length).toBeLessThanOrEqual(24);
		},
	);

	it('prints the evidence before the options, and a pipe gets the same text at once', async () => {
		const writes = await listWrites('payments/fraud', {...plain, columns: 100});
		expect(writes.map(text => ['OOMKilled', 'helm-triage rollback'].filter(fact => text.includes(fact)))).toEqual([
			['OOMKilled'],
			['helm-triage rollback'],
		]);
		expect(await listWrites('payments/fraud', {})).toEqual([writes.join('')]);
	});

	it('holds back good news until every check is done', async () => {
		expect(await listWrites('shop/catalog', plain)).toHaveLength(1);
	});

	it('highlights only the blamed change', async () => {
		const [text] = await listWrites('payments/fraud', {terminal: true});
		const highlighted = text!
			.split('\u{1B}[7m')
			.slice(1)
			.map(part => part.split('\u{1B}', 1)[0]);
		expect(highlighted).toEqual(['1Gi → 64Mi']);
	});

	it('announces a diagnosis that planning has changed', async () => {
		const session = await openDemo();
		const query = {namespace: 'payments', name: 'fraud', live: true};
		const {triage} = await valueOf(triageRelease(session, query, new AbortController().signal));
		const context = {output: createOutput(createHost().host, session.redactor, false), notes: new Map()};
		const finding = triage.findings[0]!;
		const reworded = {...triage, findings: [{...finding, title: 'The same cause, without its value.'}]};
		const earlier = {...triage, findings: [{...finding, cause: {...finding.cause!, summary: 'Another cause'}}]};
		expect(formatRest(reworded, triage, context)).not.toContain(triage.findings[0]!.cause!.summary);
		expect(formatRest(earlier, triage, context)).toEqual(wording('correction', triage.findings[0]!.cause!.summary));
	});
});
