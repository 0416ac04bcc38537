import type {ActionOutcome} from '../../../actions/action.ts';
import type {LeftObject} from '../../../core/plan/outcome.ts';
import type {Output} from '../../output/output.ts';
import type {ShownJson} from '../../output/shown-json.ts';
import {historyJson} from '../history/json.ts';

const leftJson = ({address, deletedAt, finalizers}: LeftObject, output: Output): ShownJson => ({
	object: output.text(address),
	deletedAt: deletedAt === null ? null : output.name(deletedAt),
	finalizers: finalizers.map(output.name),
});

/** The result of an action: what it wrote, concurrent writes, and the history before and after. */
export const outcomeJson = (outcome: ActionOutcome, output: Output): ShownJson => {
	const {backup, backupId, before, after, strangers, watch, facts} = outcome;
	const isHelm = 'output' in outcome;
	return {
		...isHelm && {revision: outcome.revision, exitCode: outcome.exitCode, signal: outcome.signal === null ? null : output.text(outcome.signal)},
		backup: backup === null ? null : output.command(backup),
		backupId: backupId === null ? null : output.command(backupId),
		...isHelm
			? {output: outcome.output.lines.map(output.text), outputFile: outcome.outputFile === null ? null : output.command(outcome.outputFile)}
			: {written: outcome.written.map(output.text)},
		before: historyJson(before, null, output),
		after: after === null ? null : historyJson(after, null, output),
		strangers: strangers.map(stranger => ({revision: stranger.revision, what: output.text(stranger.what)})),
		watched: watch === null ? null : {seconds: watch.passed, skipped: watch.skipped},
		...isHelm && {left: outcome.left?.map(object => leftJson(object, output)) ?? null},
		facts: facts.map(output.text),
	};
};
