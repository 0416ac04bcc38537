/** Reads from the journal how far an action got that was killed or failed. */
import type {AuditEntry} from './entries.ts';

export type Progress = {
	/** How many changing steps are known to have completed. */
	readonly completed: number;
	/** The addresses of what was written. A write without a recorded result may have reached the server. */
	readonly written: readonly string[];
};

const writePrefix = 'write ';

/** Returns null unless the action stopped between its first change and its last. */
export function findPartialProgress({intent, result, steps}: AuditEntry): Progress | null {
	if (intent === undefined || intent.changingSteps < 2 || ![null, 'failed', 'interrupted'].includes(result)) {
		return null;
	}

	const writes = steps
		.filter(({step}) => step.startsWith(writePrefix))
		.map(({step, result: outcome}) => ({address: step.slice(writePrefix.length), outcome}));
	const failure = writes.findIndex(({outcome}) => outcome === 'failed');
	const planned = failure === -1 ? writes : writes.slice(0, failure);
	// After a failure, the only write is the one that puts a deleted resource back.
	const restored = new Set(
		writes.slice(planned.length).flatMap(({address, outcome}) => (outcome === 'done' ? [address] : [])),
	);
	const done = planned.filter(({outcome}) => outcome === 'done');
	const unanswered = writes.slice(-1).filter(({outcome}) => outcome === 'started');
	const completed =
		done.length + Number(steps.some(({step, result: outcome}) => step === 'run' && outcome === 'exit 0'));
	const written = [...new Set([...done, ...unanswered].map(({address}) => address))].filter(
		address => !restored.has(address),
	);
	return written.length > 0 && completed < intent.changingSteps ? {completed, written} : null;
}
