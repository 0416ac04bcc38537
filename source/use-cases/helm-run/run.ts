import {diffPinnedRecords} from '../../core/plan/moved.ts';
import type {HelmOutcome} from '../../core/plan/outcome.ts';
import type {Plan} from '../../core/plan/types.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {readCurrentRecordStates} from '../acting/verify.ts';
import type {HelmExecution, HelmRunSteps, HelmInvocation} from './moves.ts';
import {streamHelmEvents} from './run-helm.ts';

const maxHelmOutputLines = 200;

type AbortableHelmInvocation = HelmInvocation & {readonly signal: AbortSignal};

/**
 * Runs Helm and polls the release records until its first write appears. Any other change up to that point is a
 * concurrent write. Aborting interrupts Helm.
 * @yields The partial outcome after each line of output.
 */
export async function * runAndMonitorHelm<P extends Plan>(session: Session, {evaluator, pollIntervalMs}: HelmExecution<P>, start: HelmOutcome<P>, {helm, arguments_, signal}: AbortableHelmInvocation): HelmRunSteps<P, Result<HelmOutcome<P>>> {
	let outcome: HelmOutcome<P> = {...start, phase: 'run'};
	yield {kind: 'partial', value: outcome};
	const helmEnded = new AbortController();
	let firstWriteSeen = false;
	const events = streamHelmEvents({
		helm,
		arguments_,
		wait: async () => session.clock.sleep(pollIntervalMs, helmEnded.signal),
		isOver: () => firstWriteSeen,
	}, signal);
	try {
		for (;;) {
			const event = await events.next();
			if (event.done) {
				const exit = event.value;
				return exit.ok ? ok({...outcome, exitCode: exit.value.exitCode, signal: exit.value.signal, outputFile: exit.value.outputFile}) : exit;
			}

			if (event.value.kind === 'line') {
				const {lines, total} = outcome.output;
				outcome = {...outcome, output: {lines: [...lines, event.value.line].slice(-maxHelmOutputLines), total: total + 1}};
				yield {kind: 'partial', value: outcome};
				continue;
			}

			const currentRecords = await readCurrentRecordStates(session, outcome.plan, helmEnded.signal);
			if (!currentRecords.ok || diffPinnedRecords(outcome.plan.records, currentRecords.value).length === 0) {
				continue;
			}

			firstWriteSeen = true;
			outcome = {...outcome, strangers: evaluator.atFirstWrite(outcome.plan, currentRecords.value)};
			yield {kind: 'partial', value: outcome};
		}
	} finally {
		helmEnded.abort();
	}
}
