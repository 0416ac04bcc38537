import {describe, expect, it} from 'vitest';
import {getRecordingPath} from '../../support/builders/recording.ts';
import {runCli} from '../host.ts';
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
		expect(text.split('\n').length).toBeLessThanOrEqual(25);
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
