import type {Fault} from './judge-text.ts';
import type {Message} from './message.ts';

/** One possible reconstruction of a wrapped message, and the errors recognized in it. */
export type Reading = {readonly message: Message; readonly faults: readonly Fault[]};

const namesOf = ({release, namespace, object, path, manager}: Fault): readonly string[] => [release, namespace, object, path, manager].filter(name => name !== null);

/** Ranks by how close the error is to the root cause, then by the number of extracted names, then by their length. */
const worth = ({faults, message: {isLikely}}: Reading): number => Math.max(0, ...faults.map(fault => {
	const names = namesOf(fault);
	return (fault.fragment.depth * 10) + names.length + (isLikely ? names.join('').length / 10_000 : 0);
}));

/** On a tie, the earlier and simpler interpretation wins. */
export const bestReading = (readings: readonly Reading[]): Reading | null => {
	let found: Reading | null = null;
	for (const reading of readings) {
		if (worth(reading) > (found === null ? 0 : worth(found))) {
			found = reading;
		}
	}

	return found;
};
