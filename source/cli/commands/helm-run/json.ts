import type {ActionOutcome} from '../../../actions/action.ts';
import type {RemainingResource} from '../../../core/plan/outcome.ts';
import type {Output} from '../../output/output.ts';
import type {SafeJson} from '../../output/shown-json.ts';
import {serializeHistory} from '../history/json.ts';

const serializeRemainingResource = ({address, deletedAt, finalizers}: RemainingResource, output: Output): SafeJson => ({
	object: output.text(address),
	deletedAt: deletedAt === null ? null : output.name(deletedAt),
	finalizers: finalizers.map(output.name),
});

/** The result of an action: what it wrote, concurrent writes, and the history before and after. */
export const serializeActionOutcome = (outcome: ActionOutcome, output: Output): SafeJson => {
	const {backup, backupId, before, after, strangers: concurrentWrites, watch, facts} = outcome;
	const isHelm = 'output' in outcome;
	return {
		...isHelm && {revision: outcome.revision, exitCode: outcome.exitCode, signal: outcome.signal === null ? null : output.text(outcome.signal)},
		backup: backup === null ? null : output.command(backup),
		backupId: backupId === null ? null : output.command(backupId),
		...isHelm
			? {output: outcome.output.lines.map(output.text), outputFile: outcome.outputFile === null ? null : output.command(outcome.outputFile)}
			: {written: outcome.written.map(output.text)},
		before: serializeHistory(before, null, output),
		after: after === null ? null : serializeHistory(after, null, output),
		strangers: concurrentWrites.map(write => ({revision: write.revision, what: output.text(write.what)})),
		watched: watch === null ? null : {seconds: watch.passed, skipped: watch.skipped},
		...isHelm && {left: outcome.left?.map(object => serializeRemainingResource(object, output)) ?? null},
		facts: facts.map(output.text),
	};
};
