import type {LogError} from './judge-text.ts';
import type {LogMessage} from './message.ts';

/** One possible reconstruction of a wrapped message, and the errors recognized in it. */
export type MessageInterpretation = {readonly message: LogMessage; readonly faults: readonly LogError[]};

const listExtractedNames = ({release, namespace, object, path, manager}: LogError): readonly string[] => [release, namespace, object, path, manager].filter(name => name !== null);

/** Ranks by how close the error is to the root cause, then by the number of extracted names, then by their length. */
const scoreInterpretation = ({faults: errors, message: {isLikely}}: MessageInterpretation): number => Math.max(0, ...errors.map(error => {
	const names = listExtractedNames(error);
	return (error.fragment.depth * 10) + names.length + (isLikely ? names.join('').length / 10_000 : 0);
}));

/** On a tie, the earlier and simpler interpretation wins. */
export const pickBestInterpretation = (interpretations: readonly MessageInterpretation[]): MessageInterpretation | null => {
	let best: MessageInterpretation | null = null;
	for (const interpretation of interpretations) {
		if (scoreInterpretation(interpretation) > (best === null ? 0 : scoreInterpretation(best))) {
			best = interpretation;
		}
	}

	return best;
};
