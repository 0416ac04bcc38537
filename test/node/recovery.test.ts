/** A container that is ready at once and crashes later looks healthy in a single sample. */
import {expect, it} from 'vitest';
import type {Recheck} from '../../source/actions/recovery/types.ts';
import {createCommandLine} from '../cluster/harness/in-process.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {majors} from '../cluster/harness/trial.ts';
import {waitForRestarts, workload, writeChart} from './harness/applications.ts';
import {record} from './harness/record.ts';

const script = 'sleep 20; [ "$0" = 10 ] || { echo "error: invalid batch size $0"; exit 1; }; exec sleep 100000';

it.concurrent.each(majors)('rejects a wrong fix and confirms the right one with Helm %i', async major =>
	inTrial(async trial => {
		const cli = createCommandLine(trial, major);
		const act = async (...line: string[]) => {
			const {plan} = await cli.json<{plan: {digest: string}}>(...line, '--dry-run');
			const {outcome} = await cli.json<{outcome: {recheck: Recheck}}>(
				...line,
				'--confirm=web',
				`--digest=${plan.digest}`,
			);
			return outcome.recheck;
		};

		const chart = await writeChart(
			trial,
			workload('web', {container: {command: ['sh', '-c', script, '{{ .Values.batch }}']}}),
		);
		await trial.helm(major, ['install', 'web', chart, '--set=batch=10', '--wait']);
		await trial.helm(major, ['upgrade', 'web', chart, '--set=batch=10k']);
		await waitForRestarts(trial, 'web');
		if (major === 4) {
			await record(trial, 'slow-crash');
		}

		const wrong = await act('upgrade', 'web', '--set=batch=20k');
		expect(wrong).toMatchObject({verdict: 'not-recovered', status: 'remains'});
		expect(wrong.next).toContain('rollback web 1');
		const right = await act('rollback', 'web');
		expect(right).toMatchObject({verdict: 'recovered', status: 'resolved'});
		expect(right.observations[0]).toMatch(/running for (?:[3-5]\ds|\d+m[\d s]*)\.$/v);
	})(),
);
