import {findReleaseInCommand, findReleaseInProgressLine, parseTerraformErrorAddress, parseTerraformProgress} from './context.ts';
import type {LogError} from './judge-text.ts';
import type {LogMessage} from './message.ts';
import type {SegmentBuffer} from './pieces.ts';
import type {LiteralMatch} from './scan.ts';
import type {ReleaseHint, LogSegment} from './types.ts';
import {contextKindByLiteralIndex} from './vocabulary.ts';

/** Terraform prints the resource address within this many lines after an error. */
const terraformLookaheadLines = 8;

const maxTrackedCommands = 1000;

/** Uses the non-error lines of a log to track the current release and the last successful operation. */
export type LogContextTracker = {
	/** Records a matched command, progress line or success message. */
	readonly learn: (segments: SegmentBuffer, hit: LiteralMatch) => void;
	/** Fills in the missing release and namespace of an error from the surrounding log. */
	readonly complete: (error: LogError, releaseHint: ReleaseHint | null) => LogError;
	/**
	 * Infers the release of a message from the Terraform address below it, its structured fields or the preceding Helm
	 * command.
	 */
	readonly aboutAt: (segments: SegmentBuffer, message: LogMessage) => ReleaseHint | null;
	/** The segment index of the last success message, or null if there is none. */
	readonly succeeded: () => number | null;
};

/** `to` is exclusive. */
const sliceSegments = (segments: SegmentBuffer, from: number, to: number): readonly LogSegment[] => Array.from({length: to - from}, (_, index) => segments.at(from + index)).filter(segment => segment !== undefined);

/** A command can span several lines. */
const maxCommandLines = 4;

export const createLogContextTracker = (): LogContextTracker => {
	const releaseMentions: Array<{readonly piece: number; readonly about: ReleaseHint}> = [];
	const addresses = new Map<string, string>();
	let lastSuccessIndex: number | null = null;

	const recordMention = (segment: number, releaseHint: ReleaseHint | null): void => {
		if (releaseHint === null) {
			return;
		}

		releaseMentions.push({piece: segment, about: releaseHint});
		releaseMentions.splice(0, releaseMentions.length - maxTrackedCommands);
	};

	const findNamespace = (release: string): string | null => releaseMentions.findLast(({about: releaseHint}) => releaseHint.release === release && releaseHint.namespace !== null)?.about.namespace ?? null;

	return {
		learn(segments, {literal, from: {piece: segment}}) {
			const [first = '', ...rest] = sliceSegments(segments, segment, segment + maxCommandLines).map(({text}) => text);
			switch (contextKindByLiteralIndex[literal]!) {
				case 'success': {
					lastSuccessIndex = segment;
					break;
				}

				case 'terraform': {
					const found = parseTerraformProgress(first);
					if (found !== null) {
						addresses.set(...found);
					}

					break;
				}

				case 'command': {
					recordMention(segment, findReleaseInCommand([first, ...rest].join(' ')));
					break;
				}

				case 'name': {
					recordMention(segment, findReleaseInProgressLine(first));
				}
			}
		},
		complete(error, releaseHint) {
			const release = error.release ?? releaseHint?.release ?? null;
			if (release === null) {
				return {...error, namespace: error.namespace ?? releaseHint?.namespace ?? null};
			}

			const contextNamespace = releaseHint?.release === release ? releaseHint.namespace : null;
			return {...error, release, namespace: (error.release === null ? contextNamespace : null) ?? error.namespace ?? contextNamespace ?? findNamespace(release)};
		},
		aboutAt(segments, {first, last}) {
			const address = sliceSegments(segments, last, last + terraformLookaheadLines).map(({text}) => parseTerraformErrorAddress(text)).find(found => found !== null);
			return address === undefined
				? sliceSegments(segments, first, last + 1).find(({about: releaseHint}) => releaseHint !== null)?.about ?? releaseMentions.findLast(({piece: segment}) => segment <= first)?.about ?? null
				: {release: addresses.get(address) ?? null, namespace: null};
		},
		succeeded: () => lastSuccessIndex,
	};
};
