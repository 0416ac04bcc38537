import {cleanLog, countLogLines} from './clean.ts';
import {createLogContextTracker, type LogContextTracker} from './course.ts';
import {classifyMessage, type LogError} from './judge-text.ts';
import {mergeFindings, type DraftFinding} from './merge.ts';
import {buildCandidateMessages} from './message.ts';
import {createSegmentBuffer, type SegmentBuffer} from './pieces.ts';
import {pickBestInterpretation, type MessageInterpretation} from './reading.ts';
import type {LiteralMatch, LogPosition} from './scan.ts';
import type {ExplainFinding} from './types.ts';
import {contextKindByLiteralIndex, scanKnownLiterals} from './vocabulary.ts';

/** Analysis stops at this limit. A log with more distinct errors is unlikely to come from a deployment. */
const maxDistinctErrors = 2000;

/**
 * Bounds the run time: once this many characters have been unwrapped, the remaining lines are analyzed individually.
 */
const maxUnwrappedCharacters = 10_000_000;

/** Logs are repetitive, so results are cached by message text. */
const messageCacheSize = 5000;

const matchesPerYield = 20;

const maxFindingTextLength = 4000;

const isPositionBefore = (a: LogPosition, b: LogPosition): boolean => a.piece < b.piece || (a.piece === b.piece && a.column < b.column);

/** Removes an unmatched trailing quote left by a truncated entry, and limits the length. */
const trimFindingText = (text: string): string => {
	const end = text.trim().replace(/"[\s,\]\}]{0,20}$/v, match => (text.match(/"/gv)?.length ?? 0) % 2 === 1 ? '' : match);
	return end.length > maxFindingTextLength ? `${end.slice(0, maxFindingTextLength)}…` : end;
};

const buildDraftFindings = ({message, faults: errors}: MessageInterpretation, segments: SegmentBuffer, tracker: LogContextTracker): readonly DraftFinding[] => {
	const releaseHint = tracker.aboutAt(segments, message);
	const text = trimFindingText(message.text);
	return errors.map(error => {
		const {release, namespace, object, path, manager, fragment, scope} = tracker.complete(error, releaseHint);
		const segmentIndex = message.pieceAt(scope);
		return {
			row: fragment.row,
			confidence: fragment.confidence,
			alternatives: fragment.alternatives,
			release, namespace, object, path, manager, text,
			line: segments.at(segmentIndex)!.line,
			isWeak: fragment.isWeak,
			piece: segmentIndex,
		};
	});
};

const createCachedClassifier = (): ((text: string) => readonly LogError[]) => {
	const cache = new Map<string, readonly LogError[]>();
	return text => {
		const errors = cache.get(text) ?? classifyMessage(text);
		if (cache.size >= messageCacheSize) {
			cache.clear();
		}

		cache.set(text, errors);
		return errors;
	};
};

/** `isWhole` is false if analysis stopped early because the log has too many distinct errors. */
export type ExplainedLog = {readonly findings: readonly ExplainFinding[]; readonly isWhole: boolean; readonly lines: number};

/**
 * Incremental version of `explainLog`. A long log takes seconds, so this lets the caller do other work in between.
 * @yields The number of the last line read.
 */
export function * explainLogIncrementally(log: string): Generator<number, ExplainedLog> {
	const segments = createSegmentBuffer(cleanLog(log));
	const tracker = createLogContextTracker();
	const classify = createCachedClassifier();
	const drafts = new Map<string, DraftFinding>();
	let minSegmentIndex = 0;
	let unwrappedCharacters = 0;
	let matchCount = 0;
	let analyzedUpTo: LogPosition = {piece: -1, column: 0};

	/**
	 * Keeps the first occurrence of each error. Messages that healthy runs also print are recorded again after each
	 * success.
	 */
	const recordFindings = (found: MessageInterpretation): void => {
		for (const draft of buildDraftFindings(found, segments, tracker)) {
			const {row: rule, release, namespace, object, path, manager, isWeak} = draft;
			const key = JSON.stringify([rule, release, namespace, object, path, manager, isWeak, isWeak ? tracker.succeeded() : null]);
			if (!drafts.has(key) && drafts.size < maxDistinctErrors) {
				drafts.set(key, draft);
			}
		}
	};

	const analyzeMatch = (hit: LiteralMatch): void => {
		if (isPositionBefore(hit.from, analyzedUpTo)) {
			return;
		}

		const messages = buildCandidateMessages(segments, hit, {floor: Math.min(minSegmentIndex, hit.from.piece), spansWrappedLines: unwrappedCharacters < maxUnwrappedCharacters});
		unwrappedCharacters += messages.slice(1).reduce((sum, {text}) => sum + text.length, 0);
		const interpretations = messages.map(message => ({message, faults: classify(message.text)}));
		const found = pickBestInterpretation(interpretations);
		analyzedUpTo = (found ?? interpretations[0]!).message.end;
		if (found === null) {
			return;
		}

		minSegmentIndex = found.message.last + 1;
		recordFindings(found);
	};

	for (const hit of scanKnownLiterals(segments.texts())) {
		matchCount++;
		if (hit === null || matchCount % matchesPerYield === 0) {
			yield segments.line();
		}

		if (hit !== null && contextKindByLiteralIndex[hit.literal] !== null) {
			tracker.learn(segments, hit);
		} else if (hit !== null && drafts.size < maxDistinctErrors) {
			analyzeMatch(hit);
		}
	}

	return {findings: mergeFindings(drafts.values().toArray(), tracker.succeeded()), isWhole: drafts.size < maxDistinctErrors, lines: countLogLines(log)};
}

/**
 * Finds Helm release errors in output from Helm, CI runners, Terraform, Argo CD, Flux or the API server.
 * Needs no cluster. Repeated errors become one finding, and causes are listed before their consequences. Time and
 * memory depend only on the size of the log.
 */
export const explainLog = (log: string): readonly ExplainFinding[] => {
	const steps = explainLogIncrementally(log);
	for (;;) {
		const step = steps.next();
		if (step.done === true) {
			return step.value.findings;
		}
	}
};
