import {isDeepStrictEqual} from 'node:util';
import {formatResourceAddress, type ResourceAddress} from '../manifest/address.ts';
import {chainComparisons} from '../shared/format.ts';
import {classifyMessage, type LogError} from './classify.ts';
import {cleanLog, countLogLines} from './clean.ts';
import {contextKindByLiteralIndex, scanKnownLiterals} from './patterns/registry.ts';
import {createLogContextTracker, type LogContextTracker} from './release-context.ts';
import {createSegmentBuffer, type LiteralMatch, type LogPosition, type SegmentBuffer} from './scan.ts';
import {splitTableRows} from './tables.ts';
import {findToolResource} from './tool-resources.ts';
import type {ExplainFinding, ExtractedNames, LogSegment, RuleId} from './types.ts';
import {buildCandidateMessages, type LogMessage} from './unwrap.ts';

/** One possible reconstruction of a wrapped message, and the errors recognized in it. */
type MessageInterpretation = {readonly message: LogMessage; readonly errors: readonly LogError[]};

const listExtractedNames = ({release, namespace, object, path, manager}: LogError): readonly string[] =>
	[release, namespace, object && formatResourceAddress(object), path, manager].filter(name => name !== null);

/** Ranks by how close the error is to the root cause, then by the number of extracted names, then by their length. */
const scoreInterpretation = ({errors, message: {isLikely}}: MessageInterpretation): number =>
	Math.max(
		0,
		...errors.map(error => {
			const names = listExtractedNames(error);
			return error.fragment.depth * 10 + names.length + (isLikely ? names.join('').length / 10_000 : 0);
		}),
	);

/** On a tie, the earlier and simpler interpretation wins. */
const pickBestInterpretation = (interpretations: readonly MessageInterpretation[]): MessageInterpretation | null => {
	let best: MessageInterpretation | null = null;
	for (const interpretation of interpretations) {
		if (scoreInterpretation(interpretation) > (best === null ? 0 : scoreInterpretation(best))) {
			best = interpretation;
		}
	}

	return best;
};

/** A finding with the extra fields needed for merging and sorting. */
type DraftFinding = ExplainFinding & {readonly isWeak: boolean; readonly piece: number; readonly cause: string | null};

const extractedNameKeys = ['release', 'namespace', 'object', 'path', 'manager'] as const satisfies ReadonlyArray<
	keyof ExtractedNames
>;

/** Removes the random suffix that changes when a controller recreates a pod. */
const stripPodSuffix = (object: ResourceAddress | null): ResourceAddress | null =>
	object?.kind === 'Pod' ? {...object, name: object.name.replace(/-[0-9a-z]{4,5}$/u, '')} : object;

/** Two findings are duplicates if they have the same rule and neither their causes nor their known names conflict. */
const isDuplicateFinding = (a: DraftFinding, b: DraftFinding): boolean =>
	a.row === b.row &&
	(!a.toolResource || !b.toolResource || a.toolResource.name === b.toolResource.name) &&
	(a.cause === b.cause || (a.row !== 'not-ready' && (a.cause === null || b.cause === null))) &&
	extractedNameKeys.every(
		name =>
			a[name] === null ||
			b[name] === null ||
			a[name] === b[name] ||
			(name === 'object' && isDeepStrictEqual(stripPodSuffix(a.object), stripPodSuffix(b.object))),
	);

const combineFindings = (first: DraftFinding, second: DraftFinding): DraftFinding => {
	const isSecondBetter = first.isWeak === second.isWeak ? first.isBroad && !second.isBroad : first.isWeak;
	const [better, other] = isSecondBetter ? [second, first] : [first, second];
	return {
		...better,
		...Object.fromEntries(extractedNameKeys.map(name => [name, better[name] ?? other[name]])),
		alternatives: better.alternatives,
		confidence:
			!better.isBroad && [first, second].some(({confidence, isWeak}) => confidence === 'certain' && !isWeak)
				? 'certain'
				: better.confidence,
	};
};

const deduplicateFindings = (drafts: readonly DraftFinding[]): readonly DraftFinding[] => {
	const merged: DraftFinding[] = [];
	for (const draft of drafts) {
		const index = merged.findIndex(other => isDuplicateFinding(other, draft));
		if (index === -1) {
			merged.push(draft);
		} else {
			merged[index] = combineFindings(merged[index]!, draft);
		}
	}

	return merged;
};

/** Rules for timeouts, whose cause lies elsewhere. */
const symptomRules: ReadonlySet<RuleId> = new Set(['wait-timed-out']);

/**
 * Weak findings also appear in successful runs, so they are kept only if nothing else was found. A single weak finding
 * can still supply the resource for a timeout that names none.
 */
const dropWeakFindings = (drafts: readonly DraftFinding[]): readonly DraftFinding[] => {
	const hasCause = drafts.some(({isWeak, row}) => !isWeak && !symptomRules.has(row));
	// A pod event explains a timeout.
	const isStrong = ({isWeak, row, cause}: DraftFinding): boolean =>
		!isWeak || (row === 'not-ready' && cause !== null && !hasCause);
	const strong = drafts.filter(draft => isStrong(draft));
	const weak = deduplicateFindings(drafts.filter(draft => !isStrong(draft)));
	const [only] = weak;
	if (strong.length === 0) {
		return weak;
	}

	return weak.length === 1 && only !== undefined
		? strong.map(draft => (draft.row === only.row && draft.object === null ? combineFindings(draft, only) : draft))
		: strong;
};

