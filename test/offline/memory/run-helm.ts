import type {HelmExit} from '../../../source/helm/types.ts';
import type {MemoryBackend} from '../../../source/offline/memory/backend.ts';
import {decodeRecord} from '../../../source/release/record/decode-record.ts';

export type SimulatedHelmResult = HelmExit & {readonly lines: readonly string[]};

const {signal: neverAborted} = new AbortController();

/** Runs the simulated Helm to completion. Throws if it cannot start. */
export const runSimulatedHelm = async (
	backend: MemoryBackend,
	arguments_: readonly string[],
	signal: AbortSignal = neverAborted,
): Promise<SimulatedHelmResult> => {
	const steps = backend.helm!.run(arguments_, signal);
	const lines: string[] = [];
	for (;;) {
		const step = await steps.next();
		if (step.done !== true) {
			lines.push(step.value);
			continue;
		}

		if (!step.value.ok) {
			throw new Error(step.value.problem.message);
		}

		return {...step.value.value, lines};
	}
};

/** Formats each record as its revision, status label, body status and description. */
export const summarizeRecords = ({records}: MemoryBackend): readonly string[] =>
	records.all().map(record => {
		const {release} = decodeRecord(record, {maxBytes: 1_000_000});
		return `${record.object.labels['version']} ${record.object.labels['status']} ${release?.status ?? 'unreadable'} ${release?.description ?? ''}`.trim();
	});