/**
 * Merges duplicate findings, keeping the first line number. Causes come first in log order, then symptoms.
 * `lastSuccessIndex` is the last log segment that reports success, if any. Weak findings before it are dropped.
 */
const mergeFindings = (drafts: readonly DraftFinding[], lastSuccessIndex: number | null): readonly ExplainFinding[] => {
	const relevant = drafts.filter(
		({isWeak, piece: segmentIndex}) => !isWeak || lastSuccessIndex === null || segmentIndex > lastSuccessIndex,
	);
	return [...deduplicateFindings(dropWeakFindings(relevant))]
		.toSorted((a, b) =>
			chainComparisons(Number(symptomRules.has(a.row)) - Number(symptomRules.has(b.row)), a.line - b.line),
		)
		.map(({isWeak: _, piece: __, cause: ___, ...finding}) => finding);
};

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

const isPositionBefore = (a: LogPosition, b: LogPosition): boolean =>
	a.piece < b.piece || (a.piece === b.piece && a.column < b.column);

/** Removes an unmatched trailing quote left by a truncated entry, and limits the length. */
const trimFindingText = (text: string): string => {
	const end = text
		.trim()
		.replace(/"[\s,\]}]{0,20}$/u, match => ((text.match(/"/gu)?.length ?? 0) % 2 === 1 ? '' : match));
	return end.length > maxFindingTextLength ? `${end.slice(0, maxFindingTextLength)}…` : end;
};

const buildDraftFindings = (
	{message, errors}: MessageInterpretation,
	segments: SegmentBuffer,
	tracker: LogContextTracker,
): readonly DraftFinding[] => {
	const releaseHint = tracker.aboutAt(segments, message);
	const text = trimFindingText(message.text);
	return errors.map(error => {
		const {release, namespace, object, path, manager, fragment, scope} = tracker.complete(error, releaseHint);
		const segmentIndex = message.pieceAt(scope);
		return {
			row: fragment.row,
			confidence: fragment.confidence,
			alternatives: fragment.alternatives,
			release,
			namespace,
			object,
			path,
			manager,
			text,
			line: segments.at(segmentIndex)!.line,
			isWeak: fragment.isWeak,
			piece: segmentIndex,
			cause: error.cause,
			clause: trimFindingText(error.clause),
			isBroad: fragment.isBroad,
			...(fragment.row === 'name-in-use' && {toolResource: findToolResource(segments, message)}),
		};
	});
};

/** A table row that is not ready is a failure, whatever the other rows say and even if its message is unknown. */
const includeFailedRows = (drafts: readonly DraftFinding[], rows: readonly LogSegment[]): readonly DraftFinding[] => [
	...drafts.map(draft => (rows.some(({line}) => line === draft.line) ? {...draft, isWeak: false} : draft)),
	...rows
		.filter(
			({line, about}) =>
				!drafts.some(
					draft =>
						draft.line === line ||
						(draft.release === about!.release && draft.namespace === about!.namespace),
				),
		)
		.map(({text, line, about}): DraftFinding => ({
			row: 'gitops-failed',
			confidence: 'cannot-tell',
			alternatives: [],
			...about!,
			object: null,
			path: null,
			manager: null,
			text,
			line,
			isWeak: false,
			piece: 0,
			cause: null,
			clause: text,
			isBroad: true,
		})),
];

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
export type ScannedLog = {
	readonly findings: readonly ExplainFinding[];
	readonly isWhole: boolean;
	readonly lines: number;
};

/**
 * Incremental version of `explainLog`. A long log takes seconds, so this lets the caller do other work in between.
 * @yields The number of the last line read.
 */
export function* explainLogIncrementally(log: string): Generator<number, ScannedLog> {
	const failedRows: LogSegment[] = [];
	const segments = createSegmentBuffer(
		splitTableRows(cleanLog(log), row => {
			failedRows.push(row);
		}),
	);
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
			const {row, cause, isWeak} = draft;
			const names = extractedNameKeys.map(name => draft[name]);
			const key = JSON.stringify([
				row,
				cause,
				names,
				draft.toolResource,
				isWeak,
				isWeak ? tracker.succeeded() : null,
			]);
			if (!drafts.has(key) && drafts.size < maxDistinctErrors) {
				drafts.set(key, draft);
			}
		}
	};

	const analyzeMatch = (hit: LiteralMatch): void => {
		if (isPositionBefore(hit.from, analyzedUpTo)) {
			return;
		}

		const messages = buildCandidateMessages(segments, hit, {
			floor: Math.min(minSegmentIndex, hit.from.piece),
			spansWrappedLines: unwrappedCharacters < maxUnwrappedCharacters,
		});
		unwrappedCharacters += messages.slice(1).reduce((sum, {text}) => sum + text.length, 0);
		const interpretations = messages.map(message => ({message, errors: classify(message.text)}));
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

	return {
		findings: mergeFindings(
			includeFailedRows(drafts.values().toArray(), failedRows.slice(0, maxDistinctErrors)),
			tracker.succeeded(),
		),
		isWhole: Math.max(drafts.size, failedRows.length) < maxDistinctErrors,
		lines: countLogLines(log),
	};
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
